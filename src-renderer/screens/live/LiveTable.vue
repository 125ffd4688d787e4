<!-- A small table of live figures: the named requests, or the links between services. -->
<script setup lang="ts">
import type { LiveTable } from '@shared/result/live/services'

/** `widths`: of the columns, as in CSS; they are fixed, so that changing numbers move nothing */
defineProps<{ table: LiveTable; name: string; widths: readonly string[] }>()
</script>

<template>
  <div class="figures" tabindex="0" role="group" :aria-label="name">
    <table class="compact">
      <thead>
        <tr>
          <th v-for="(head, i) in table.head" :key="head" scope="col" :style="{ width: widths[i] }">{{ head }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ id, cells, isBad } in table.rows" :key="id" :class="{ bad: isBad }" :data-row="id">
          <th scope="row">{{ cells[0] }}</th>
          <td v-for="(cell, i) in cells.slice(1)" :key="i" :title="cell"><p>{{ cell }}</p></td>
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.figures {
  min-height: 0;
  overflow-y: auto;
}

tbody tr {
  border-top: 1px solid var(--line);
  vertical-align: top;
}

tbody tr > * {
  padding-block: 2px;
}

tbody th {
  font-weight: 600;
}

/* A long error must not push the other rows out of sight. */
td p {
  display: -webkit-box;
  overflow: hidden;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
}

.bad td {
  color: var(--warning);
  font-weight: 600;
}
</style>
