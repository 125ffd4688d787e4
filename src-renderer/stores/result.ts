/** The open result, and saving its report. */
import type { ReportFormat } from '@shared/result/formats'
import { checkup } from './checkup'
import { comparison } from './comparison'
import { call, loadable } from './engine'
import { navigation } from './navigation'
import { saveFile } from './notice'
import { repeat } from './repeat'
import { runs } from './runs'
import { createStore } from './store'

export const result = createStore('result', () => {
  const { value: model, failure, isLoading, load } = loadable('run:result')
  const save = (format: ReportFormat): Promise<void> =>
    saveFile(() => call('report:save', { run: model.value!.report.run, format }))

  /** Shows the result of a run on the Result screen, or that of a study on its own. */
  async function open(run: string): Promise<void> {
    const entry = runs.find(run)
    if (entry?.repeat) return repeat.open(run)
    if (entry?.study?.kind === 'checkup') return checkup.open(run)
    if (entry?.study) return openComparison(run)
    navigation.go('result')
    if (model.value?.report.run !== run) model.value = null
    await load({ run })
    await judgeAgain(run)
  }

  async function openComparison(id: string): Promise<void> {
    navigation.go('compare')
    await comparison.open(id)
  }

  /** Adds what today's rules make of an old run. The reported result is already shown. */
  async function judgeAgain(run: string): Promise<void> {
    if (model.value?.report.run !== run) return
    const result = await call('run:judge-again', { run })
    if (result.ok && result.value && model.value?.report.run === run) model.value = result.value
  }

  return { model, failure, isLoading, open, save }
})
