<!-- The active faults, each with its configured and its measured size. The height is fixed, so that nothing moves when a fault begins. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { LiveFrame } from '@shared/run/live'
import { t } from '../../i18n'
import FamilyGlyph from '../../parts/FamilyGlyph.vue'
import { live } from '../../stores/live'
import { activeFaults, faultLabel, faultTitle, measuredText, targetText } from './faults'

const props = defineProps<{ faults: LiveFrame['faults'] }>()

const active = computed(() => activeFaults(props.faults))
</script>

<template>
  <section class="faults small" tabindex="0" :aria-label="t.live.activeFaults">
    <table class="compact">
      <thead>
        <tr>
          <th scope="col">{{ t.live.activeFaults }}</th>
          <th class="configured" scope="col">{{ t.live.configured }}</th>
          <th class="measured" scope="col">{{ t.live.measured }}</th>
        </tr>
      </thead>
      <tbody>
        <tr
          v-for="fault in active"
          :key="fault.id"
          :title="faultTitle(fault)"
          :data-fault="fault.id"
          :data-family="fault.family"
        >
          <th scope="row">
            <FamilyGlyph :family="fault.family" /> {{ fault.id }}
            <span class="target soft">{{ targetText(fault) }}</span>
          </th>
          <td>{{ faultLabel(fault) }}</td>
          <td>
            <button
              v-if="live.manual.includes(fault.id) && fault.state === 'active'"
              type="button"
              class="action inline"
              :aria-label="t.live.actions.end(fault.id)"
              @click="live.endFault(fault.id)"
            >
              {{ t.live.end }}
            </button>
            {{ measuredText(fault) || t.live.faultState[fault.state] }}
          </td>
        </tr>
      </tbody>
    </table>
    <p v-if="active.length === 0" class="soft">{{ t.live.noActiveFault }}</p>
  </section>
</template>

<style scoped>
.faults {
  height: 148px;
  margin-top: var(--gap-2);
  overflow-y: auto;
  line-height: 18px;
}

thead th {
  position: sticky;
  top: 0;
  border-bottom: 1px solid var(--line);
  background: var(--panel);
}

tbody tr {
  vertical-align: top;
}

tbody th {
  font-weight: 500;
}

/* It moves to the next line as a whole. */
.target {
  display: inline-block;
}

button {
  float: right;
  margin-left: var(--gap-1);
}

.configured {
  width: 112px;
}

.measured {
  width: 31%;
}
</style>
