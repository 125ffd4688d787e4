/**
 * Gives tests the records, judged anew by today's code in the test's own process. Window tests use this file too, so it
 * imports nothing of vitest.
 */
import { mkdirSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { describeRun } from '@shared/result/describe'
import type { Document } from '@shared/result/document'
import { describeCheckup } from '@shared/checkup/document/checkup'
import type { Report, ReportModel } from '@shared/run/report'
import type { Checkup } from '@shared/checkup/checkup'
import type { StudyRun } from '@shared/run/studies/study'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { systemsFrom } from '../../src-main/applications/loading/read-system'
import { checkupPlanText } from '../../src-main/checkup/checkups'
import { CheckupDesign } from '../../src-main/checkup/design'
import { judge } from '../../src-main/judge/judge'
import { checkedPlan } from '../../src-main/plans/system-plan'
import { openStore, type Store } from '../../src-main/store/store'
import { readRecordFile, REPOSITORY, REPOSITORY_IN_RECORDS, unpackRecord } from './records'

export interface JudgedRun {
  report: Report
  model: ReportModel
  /** what the command line, the window and the exported reports show */
  readonly document: Document
  plan: Plan
  planText: string
}

export interface JudgedCheckup {
  /** with its rows and weaknesses */
  checkup: Checkup
  readonly document: Document
  runs: StudyRun[]
  /** Concludes from the same judged runs once more. */
  conclude(): Checkup
}

/**
 * Judges the run of a record, or its newest one.
 * @param name such as `raft/leader-crash`
 * @param changePlan returns another text for its plan, such as one with other expectations
 */
export const judgeRecord = (name: string, changePlan?: (text: string) => string): JudgedRun =>
  withTemporaryStore(name, (store) => judgeRun(store, listRuns(store)[0]!, changePlan))

/** Judges the runs of a recorded check-up, and concludes from them. It reads today's description of the system. */
export const judgeCheckupRecord = (name: string): JudgedCheckup =>
  withTemporaryStore(name, (store) => judgeCheckup(store, name, (run) => judgeRun(store, run).model))

/**
 * Makes a data folder with a record, for the command line or the window. It has today's results.
 * @param data is created if it doesn't exist, and must have no database
 * @returns the ids of its runs and of its studies, newest first
 */
export function dataFolderWith(name: string, data: string): { data: string; runs: string[]; studies: string[] } {
  mkdirSync(data, { recursive: true })
  return withStore(name, data, (store) => {
    const runs = listRuns(store)
    for (const run of runs) store.saveModel(run, judgeRun(store, run).model)
    if (store.studies.list('checkup').length > 0) {
      const { checkup } = judgeCheckup(store, name, (run) => store.loadModel(run)!)
      store.studies.close(checkup.checkup, checkup.end, checkup.seconds, checkup)
    }
    const studies = store.studies.outlines().toSorted((a, b) => b.started.localeCompare(a.started))
    return { data, runs, studies: studies.map(({ study }) => study) }
  })
}

function withStore<T>(name: string, folder: string, use: (store: Store) => T): T {
  const store = openStore(unpackRecord(name, folder))
  try {
    return use(store)
  } finally {
    store.close()
  }
}

function withTemporaryStore<T>(name: string, use: (store: Store) => T): T {
  const folder = mkdtempSync(join(tmpdir(), 'faultline-test-'))
  try {
    return withStore(name, folder, use)
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}

const listRuns = (store: Store): string[] => store.listRuns(() => false).map(({ run }) => run)

function judgeRun(store: Store, run: string, changePlan = (text: string) => text): JudgedRun {
  const records = store.openRecords(run)
  const planText = changePlan(records.header.planText)
  const { plan, problems } = parsePlan(planText, noDescriptions)
  if (!plan) throw new Error(`the plan of ${run} has an error: ${problems[0]!.message}`)
  const model = judge(records, plan)
  return {
    report: model.report,
    model,
    get document() {
      return describeRun(model)
    },
    plan,
    planText,
  }
}

function judgeCheckup(store: Store, name: string, modelOf: (run: string) => ReportModel): JudgedCheckup {
  const { study, seeds, attempts, result } = store.studies.list('checkup')[0]!
  const stored = result as Checkup
  const { system } = readRecordFile(name)
  const subject = {
    ...stored.subject,
    system: system ? join(REPOSITORY, system) : stored.subject.system.replace(REPOSITORY_IN_RECORDS, REPOSITORY),
  }
  const design = new CheckupDesign({
    subject,
    ...checkedPlan(checkupPlanText(subject, REPOSITORY), REPOSITORY),
    systems: systemsFrom(REPOSITORY),
    refusals: {},
    isStrict: stored.strict,
  })
  const runs = attempts.map(({ run, variant }): StudyRun => {
    const { report, timeline } = modelOf(run)
    return { variant, report, timeline }
  })
  const conclude = () => design.combine({ seeds, runs }, { ...stored, comparison: study, invalid: [], seed: seeds[0]! })
  const checkup = conclude()
  return {
    checkup,
    conclude,
    get document() {
      return describeCheckup(checkup)
    },
    runs,
  }
}
