<!-- The runs as a table that sorts by any column. It draws only the rows in sight, so that thousands of runs scroll smoothly. -->
<script setup lang="ts">
import { computed, ref, useTemplateRef, watch } from 'vue'
import { repeatWords } from '@shared/languages'
import { invalidText } from '@shared/result/outcome'
import { detailOf, runColumnIds, runColumns, type RunColumnId, runText } from '@shared/result/runs'
import type { RunSummary } from '@shared/run/report'
import { useSizePx } from '../../charts/axis'
import { t } from '../../i18n'
import RunLabels from '../../parts/RunLabels.vue'
import VerdictBadge from '../../parts/VerdictBadge.vue'
import { runs } from '../../stores/runs'

const emit = defineEmits<{ open: [run: RunSummary] }>()

const ROW_PX = 46
/** rows that are drawn above and below the visible ones */
const MARGIN = 8

const box = useTemplateRef('box')
const scrollPx = ref(0)
const size = useSizePx(box)
watch(
  () => [runs.filter, runs.order],
  () => box.value?.scrollTo({ top: 0 }),
  { deep: true },
)

const first = computed(() => Math.max(0, Math.min(Math.floor(scrollPx.value / ROW_PX), runs.shown.length) - MARGIN))
const visible = computed(() =>
  runs.shown.slice(first.value, first.value + Math.ceil(size.value.height / ROW_PX) + 2 * MARGIN),
)
const belowPx = computed(() => (runs.shown.length - first.value - visible.value.length) * ROW_PX)

const numbers: readonly RunColumnId[] = ['duration', 'availability', 'p99', 'failed', 'recovery']
/** Keeps a number and its unit on one line. */
const withUnitsJoined = (text: string): string => text.replaceAll(/(?<=\d) /g, '\u00a0')
const areAllSelected = computed(() => runs.shown.length > 0 && runs.selected.length === runs.shown.length)

/** The first click on a column of texts sorts from A to Z, on numbers and times the highest first. */
function sort(column: RunColumnId): void {
  const isSame = runs.order.column === column
  runs.order = { column, isDescending: isSame ? !runs.order.isDescending : column !== 'title' && column !== 'verdict' }
}

const arrows = { ascending: '↑', descending: '↓', none: '' }

function sorted(column: RunColumnId): 'ascending' | 'descending' | undefined {
  if (runs.order.column !== column) return undefined
  return runs.order.isDescending ? 'descending' : 'ascending'
}
</script>

<template>
  <div ref="box" class="box panel grow" tabindex="-1" @scroll="scrollPx = box!.scrollTop">
    <table class="table" :aria-rowcount="runs.shown.length + 1">
      <thead>
        <tr>
          <th class="check">
            <input
              type="checkbox"
              :aria-label="t.runs.selectAll"
              :checked="areAllSelected"
              @change="runs.toggleAll()"
            />
          </th>
          <th
            v-for="id in runColumnIds"
            :key="id"
            :class="[id, { number: numbers.includes(id) }]"
            :aria-sort="sorted(id)"
          >
            <button type="button" @click="sort(id)">
              {{ runColumns[id].name }}<span class="arrow" aria-hidden="true">{{ arrows[sorted(id) ?? 'none'] }}</span>
            </button>
          </th>
        </tr>
      </thead>
      <tbody>
        <tr v-if="first > 0" aria-hidden="true">
          <td :colspan="runColumnIds.length + 1" class="space" :style="{ height: `${first * ROW_PX}px` }" />
        </tr>
        <tr
          v-for="(run, i) in visible"
          :key="run.run"
          class="run"
          :data-run="run.run"
          :aria-rowindex="first + i + 2"
          :class="{ selected: runs.selectedIds.has(run.run) }"
          @click="emit('open', run)"
        >
          <td class="check" @click.stop>
            <input
              type="checkbox"
              :aria-label="t.runs.select(run.title, run.run)"
              :checked="runs.selectedIds.has(run.run)"
              @change="runs.toggle(run.run)"
            />
          </td>
          <td><VerdictBadge :run="run" /></td>
          <td class="title">
            <div class="line in-row gap-2">
              <button
                type="button"
                class="open cut-off"
                :title="run.run"
                :aria-label="t.runs.open(run.title, runText('started', run))"
              >
                {{ run.title }}
              </button>
              <span class="id mono soft cut-off">{{ run.run }}</span>
              <span v-if="run.end !== 'COMPLETED' && run.stopped_by !== 'person'" class="end soft rigid">{{
                t.live.ends[run.end]
              }}</span>
            </div>
            <div class="line in-row gap-2">
              <span v-if="detailOf(run)" class="small cut-off" :title="detailOf(run)">{{ detailOf(run) }}</span>
              <span v-if="run.repeat" class="soft small cut-off" :title="repeatWords.entry(run.repeat)">{{
                repeatWords.entry(run.repeat)
              }}</span>
              <span v-if="run.invalid.length > 0" class="soft small cut-off" :title="invalidText(run)">{{
                invalidText(run)
              }}</span>
              <RunLabels :run="run" />
            </div>
          </td>
          <td class="one-line">{{ runText('started', run) }}</td>
          <td v-for="id in numbers" :key="id" :class="['number', id]">
            {{ id === 'failed' ? withUnitsJoined(runText(id, run)) : runText(id, run) }}
          </td>
        </tr>
        <tr v-if="belowPx > 0" aria-hidden="true">
          <td :colspan="runColumnIds.length + 1" class="space" :style="{ height: `${belowPx}px` }" />
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.box {
  overflow-y: auto;
  container-type: inline-size;
}

table {
  table-layout: fixed;
}

thead th {
  position: sticky;
  top: 0;
  z-index: 1;
  padding: 6px 12px 6px 0;
  background: var(--panel);
  box-shadow: inset 0 -1px var(--line);
  vertical-align: middle;
}

.check {
  width: 36px;
  padding: 0 0 0 12px;
}

.verdict {
  width: 132px;
}

.started {
  width: 176px;
}

.duration {
  width: 76px;
}

.availability {
  width: 88px;
}

.p99 {
  width: 68px;
}

.failed {
  width: 76px;
}

/* The time of the failures is below their share. */
.run td.failed {
  line-height: 18px;
  white-space: normal;
}

.recovery {
  width: 118px;
}

.title {
  overflow: hidden;
}

/* It gives way to the title. */
.id {
  flex: 0 1000 auto;
}

/* In a narrow window, the time is below the date, the run id is only in the tooltip, and the duration only in the result. */
@container (max-width: 900px) {
  .started {
    width: 108px;
  }

  .run td.one-line {
    line-height: 18px;
    white-space: normal;
  }

  .id,
  .duration {
    display: none;
  }
}

/* Only the row in use has a second button. It appears before the Tab key reaches it. */
.run:not(:hover, :focus-within) :deep(.labels button) {
  visibility: hidden;
}

th:last-child,
td:last-child {
  padding-right: 12px !important;
}

th button:hover,
th[aria-sort] {
  color: var(--text);
}

.arrow:not(:empty) {
  margin-left: 4px;
}

.run {
  height: 46px;
  cursor: pointer;
}

.run td {
  height: 46px;
  padding-top: 0;
  padding-bottom: 0;
  vertical-align: middle;
}

.run:hover {
  background: var(--raised);
}

.run.selected {
  background: var(--selected);
}

.space {
  padding: 0;
  border: 0;
}

.line {
  min-width: 0;
}

.open {
  font-weight: 500;
}

.end {
  font-size: var(--text-tiny);
  letter-spacing: 0.02em;
}
</style>
