/**
 * The comparison of configurations: the plan that is being set up, its simulated forecast, and the progress of
 * measuring.
 */
import { computed, ref, shallowRef } from 'vue'
import type { ComparisonForecast, ComparisonSummary, Failure, RequestOf } from '@shared/api/contract'
import { texts } from '@shared/languages'
import { unpacked } from '@shared/languages/text'
import type { DocumentFormat } from '@shared/result/formats'
import type { ComparisonOutcome, ComparisonProgress } from '@shared/run/studies/comparison'
import { t } from '../i18n'
import { initialSetup, type Setup } from './comparisonSetup'
import { call } from './engine'
import { clearNotice, saveFile, valueOf } from './notice'
import { queue, titleIn } from './queue'
import { createStore } from './store'

const FORECAST_AFTER_MS = 250

export const comparison = createStore('comparison', () => {
  const setup = ref<Setup>(initialSetup())
  const forecast = shallowRef<ComparisonForecast | null>(null)
  const isForecasting = ref(false)
  /** why there is no forecast */
  const forecastFailure = shallowRef<Failure | null>(null)
  const progress = shallowRef<ComparisonProgress | null>(null)
  /** the result that is shown: of the measurement in progress, or of a stored one */
  const shown = shallowRef<ComparisonOutcome | null>(null)
  const stored = shallowRef<readonly ComparisonSummary[]>([])
  const isMeasuring = computed(() => progress.value !== null && progress.value.step !== 'ended')

  const save = (format: DocumentFormat): Promise<void> =>
    saveFile(() => call('comparison:save', { comparison: shown.value!.result.comparison, format }))

  let timer: ReturnType<typeof setTimeout> | undefined
  let newest = 0

  /** Simulates the configurations soon, unless the text changes before. */
  function foresee(text: string): void {
    clearTimeout(timer)
    const turn = ++newest
    isForecasting.value = true
    timer = setTimeout(async () => {
      const result = await call('comparison:forecast', { text })
      if (turn !== newest) return
      isForecasting.value = false
      forecastFailure.value = result.ok ? null : result.error
      forecast.value = result.ok ? result.value : null
    }, FORECAST_AFTER_MS)
  }

  async function start(text: string): Promise<void> {
    shown.value = null
    const title = titleIn(text, t.app.nav.compare)
    await queue.start({ key: text, title, stop: 'study:stop', measures: { text } }, () =>
      call('comparison:start', { text }),
    )
  }

  /** Compares values for the timeout of a link. Returns whether that has begun. */
  async function startValues(wanted: RequestOf<'comparison:values'>): Promise<boolean> {
    shown.value = null
    const what = { key: `${wanted.run} ${wanted.link}`, title: texts.timeoutValues.title(wanted.link) }
    return Boolean(await queue.start({ ...what, stop: 'study:stop' }, () => call('comparison:values', wanted)))
  }

  async function resume(comparison: string): Promise<void> {
    forecast.value = null // it may be of other configurations
    const title = stored.value.find((one) => one.comparison === comparison)?.title ?? comparison
    await queue.start({ key: comparison, title, stop: 'study:stop' }, () => call('comparison:continue', { comparison }))
  }

  async function open(comparison: string): Promise<void> {
    clearNotice()
    shown.value = valueOf(await call('comparison:result', { comparison })) ?? shown.value
  }

  async function list(): Promise<void> {
    const result = await call('comparisons:list', {})
    if (result.ok) stored.value = result.value
  }

  /** Follows the progress of measuring. Returns a function that ends this. */
  function watchProgress(): () => void {
    return window.faultline.onStudy((sent) => {
      if (sent.kind === 'checkup') return
      const next = unpacked(sent)
      progress.value = next
      shown.value = next
      if (next.step === 'ended') void list()
    })
  }

  return {
    setup,
    forecast,
    isForecasting,
    forecastFailure,
    progress,
    shown,
    stored,
    isMeasuring,
    foresee,
    start,
    startValues,
    resume,
    open,
    list,
    watchProgress,
    save,
  }
})
