<!-- The systems, studies and runs as a tree that sorts by any column. It draws only the rows in sight, so that thousands of runs scroll smoothly. -->
<script setup lang="ts">
import { computed, nextTick, onMounted, ref, useTemplateRef, watch } from 'vue'
import type { Row } from '@shared/result/run-tree'
import { type ListEntry, runColumns, type RunColumnId, systemText } from '@shared/result/runs'
import { count } from '@shared/result/words/numbers'
import { useSizePx } from '../../charts/axis'
import { t } from '../../i18n'
import { runs } from '../../stores/runs'
import RunCells from './RunCells.vue'

const emit = defineEmits<{ open: [entry: ListEntry]; delete: [] }>()

const ROW_PX = 46
/** rows that are drawn above and below the visible ones */
const MARGIN = 8
/** The columns with numbers, and how wide the table must be for each. The name gets its room first. */
const FROM_PX = { duration: 1_240, availability: 0, p99: 960, failed: 960, recovery: 0 } as const

const box = useTemplateRef('box')
const head = useTemplateRef('head')
const scrollPx = ref(0)
const size = useSizePx(box)
watch(
  () => [runs.filter, runs.order],
  () => box.value?.scrollTo({ top: 0 }),
  { deep: true },
)

const first = computed(() => Math.max(0, Math.min(Math.floor(scrollPx.value / ROW_PX), runs.rows.length) - MARGIN))
const visible = computed(() =>
  runs.rows.slice(first.value, first.value + Math.ceil(size.value.height / ROW_PX) + 2 * MARGIN),
)
const belowPx = computed(() => (runs.rows.length - first.value - visible.value.length) * ROW_PX)

const figures = computed(() =>
  Object.entries(FROM_PX).flatMap(([id, fromPx]) => (size.value.width >= fromPx ? (id as RunColumnId) : [])),
)
const columns = computed((): RunColumnId[] => ['title', 'verdict', ...figures.value, 'started'])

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

function activate(row: Row): void {
  if (row.kind === 'system') runs.unfold(row.key, !row.isOpen)
  else emit('open', row.entry)
}

const currentIndex = (): number => runs.rows.findIndex(({ key }) => key === runs.current)
/** The Tab key stops at one row: the current one, or else the first in sight. */
const tabStop = computed(() =>
  visible.value.some(({ key }) => key === runs.current)
    ? runs.current
    : runs.rows[Math.min(Math.ceil(scrollPx.value / ROW_PX), runs.rows.length - 1)]?.key,
)

/** The keys keep working after the row with the focus was scrolled out of sight. */
watch(visible, (rows) => {
  const isInRow = document.activeElement?.matches('tr.row, tr.row *')
  if (isInRow && !rows.some(({ key }) => key === runs.current)) box.value?.focus({ preventScroll: true })
})

/** Returns to the row from which a result was opened. */
onMounted(() => {
  if (currentIndex() >= 0) reveal(currentIndex())
})

function reveal(index: number): void {
  const own = box.value!
  const lowest = head.value!.offsetHeight + (index + 1) * ROW_PX - own.clientHeight
  own.scrollTop = Math.min(index * ROW_PX, Math.max(own.scrollTop, lowest))
  scrollPx.value = own.scrollTop
}

async function moveTo(wanted: number): Promise<void> {
  const index = Math.max(0, Math.min(wanted, runs.rows.length - 1))
  box.value!.focus({ preventScroll: true })
  runs.current = runs.rows[index]!.key
  reveal(index)
  await nextTick()
  box.value?.querySelector<HTMLElement>('tr[tabindex="0"]')?.focus({ preventScroll: true })
}

function press(event: KeyboardEvent): void {
  const target = event.target as HTMLElement
  const isOwnKey = target.matches('button, input') && ['Enter', ' '].includes(event.key)
  if (isOwnKey || target.closest('thead') || event.ctrlKey || event.metaKey || event.altKey) return
  const action = actionsAt(Math.max(0, currentIndex()))[event.key]
  if (!action) return
  event.preventDefault()
  void action()
}

function actionsAt(index: number): Partial<Record<string, () => unknown>> {
  const row = runs.rows[index]!
  const page = Math.floor(size.value.height / ROW_PX) - 1
  const parent = (): number => runs.rows.findIndex(({ key }) => key === (row.parent ?? row.key))
  return {
    ArrowDown: () => moveTo(index + 1),
    ArrowUp: () => moveTo(index - 1),
    PageDown: () => moveTo(index + page),
    PageUp: () => moveTo(index - page),
    Home: () => moveTo(0),
    End: () => moveTo(Infinity),
    ArrowRight: () => (row.isOpen === false ? runs.unfold(row.key, true) : moveTo(row.isOpen ? index + 1 : index)),
    ArrowLeft: () => (row.isOpen ? runs.unfold(row.key, false) : moveTo(parent())),
    Enter: () => activate(row),
    ' ': () => (row.kind === 'system' ? activate(row) : runs.toggle(row.key)),
    Delete() {
      if (runs.selected.length === 0 && row.kind !== 'system') runs.toggle(row.key)
      emit('delete')
    },
  }
}
</script>

