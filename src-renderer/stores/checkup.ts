/** The check-up: what is chosen for it, its progress, and the result that is shown. */
import { computed, ref, shallowRef } from 'vue'
import type { CheckupPreview } from '@shared/api/checkups'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { unpacked } from '@shared/languages/text'
import { parseDuration } from '@shared/yaml/units'
import type { RepeatFormat } from '@shared/result/formats'
import type { Checkup, CheckupEntry, CheckupProgress, CheckupSubject } from '@shared/checkup/checkup'
import { t } from '../i18n'
import { call, engine, loadable } from './engine'
import { navigation } from './navigation'
import { notice, saveFile, valueOf } from './notice'
import { queue, type Start } from './queue'
import { createStore } from './store'
import { isSameSystem, systemPage } from './systemPage'

/** Whether a check-up is unfinished, and the engine would continue it. If it would not, the entry has its `refusal`. */
export const canContinue = ({ can_continue }: CheckupEntry): boolean => can_continue === true

export const checkup = createStore('checkup', () => {
  const system = ref('faultline')
  /** as typed: `downAfter=1s, minReplicas=1` */
  const settings = ref('')
  /** as typed: `3m`; empty = none */
  const budget = ref('')
  /** undefined = none; null = the text is not a valid time */
  const budgetMs = computed(() => {
    if (budget.value.trim() === '') return undefined
    const read = parseDuration(budget.value)
    return read.ok && read.value > 0 ? read.value : null
  })
  /** ids of the experiments that are switched off */
  const skipped = ref<string[]>([])
  /** while the form lists the whole battery: the ids of the experiments that it lists by default */
  const usual = shallowRef<string[] | null>(null)
  const { value: previewed, failure: problem, load } = loadable('checkup:preview')
  const progress = shallowRef<CheckupProgress | null>(null)
  /** of the check-up in progress, or a stored one; null = the form is shown */
  const shown = shallowRef<Checkup | null>(null)
  const stored = shallowRef<readonly CheckupEntry[]>([])
  const isMeasuring = computed(() => progress.value !== null && progress.value.step !== 'ended' && !engine.isGone)
  const preview = computed<CheckupPreview | null>(() => (problem.value ? null : previewed.value))

  /** A comma separates two values only if a name and an equals sign follow it. */
  const subject = (): CheckupSubject => ({
    system: system.value,
    set: settings.value.split(/[,，](?=\s*[\w.[\]]+\s*=)/).flatMap((one) => one.trim() || []),
    only: [],
  })

  const foresee = (): Promise<void> => load({ ...subject(), only: usual.value ? ['*'] : [] })

  const listedIds = (): string[] => preview.value?.experiments.map(({ id }) => id) ?? []

  /** Adds the experiments that a check-up runs only if they are named, and leaves them switched off. */
  async function listAll(): Promise<void> {
    const ids = listedIds()
    usual.value = ids
    await foresee()
    if (usual.value === ids) skipped.value = [...skipped.value, ...listedIds().filter((id) => !ids.includes(id))]
  }

  function choose(chosen: string): void {
    system.value = chosen
    settings.value = ''
    budget.value = ''
    skipped.value = []
    usual.value = null
  }

  async function start(): Promise<void> {
    const ids = listedIds().filter((id) => !skipped.value.includes(id))
    const byDefault = usual.value ?? listedIds()
    const only = ids.length === byDefault.length && ids.every((id) => byDefault.includes(id)) ? [] : ids
    const chosen = { ...subject(), only, budgetMs: budgetMs.value ?? undefined }
    await begin(JSON.stringify(chosen), chosen.system, () => call('checkup:start', chosen), { checkup: chosen })
  }

  /** Shows the form for a system. @param chosen a name, or the path of a description */
  function prepare(chosen: string): void {
    navigation.go('checkup')
    if (chosen !== system.value) choose(chosen)
    if (!isMeasuring.value) shown.value = null
  }

  /** Starts the whole check-up of a system. */
  async function startFor(chosen: string): Promise<void> {
    choose(chosen)
    await start()
  }

  async function resume(id: string): Promise<void> {
    const named = stored.value.find((one) => one.checkup === id)?.system ?? id
    await begin(id, named, () => call('checkup:continue', { checkup: id }))
  }

  /** Runs only what showed these weaknesses. @param weaknesses their ids */
  async function again(of: Pick<CheckupSubject, 'system' | 'set'>, weaknesses: string[]): Promise<void> {
    const request = { system: of.system, set: [...of.set], weaknesses }
    await begin(JSON.stringify(request), of.system, () => call('checkup:again', request))
  }

  /** Returns the newest check-up of a system that is no recheck; null = it has none. */
  const lastOf = (chosen: string): CheckupEntry | null =>
    stored.value.find((one) => !one.is_recheck && isSameSystem(one.system, chosen)) ?? null

  /** It is followed on the map of its system if that page is open, and otherwise in its report. */
  async function begin(
    key: string,
    named: string,
    send: () => ReturnType<typeof call<'checkup:start'>>,
    measures?: Start['measures'],
  ): Promise<void> {
    if (systemPage.shows(named)) systemPage.tab = 'map'
    navigation.go(systemPage.shows(named) ? 'systems' : 'checkup')
    const name = named.split('/').at(-1)!
    const title = texts.grammar.labelled(t.app.nav.checkup, name)
    await queue.start({ key, title, stop: 'study:stop', measures }, send)
  }

  /** While a check-up is measuring, its progress fills the screen. A notice then says why another one can't be shown. */
  async function open(id: string): Promise<void> {
    if (isMeasuring.value && progress.value?.study !== id) {
      const { otherInProgress, openLater } = message.checkups.screen
      notice.failure = { code: 'busy', message: otherInProgress, remedy: openLater }
      return
    }
    navigation.go('checkup')
    if (!isMeasuring.value) shown.value = valueOf(await call('checkup:result', { checkup: id })) ?? shown.value
  }

  async function list(): Promise<void> {
    const result = await call('checkups:list', {})
    if (result.ok) stored.value = result.value
  }

  const save = (format: RepeatFormat): Promise<void> =>
    saveFile(() => call('checkup:save', { checkup: shown.value!.checkup, format }))

  /** Follows the progress. Returns a function that ends this. */
  function watchProgress(): () => void {
    return window.faultline.onStudy((sent) => {
      if (sent.kind !== 'checkup') return
      const before = progress.value?.study
      if ('now' in sent) {
        if (sent.study !== before) return
        const { trying: _, ...rest } = progress.value!
        progress.value = { ...rest, ...unpacked(sent.now) }
        return
      }
      progress.value = unpacked(sent)
      shown.value = progress.value.result
      if (sent.step === 'ended' || sent.study !== before) void list()
    })
  }

  return {
    ...{ system, settings, budget, budgetMs, skipped, usual, preview, problem, progress, shown, stored, isMeasuring },
    ...{
      subject,
      foresee,
      listAll,
      choose,
      prepare,
      start,
      startFor,
      again,
      resume,
      lastOf,
      open,
      list,
      save,
      watchProgress,
    },
  }
})
