/** A result with an open question, made from the recorded search of the ticket shop. Window tests use it too. */
import { join } from 'node:path'
import type { EffectQuestion } from '@shared/call-by-call/effects'
import { blindSpotsField } from '@shared/run/blind-spots'
import type { ReportModel } from '@shared/run/report'
import { applyEdits, setValue } from '@shared/yaml/edit'
import { openQuestions } from '../src-main/judge/blind-spots/open-questions'
import { openStore } from '../src-main/store/store'
import { dataFolderWith } from './records/judged'

export const QUESTION = 'order-revision'

/** Returns the result without its findings, and with one question. @param system as its plan names it */
export function withQuestion(model: ReportModel, system: string): ReportModel {
  const { report } = model
  const question: EffectQuestion = {
    ...report.effects!.findings.find(({ kind }) => kind === 'done-twice')!,
    id: QUESTION,
    question: 'Does it matter if orders.revision is raised twice?',
    entry: { finding: 'done-twice', effect: 'orders.revision' },
  }
  const effects = { ...report.effects!, findings: [], questions: [question], inconclusive: null }
  const expectations = report.expectations.slice(0, 1).map((one) => ({ ...one, observed: 0, held: true }))
  const planText = applyEdits(model.planText, [(now) => setValue(now, 'cluster.system', JSON.stringify(system))])
  return {
    ...model,
    planText,
    report: { ...report, verdict: 'HELD', expectations, effects, ...blindSpotsField(openQuestions(effects)) },
  }
}

/** Makes a data folder with such a run, and returns its id. */
export function storeQuestion(data: string, system: string): string {
  const [run] = dataFolderWith('call-by-call/ticket-shop', data).runs
  const store = openStore(join(data, 'faultline.db'))
  try {
    store.saveModel(run!, withQuestion(store.loadModel(run!)!, system))
    return run!
  } finally {
    store.close()
  }
}

export const DESCRIPTION = `system: 1
name: Orders
services: { web: { run: node web.js } }
requests:
  order: POST /orders  # the only write
`
