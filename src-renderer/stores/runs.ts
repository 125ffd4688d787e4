/** The recorded runs: the part that the list shows, the selected ones, and changes to them. */
import { computed, ref, shallowRef } from 'vue'
import type { Failure } from '@shared/api/contract'
import { translated } from '@shared/languages/translated'
import { everyRun, filterRuns, type RunFilter, type RunOrder, sortRuns } from '@shared/result/runs'
import type { RunLabels, RunSummary } from '@shared/run/report'
import { call, loadable } from './engine'
import { createStore } from './store'

export const runs = createStore('runs', () => {
  const { value, failure, isLoading, load } = loadable('runs:list')
  const runs = computed(() => (value.value ?? []).map((run) => ({ ...run, title: translated(run.title) })))
  const isKnown = computed(() => value.value !== null)

  const filter = ref<RunFilter>({ ...everyRun })
  const order = ref<RunOrder>({ column: 'started', isDescending: true })
  const shown = computed(() => sortRuns(filterRuns(runs.value, filter.value), order.value))
  const tags = computed(() => [...new Set(runs.value.flatMap((run) => run.tags))].toSorted())
  const plans = computed(() => [...new Set(runs.value.map(({ title }) => title))].toSorted())
  /** After an update from an earlier version, the engine calculates key figures in the background. */
  const isIncomplete = computed(() => runs.value.some(({ verdict, figures }) => verdict !== null && figures === null))

  const selectedIds = ref<ReadonlySet<string>>(new Set())
  /** oldest first, also those that the filter hides: two runs may be found by two searches */
  const allSelected = computed(() =>
    runs.value.filter(({ run }) => selectedIds.value.has(run)).toSorted((a, b) => a.started.localeCompare(b.started)),
  )
  /** those that the list shows; only they can be deleted */
  const selected = computed(() => allSelected.value.filter((run) => shown.value.includes(run)))

  function toggle(run: string): void {
    const next = new Set(selectedIds.value)
    if (!next.delete(run)) next.add(run)
    selectedIds.value = next
  }

  /** Selects all runs that the list shows, or none if all are selected. */
  function toggleAll(): void {
    const areAll = selected.value.length === shown.value.length
    selectedIds.value = new Set(areAll ? [] : shown.value.map(({ run }) => run))
  }

  /** the run whose note and tags are being edited */
  const edited = shallowRef<RunSummary | null>(null)

  /** Returns null if the labels were saved. */
  async function label(run: string, labels: RunLabels): Promise<Failure | null> {
    const result = await call('run:label', { run, ...labels })
    if (!result.ok) return result.error
    value.value = runs.value.map((one) => (one.run === run ? { ...one, ...result.value } : one))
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
    ...{ runs, isKnown, failure, isLoading, load: () => load({}) },
    ...{ filter, order, shown, tags, plans, isIncomplete },
    ...{ selectedIds, allSelected, selected, toggle, toggleAll, edited, label, remove },
  }
})
