<!-- The configurations to compare: a row for each, and a column for each value that differs. -->
<script setup lang="ts">
import { computed } from 'vue'
import { CONFIGURATIONS_MAX } from '@shared/plan/variants/comparison'
import { t } from '../../i18n'
import {
  addColumn,
  addRow,
  combinations,
  OFFERED,
  removeColumn,
  ROWS_MAX,
  setComparisonValue,
  type Setup,
} from '../../stores/comparisonSetup'
import ValueCell from './ValueCell.vue'

const setup = defineModel<Setup>({ required: true })
/** `settings`: those of a described system by path, with their defaults; null = it has Raft settings */
const props = defineProps<{ labelOf: (path: string) => string; settings: ReadonlyMap<string, string> | null }>()

const offered = computed(() =>
  [...(props.settings?.keys() ?? Object.keys(OFFERED))].filter((path) => !setup.value.paths.includes(path)),
)
const all = computed(() => combinations(setup.value))

function choose(event: Event): void {
  const select = event.target as HTMLSelectElement
  addColumn(setup.value, select.value === 'other' ? '' : select.value, props.settings?.get(select.value))
  select.value = ''
}
</script>

<template>
  <table>
    <thead>
      <tr>
        <th v-for="(path, column) in setup.paths" :key="column">
          <template v-if="path in OFFERED || settings?.has(path)">{{ labelOf(path) }}</template>
          <input
            v-else
            v-model.lazy.trim="setup.paths[column]"
            type="text"
            spellcheck="false"
            :placeholder="t.compare.path"
            :aria-label="t.compare.path"
          />
          <button
            v-if="setup.paths.length > 1"
            type="button"
            class="action quiet"
            :aria-label="t.compare.removeValue(labelOf(path))"
            @click="removeColumn(setup, column)"
          >
            ✕
          </button>
        </th>
        <td />
      </tr>
    </thead>
    <tbody>
      <tr v-for="(values, row) in setup.rows" :key="row">
        <td v-for="(path, column) in setup.paths" :key="column">
          <ValueCell
            :path="path"
            :value="values[column]!"
            :label="labelOf(path)"
            :configuration="row + 1"
            @change="setComparisonValue(setup, row, column, $event)"
          />
        </td>
        <td class="end">
          <button
            type="button"
            class="action quiet"
            :disabled="setup.rows.length < 3"
            :aria-label="t.compare.remove(row + 1)"
            @click="setup.rows.splice(row, 1)"
          >
            ✕
          </button>
        </td>
      </tr>
    </tbody>
  </table>
  <p class="more flexible wrap gap-2">
    <button type="button" class="action" :disabled="setup.rows.length >= ROWS_MAX" @click="addRow(setup)">
      {{ t.compare.add }}
    </button>
    <select :aria-label="t.compare.vary" @change="choose">
      <option value="">{{ t.compare.vary }}</option>
      <option v-for="path in offered" :key="path" :value="path">{{ labelOf(path) }}</option>
      <option value="other">{{ t.compare.other }}</option>
    </select>
    <button
      v-if="all.length > setup.rows.length && all.length <= CONFIGURATIONS_MAX"
      type="button"
      class="action"
      @click="setup.rows = all"
    >
      {{ t.compare.combine(all.length) }}
    </button>
  </p>
</template>

<style scoped>
table {
  width: 100%;
  border-spacing: 0;
}

th {
  height: 28px;
  color: var(--text-soft);
  font-weight: 400;
  text-align: left;
  white-space: nowrap;
}

td {
  padding: 0 var(--gap-3) 0 0;
}

.end {
  width: 1px;
  padding: 0;
}

.more {
  margin-top: var(--gap-2);
}
</style>
