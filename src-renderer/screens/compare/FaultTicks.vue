<!-- The faults of a comparison for a system: a row for each link, and a tick for each way in which it can fail. -->
<script setup lang="ts">
import { computed } from 'vue'
import { grammar } from '@shared/languages'
import { FAULT_EFFECTS } from '@shared/plan/templates/first-plan'
import { t } from '../../i18n'
import { question } from '../../stores/question'
import { placeLabel } from '../live/placeMenu'

const SLOW_MS = { min: 1, max: 10_000 }

const say = t.study.faults
const effects = computed(() => FAULT_EFFECTS.filter((effect) => question.offered.some((one) => one.effect === effect)))
const rows = computed(() =>
  Array.from(
    Map.groupBy(question.offered, ({ caller, callee }) =>
      placeLabel(caller === null ? callee : { from: caller, to: callee }),
    ),
    ([link, faults]) => ({ link, cells: effects.value.map((effect) => faults.find((one) => one.effect === effect)) }),
  ),
)

function storeLatency(event: Event): void {
  const input = event.target as HTMLInputElement
  const typed = Math.round(input.valueAsNumber)
  if (Number.isFinite(typed)) question.slowMs = Math.min(SLOW_MS.max, Math.max(SLOW_MS.min, typed))
  input.value = String(question.slowMs)
}
</script>

<template>
  <table>
    <thead>
      <tr>
        <th scope="col">{{ say.link }}</th>
        <th v-for="effect in effects" :key="effect" scope="col">{{ say.effects[effect] }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="{ link, cells } in rows" :key="link">
        <th scope="row">{{ link }}</th>
        <td v-for="(fault, i) in cells" :key="i">
          <input
            v-if="fault"
            type="checkbox"
            :checked="question.faults.some(({ id }) => id === fault.id)"
            :aria-label="grammar.labelled(link, say.effects[fault.effect])"
            @change="question.tick(fault.id, ($event.target as HTMLInputElement).checked)"
          />
        </td>
      </tr>
    </tbody>
  </table>
  <label v-if="question.faults.some(({ effect }) => effect === 'slow')" class="in-row gap-2">
    {{ say.latency }}
    <input :value.attr="question.slowMs" type="number" v-bind="SLOW_MS" @change="storeLatency" />
  </label>
</template>

<style scoped>
table {
  width: 100%;
  border-collapse: collapse;
}

th,
td {
  height: 28px;
  border-bottom: 1px solid var(--line);
  font-weight: 400;
  text-align: center;
}

thead th {
  color: var(--text-soft);
}

th:first-child {
  overflow-wrap: anywhere;
  text-align: left;
}

th:not(:first-child) {
  width: 56px;
}

input[type='checkbox'] {
  accent-color: var(--accent);
}

input[type='number'] {
  width: 76px;
}
</style>
