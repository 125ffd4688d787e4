<!-- A table with numbers at the right. A long table scrolls, draws its rows as they are reached, and can be filtered. -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { plain, type Table, cellText } from '@shared/result/document'
import { t } from '../i18n'
import TextView from './TextView.vue'

const props = defineProps<{ table: Table }>()

/** from this length on, a table can be filtered */
const LONG = 25
/** texts up to this length are not broken */
const SHORT = 14
const ROWS_PER_STEP = 100
const AHEAD_PX = 1_000

const isLong = computed(() => props.table.rows.length >= LONG)
const rows = computed(() =>
  props.table.rows.map((row) => row.map((cell, i) => cellText(cell, props.table.columns[i]?.quantity))),
)
const searched = computed(() => (isLong.value ? rows.value.map((row) => row.map(plain).join(' ').toLowerCase()) : []))
const filter = ref('')
const found = computed(() => {
  const words = filter.value.toLowerCase().split(/\s+/).filter(Boolean)
  return words.length === 0
    ? rows.value
    : rows.value.filter((_, i) => words.every((word) => searched.value[i]!.includes(word)))
})
const drawnFirst = (): number => (props.table.isMain ? Infinity : ROWS_PER_STEP)
const drawnMax = ref(drawnFirst())
watch([filter, () => props.table], () => (drawnMax.value = drawnFirst()))

function drawMore(event: Event): void {
  const { scrollTop, clientHeight, scrollHeight } = event.target as HTMLElement
  if (scrollTop + clientHeight > scrollHeight - AHEAD_PX && drawnMax.value < found.value.length)
    drawnMax.value += ROWS_PER_STEP
}
</script>

<template>
  <div class="box" :data-table="table.id">
    <div v-if="table.title || isLong" class="head in-row gap-3">
      <h4 v-if="table.title">{{ table.title }}</h4>
      <template v-if="isLong">
        <input v-model="filter" type="search" :placeholder="t.result.filter" :aria-label="t.result.filter" />
        <span class="soft small" role="status">{{ t.result.rows(found.length, rows.length) }}</span>
      </template>
    </div>
    <div
      class="scroll"
      :class="{ main: table.isMain }"
      tabindex="0"
      role="group"
      :aria-label="table.title ?? table.columns.map(({ name }) => name).join(', ')"
      @scroll.passive="drawMore"
    >
      <table class="table">
        <thead>
          <tr>
            <th v-for="column in table.columns" :key="column.name" :class="{ number: column.quantity }">
              {{ column.name }}
            </th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="(row, i) in found.slice(0, drawnMax)" :key="i">
            <td
              v-for="(text, j) in row"
              :key="j"
              :class="{ number: table.columns[j]!.quantity, short: plain(text).length <= SHORT }"
            >
              <TextView :text="text" />
            </td>
          </tr>
        </tbody>
      </table>
    </div>
  </div>
</template>

<style scoped>
.head {
  margin-bottom: 4px;
}

input {
  width: 220px;
}

.scroll {
  max-height: var(--table-height, 420px);
  overflow: auto;
}

.scroll.main {
  max-height: none;
}

.table {
  width: auto;
}

.table th,
.table td {
  padding-right: var(--column-gap, 20px);
}

thead th {
  position: sticky;
  top: 0;
  z-index: 1;
  background: var(--surface, var(--ground));
  white-space: normal;
  vertical-align: bottom;
}

td {
  user-select: text;
}

.short {
  white-space: nowrap;
}
</style>
