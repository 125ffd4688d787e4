/** The results that trainees have handed back, and the name under which this user hands back their own. */
import { computed, ref, shallowRef } from 'vue'
import type { OpenedResults } from '@shared/api/drills'
import type { DocumentFormat } from '@shared/result/formats'
import { describeTeam } from '@shared/result/team'
import type { HandedResult } from '@shared/run/drills/game-day-result'
import { teamOf } from '@shared/run/drills/team'
import { call, loadable } from './engine'
import { saveFile, valueOf } from './notice'
import { createStore } from './store'

const NAME = 'faultline.trainee'

export const team = createStore('team', () => {
  const { value, failure, isLoading, load: loadResults } = loadable('team:list')
  const load = (): Promise<void> => loadResults({})
  const results = computed(() => value.value?.results ?? [])
  const unreadable = computed(() => value.value?.unreadable ?? [])
  const isEmpty = computed(() => value.value !== null && results.value.length === 0)
  const document = computed(() => (results.value.length === 0 ? null : describeTeam(teamOf(results.value))))
  /** what became of the files that were chosen last */
  const opened = shallowRef<OpenedResults | null>(null)

  async function open(): Promise<void> {
    opened.value = valueOf(await call('team:choose', {}))
    await load()
  }

  async function remove(removed: readonly HandedResult[]): Promise<void> {
    valueOf(await call('team:remove', { runs: removed.map(({ run }) => run) }))
    opened.value = null
    await load()
  }

  const save = (format: DocumentFormat): Promise<void> => saveFile(() => call('team:save', { format }))

  const trainee = ref(localStorage.getItem(NAME) ?? '')

  function handBack(run: string, isGameDay: boolean): Promise<void> {
    localStorage.setItem(NAME, trainee.value)
    return saveFile(() => call('drill:hand-back', isGameDay ? { run } : { run, trainee: trainee.value }))
  }

  return {
    results,
    unreadable,
    isEmpty,
    isLoading,
    failure,
    document,
    opened,
    load,
    open,
    remove,
    save,
    trainee,
    handBack,
  }
})
