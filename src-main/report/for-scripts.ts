/** The formats that scripts read. They are in English, whatever language the process has. */
import { Worker } from 'node:worker_threads'
import { builtFile } from '@shared/built-file'
import { language } from '@shared/languages/language'
import { describeCheckup } from '@shared/checkup/document/checkup'
import { withToday } from '@shared/checkup/document/today'
import type { SystemToday } from '@shared/checkup/overview/overview'
import { describeRepeat, type RepeatModel, spreadText } from '@shared/result/studies/repeat'
import type { Checkup } from '@shared/checkup/checkup'
import { csvOf, renderCsv } from './csv'
import { renderCheckupJunit, renderGateJunit, renderJunit, renderRepeatJunit } from './junit'

export const scriptFormats = {
  csv: renderCsv,
  junit: renderJunit,
  repeatCsv: (model: RepeatModel) => csvOf(describeRepeat(model)),
  repeatJunit: renderRepeatJunit,
  repeatSummary: ({ result }: RepeatModel) => [result.summary, ...result.expectations.map(spreadText)].join(' '),
  gateJunit: renderGateJunit,
  checkupCsv: (checkup: Checkup, today?: SystemToday) => csvOf(withToday(describeCheckup(checkup), checkup, today)),
  checkupJunit: renderCheckupJunit,
}
type ScriptFormat = keyof typeof scriptFormats
export interface ScriptTask {
  format: ScriptFormat
  input: unknown[]
}

/** @param input what the function of this format takes */
export function forScripts<F extends ScriptFormat>(
  format: F,
  ...input: Parameters<(typeof scriptFormats)[F]>
): Promise<string> {
  if (language === 'en') return Promise.resolve((scriptFormats[format] as (...input: unknown[]) => string)(...input))
  return new Promise((resolve, reject) => {
    const worker = new Worker(builtFile('english'), {
      workerData: { format, input } satisfies ScriptTask,
      env: { ...process.env, FAULTLINE_LANG: 'en' },
    })
    worker.once('message', resolve)
    worker.once('error', reject)
  })
}
