/** What is known about the system whose page is open, and which weakness, link or service is selected there. */
import { computed, ref, shallowRef, watch } from 'vue'
import { acceptanceOf, idsAmong } from '@shared/checkup/accepted'
import type { Checkup, CheckupProgress } from '@shared/checkup/checkup'
import type { KnownWeakness } from '@shared/checkup/history/history'
import { type Entry, hasKey, isPending, listEntries } from '@shared/checkup/overview/entries'
import { valuesKey } from '@shared/checkup/overview/overview'
import { withAcceptance } from '@shared/descriptions/editing/accepted'
import type { RepeatFormat } from '@shared/result/formats'
import { t } from '../i18n'
import { checkup } from './checkup'
import { call, engine, loadable } from './engine'
import { notice, saveFile } from './notice'
import { ownSystems } from './ownSystems'
import { createStore } from './store'
import { systemPage } from './systemPage'

/** `place`: the name of a link or a service. `checkup`: the summary of the last one */
export type Selection = { entry: string } | { place: string } | 'checkup'

export const overview = createStore('overview', () => {
  const loading = loadable('system:overviews')
  const all = computed(() => loading.value.value ?? [])
  /** `valuesKey` of the values that the user has chosen; null = those of the newest check-up */
  const chosenValues = ref<string | null>(null)
  const chosen = shallowRef<Selection | null>(null)

  const measuring = computed(() =>
    checkup.isMeasuring && systemPage.shows(checkup.progress!.result.subject.system) ? checkup.progress : null,
  )
  /** the last progress of a check-up that has ended, until its result has been read */
  const ending = shallowRef<CheckupProgress | null>(null)
  /** null = no check-up of this system is in progress */
  const progress = computed(
    () =>
      measuring.value ?? (ending.value && systemPage.shows(ending.value.result.subject.system) ? ending.value : null),
  )
  const values = computed(() => (progress.value ? valuesKey(progress.value.result.subject.set) : chosenValues.value))
  const shown = computed(
    () => all.value.find(({ set }) => values.value === null || valuesKey(set) === values.value) ?? null,
  )
  const entries = computed(() => listEntries(shown.value, systemPage.description, progress.value))

  /** Without a choice, it is the worst entry that needs attention, or else the summary. */
  const selected = computed((): { entry: Entry } | { place: string } | 'checkup' => {
    const wanted = chosen.value
    if (wanted === 'checkup' || (wanted && 'place' in wanted)) return wanted
    const alike = entries.value.filter((one) => wanted && hasKey(one, wanted.entry))
    const entry = alike.find(({ key }) => key === wanted?.entry) ?? alike[0] ?? entries.value.find(isPending)
    return entry ? { entry } : 'checkup'
  })

  /** Counts the weaknesses that have gone since a check-up; 0 unless it is the last whole one of this page. */
  function goneSince({ checkup: id, started }: Checkup): number {
    const known = shown.value?.lastWhole === id ? shown.value.weaknesses : []
    return known.filter(({ state, ended }) => state === 'gone' && ended!.started > started).length
  }

  async function load(): Promise<void> {
    if (systemPage.reference !== null) await loading.load({ system: systemPage.reference })
  }

  watch(
    () => systemPage.reference,
    () => (loading.value.value = chosenValues.value = chosen.value = null),
    { flush: 'sync' },
  )

  // The findings of a check-up stay in view when it ends.
  watch(
    measuring,
    async (now, before) => {
      if (now || engine.isGone) return
      ending.value = before
      await Promise.all([checkup.list(), load()])
      if (ending.value === before) ending.value = null
    },
    { flush: 'sync' },
  )
  watch(values, (now) => progress.value && (chosenValues.value = now))

  /** Saves in the description that a weakness is accepted. @param reason null = it is open again */
  async function accept({ weakness }: KnownWeakness, reason: string | null): Promise<void> {
    const others = shown.value?.weaknesses.map((one) => one.weakness) ?? []
    const saved = await ownSystems.settle()
    if (!saved) return
    const written = (saved.description.accepted ?? []).map((entry) => entry.weakness)
    const added = reason === null ? null : acceptanceOf(weakness, reason.trim())
    const edited = withAcceptance(ownSystems.text, idsAmong(written, weakness, others), added)
    if (edited === null) {
      notice.failure = { code: 'usage', message: t.overview.weakness.cannotEdit, remedy: null }
      return
    }
    chosen.value = { entry: weakness.id }
    await ownSystems.apply(edited)
  }

  /** Saves the last whole check-up, after what the page shows today. */
  const save = (format: RepeatFormat): Promise<void> =>
    saveFile(() => call('checkup:save', { checkup: shown.value!.lastWhole!, format, withToday: true }))

  return {
    ...{ all, shown, failure: loading.failure, chosenValues, chosen, selected, entries, progress },
    ...{ goneSince, load, accept, save },
  }
})