<template>
  <div ref="box" class="box panel grow" tabindex="-1" @scroll="scrollPx = box!.scrollTop" @keydown="press">
    <table
      class="table"
      role="treegrid"
      aria-multiselectable="true"
      :aria-label="t.runs.title"
      :aria-description="t.runs.keys"
      :aria-rowcount="runs.rows.length + 1"
    >
      <thead ref="head">
        <tr>
          <th class="check">
            <input
              type="checkbox"
              :aria-label="t.runs.selectAll"
              :checked="runs.areAllSelected"
              @change="runs.toggleAll()"
            />
          </th>
          <th v-for="id in columns" :key="id" :class="[id, { number: id in FROM_PX }]" :aria-sort="sorted(id)">
            <button type="button" @click="sort(id)">
              {{ id === 'title' ? t.runs.name : runColumns[id].name
              }}<span class="arrow" aria-hidden="true">{{ arrows[sorted(id) ?? 'none'] }}</span>
            </button>
          </th>
        </tr>
      </thead>
      <tbody>
        <tr v-if="first > 0" aria-hidden="true">
          <td :colspan="columns.length + 1" class="space" :style="{ height: `${first * ROW_PX}px` }" />
        </tr>
        <tr
          v-for="(row, i) in visible"
          :key="row.key"
          class="row"
          :class="row.kind"
          :data-run="row.kind === 'system' ? undefined : row.key"
          :tabindex="row.key === tabStop ? 0 : -1"
          :aria-rowindex="first + i + 2"
          :aria-level="row.level"
          :aria-expanded="row.isOpen ?? undefined"
          :aria-selected="row.kind === 'system' ? undefined : runs.selectedIds.has(row.key)"
          @focusin="runs.current = row.key"
          @click="activate(row)"
        >
          <td v-if="row.kind === 'system'" :colspan="columns.length + 1">
            <div class="in-row gap-2">
              <span class="fold rigid" />
              <b class="cut-off">{{ systemText(row.system) }}</b>
              <span class="soft small rigid">{{ t.runs.ofSystem(count(row.count)) }}</span>
            </div>
          </td>
          <RunCells v-else :row="row" :figures="figures" />
        </tr>
        <tr v-if="belowPx > 0" aria-hidden="true">
          <td :colspan="columns.length + 1" class="space" :style="{ height: `${belowPx}px` }" />
        </tr>
      </tbody>
    </table>
  </div>
</template>

<style scoped>
.box {
  overflow-y: auto;
  overflow-anchor: none;
  outline: none;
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
  line-height: 16px;
  vertical-align: middle;
  white-space: normal;
}

th.number button {
  text-align: right;
}

table :deep(.check) {
  width: 34px;
  padding: 0 0 0 8px;
}

thead .title {
  padding-left: 24px;
}

.verdict {
  width: 132px;
}

thead .started {
  width: 116px;
}

table :deep(.started) {
  padding-right: 8px !important;
  padding-left: 12px;
}

.duration,
.failed,
.availability {
  width: 80px;
}

.p99 {
  width: 68px;
}

.recovery {
  width: 92px;
}

th button:hover,
th[aria-sort] {
  color: var(--text);
}

.arrow:not(:empty) {
  margin-left: 4px;
}

.row {
  position: relative;
  height: 46px;
  outline-offset: -2px;
  cursor: pointer;
}

.row :deep(td) {
  padding-top: 0;
  padding-bottom: 0;
  vertical-align: middle;
}

.row.system {
  background: var(--ground);
}

.row.system td {
  padding-left: 6px;
}

.row:hover {
  background: var(--raised);
}

.row[aria-selected='true'] {
  background: var(--selected);
}

/* Only the row in use has the button for notes. It appears before the Tab key reaches it. */
.row:not(:hover, :focus-within) :deep(.labels button) {
  visibility: hidden;
}

.row :deep(.fold) {
  display: grid;
  place-items: center;
  width: 24px;
  height: 40px;
}

.row :deep(.fold)::before {
  content: '';
  width: 7px;
  height: 7px;
  border: solid var(--text-soft);
  border-width: 0 1.5px 1.5px 0;
  transform: translateX(-2px) rotate(-45deg);
}

.row :deep(.fold:hover)::before {
  border-color: var(--accent);
}

.row[aria-expanded='true'] :deep(.fold)::before {
  transform: translateY(-2px) rotate(45deg);
}

.space {
  padding: 0;
  border: 0;
}
</style>
