/** The recorded runs and studies: the rows that the list shows, the selected ones, and changes to them. */
import { computed, ref, shallowRef, watch } from 'vue'
import type { Failure } from '@shared/api/contract'
import { translated } from '@shared/languages/translated'
import { findEntries, rowsOf } from '@shared/result/run-tree'
import { everyRun, type ListEntry, runsOfStudy, type RunFilter, type RunOrder } from '@shared/result/runs'
import type { RunLabels, RunSummary } from '@shared/run/run-summary'
import { call, loadable } from './engine'
import { createStore } from './store'

export const runs = createStore('runs', () => {
  const { value, failure, isLoading, load } = loadable('runs:list')
  /** studies and single runs, newest first */
  const runs = computed(() => (value.value ?? []).map((run): ListEntry => ({ ...run, title: translated(run.title) })))
  const isKnown = computed(() => value.value !== null)
  /** with the runs of studies */
  const all = computed(() => runs.value.flatMap((entry) => [entry, ...runsOfStudy(entry)]))
  const byId = computed(() => new Map(all.value.map((entry) => [entry.run, entry])))
  const find = (id = ''): ListEntry | undefined => byId.value.get(id)

  const filter = ref<RunFilter>({ ...everyRun })
  const isFiltered = computed(() => Object.values(filter.value).some(Boolean))
  const order = ref<RunOrder>({ column: 'started', isDescending: true })
  const found = computed(() => findEntries(runs.value, filter.value))
  const tags = computed(() => distinct(all.value.flatMap((run) => run.tags)))
  const plans = computed(() => distinct(runs.value.map(({ title }) => title)))
  const systems = computed(() => distinct(runs.value.flatMap(({ system }) => system ?? [])))
  /** After an update from an earlier version, the engine calculates key figures in the background. */
  const isIncomplete = computed(() =>
    all.value.some(({ verdict, figures, study }) => !study && verdict !== null && figures === null),
  )

  /** The rows that the user has unfolded or folded, by key. A filter starts without any, so that no match is hidden. */
  const unfolded = shallowRef<ReadonlyMap<string, boolean>>(new Map())
  const unfoldedInFilter = shallowRef<ReadonlyMap<string, boolean>>(new Map())
  watch(filter, () => (unfoldedInFilter.value = new Map()), { deep: true })
  const folding = (): typeof unfolded => (isFiltered.value ? unfoldedInFilter : unfolded)
  const unfold = (key: string, isOpen: boolean): void =>
    void (folding().value = new Map(folding().value).set(key, isOpen))
  const rows = computed(() => rowsOf(found.value, order.value, folding().value, systems.value.length > 1))
  /** the key of the row that has the keyboard's focus, or had it last */
  const current = ref<string | null>(null)

  const selectedIds = ref<ReadonlySet<string>>(new Set())
  /** oldest first, also those that the filter hides: two runs may be found by two searches */
  const allSelected = computed(() =>
    [...selectedIds.value].flatMap((id) => find(id) ?? []).toSorted((a, b) => a.started.localeCompare(b.started)),
  )
  /** those that the filter has found; only they can be deleted */
  const selected = computed(() => {
    const shown = new Set(found.value.flatMap(({ entry, runs: parts }) => [entry, ...parts]))
    return allSelected.value.filter((entry) => shown.has(entry))
  })
  /** What "select all" stands for: a study that the filter has narrowed counts only with the runs that match. */
  const selectable = computed(() => found.value.flatMap(({ entry, runs: parts, isWhole }) => (isWhole ? entry : parts)))
  const areAllSelected = computed(
    () => selectable.value.length > 0 && selectable.value.every(({ run }) => selectedIds.value.has(run)),
  )

  function toggle(run: string): void {
    const next = new Set(selectedIds.value)
    if (!next.delete(run)) next.add(run)
    selectedIds.value = next
  }

  /** Selects all that the filter has found, or nothing if all that is selected. */
  function toggleAll(): void {
    selectedIds.value = new Set(areAllSelected.value ? [] : selectable.value.map(({ run }) => run))
  }

  /** the run whose note and tags are being edited */
  const edited = shallowRef<RunSummary | null>(null)

  /** Returns null if the labels were saved. */
  async function label(run: string, labels: RunLabels): Promise<Failure | null> {
    const result = await call('run:label', { run, ...labels })
    if (!result.ok) return result.error
    await load({})
    return null
  }

  /** Returns how many bytes the deletion freed. @param keepResults deletes only the records */
  async function remove(ids: readonly string[], keepResults: boolean): Promise<{ freedBytes: number } | Failure> {
    const result = await call('runs:delete', { runs: [...ids], keepResults })
    selectedIds.value = new Set()
    await load({})
    return result.ok ? result.value : result.error
  }

  return {
    ...{ runs, isKnown, failure, isLoading, load: () => load({}), find },
    ...{ filter, order, found, rows, unfold, current, tags, plans, systems, isIncomplete },
    ...{ selectedIds, allSelected, selected, areAllSelected, toggle, toggleAll, edited, label, remove },
  }
})

function distinct(texts: readonly string[]): string[] {
  return [...new Set(texts)].toSorted()
}
