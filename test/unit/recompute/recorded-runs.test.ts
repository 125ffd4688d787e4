/**
 * Compares the judge's results for recorded runs with `test/recompute`, which was written from the definitions alone.
 */
import { mkdtempSync, readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { parsePlan } from '@shared/plan/parse'
import Database from 'better-sqlite3'
import { describe, expect, it } from 'vitest'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { judge } from '../../../src-main/judge/judge'
import { openStore } from '../../../src-main/store/store'
import { compare } from '../../recompute/compare.mjs'
import { planOf } from '../../recompute/plan.mjs'
import { readRun } from '../../recompute/read.mjs'
import { recompute } from '../../recompute/recompute.mjs'
import { listRecords, unpackRecord } from '../../records/records'
import { newFolder } from '../../folder'

/** Fields of the report that are not figures of the run. Every other field of `report.json` must be recomputed. */
const NOT_RECOMPUTED = [
  'faultline', // version of the format
  'run', // the name it was given
  'host', // what it ran on
  'started', // date and time, copied from the records
  'load_start',
  'invalid', // sentences; whether there is one is `valid`
  'summary', // a sentence
  'no_alert', // sentences; which alerts fired is `alerts`
  'linearizable.reason', // a sentence
  'linearizable.keys_by_index', // how the judge came to its verdict
  'linearizable.seconds', // how long it took
]

const directory = newFolder()
const recorded = listRecords('raft').map((name) => basename(name))
const unpack = (name: string): string => unpackRecord(`raft/${name}`, mkdtempSync(join(directory, name)))

describe('every figure of report.json is recomputed from the history and the recorded events', () => {
  it('on ten recorded runs and more', () => expect(recorded.length).toBeGreaterThanOrEqual(10))

  it.each(recorded)('%s', (name) => {
    const { path, run, report } = judgedAgain(name)
    const history = readFileSync(join(directory, `${name}.jsonl`), 'utf8')
    const { differences, uncovered } = compare(report, recompute(readRun(path, run, history)))
    expect(differences).toEqual([])
    expect(uncovered.filter((figure) => !NOT_RECOMPUTED.includes(figure))).toEqual([])
  })
})

it('so are the drops whose end closes connections, which the recorded runs do not mark', () => {
  const name = 'partition-drop'
  const path = unpack(name)
  new Database(path)
    .exec(
      "UPDATE event SET body = json_set(body, '$.closesAtEnd', json('true')) WHERE body ->> 'stage' = 'acknowledged'",
    )
    .close()
  const { run, report } = judgeAgain(name, path)
  const own = recompute(readRun(path, run, readFileSync(join(directory, `${name}.jsonl`), 'utf8')))
  expect([report.closing_drops, own.closing_drops]).toEqual([['split-1'], ['split-1']])
})

it.each(recorded)('service is never restored before a new leader acknowledged its first write: %s', (name) => {
  const early = judgedAgain(name).report.faults.filter(
    ({ restored_ms, committed_ms }) => restored_ms !== null && committed_ms != null && restored_ms < committed_ms,
  )
  expect(early).toEqual([])
})

const judged = new Map<string, ReturnType<typeof judgeAgain>>()

/** Judges a recorded run, only once for all tests. */
function judgedAgain(name: string) {
  const known = judged.get(name) ?? judgeAgain(name)
  judged.set(name, known)
  return known
}

function judgeAgain(name: string, path = unpack(name)) {
  const store = openStore(path)
  try {
    const [summary] = store.listRuns(() => false)
    const run = summary!.run
    store.writeHistory(run, join(directory, `${name}.jsonl`))
    const records = store.openRecords(run)
    const { plan } = parsePlan(records.header.planText, noDescriptions)
    return { path, run, report: judge(records, plan!).report }
  } finally {
    store.close()
  }
}

describe('further metrics agree with their recomputation', () => {
  const expectations = (fault: string) => `expect:
  - { metric: latency.p95, is: "<= 1s" }
  - { metric: latency.p999, is: "<= 1s" }
  - { metric: availability, fault: ${fault}, during: fault, is: ">= 99%" }
  - { metric: latency.p90, fault: ${fault}, during: fault, is: "<= 1s" }
  - { metric: latency.max, is: "<= 1s" }
  - { metric: response.p50, op: read, is: "<= 1s" }
  - { metric: response.p90, fault: ${fault}, during: fault, is: "<= 1s" }
  - { metric: response.p95, fault: ${fault}, is: "<= 1s" }
  - { metric: response.p99, phase: faults, op: write, is: "<= 1s" }
  - { metric: response.p999, is: "<= 1s" }
  - { metric: response.max, is: "<= 1s" }
  - { metric: caught_up, fault: ${fault}, is: "<= 1s" }
`
  it.each(['leader-crash', 'leader-pause', 'partition-drop'])('%s', (name) => {
    const path = unpack(name)
    const store = openStore(path)
    try {
      const id = store.listRuns(() => false)[0]!.run
      const records = store.openRecords(id)
      store.writeHistory(id, join(directory, `${name}.jsonl`))
      const fault = /id: ([\w-]+)/.exec(/^timeline:[^]*/m.exec(records.header.planText)![0])![1]!
      const text = records.header.planText.replace(/^expect:\n(?: .*\n?)*/m, expectations(fault))
      const { plan } = parsePlan(text, noDescriptions)
      const run = readRun(path, id, readFileSync(join(directory, `${name}.jsonl`), 'utf8'))
      const { differences, uncovered, unreported } = compare(
        judge(records, plan!).report,
        recompute({ ...run, plan: planOf(text) }),
      )
      expect([...differences, ...uncovered, ...unreported].filter((line) => line.startsWith('expectations'))).toEqual(
        [],
      )
    } finally {
      store.close()
    }
  })
})
