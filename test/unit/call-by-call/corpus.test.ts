/** Judges the recorded searches of test/services/writes anew, and holds them against truth.yaml. */
import { basename } from 'node:path'
import { beforeAll, describe, expect, it } from 'vitest'
import { judgeRecord } from '../../records/judged'
import { listRecords } from '../../records/records'
import { hasSeveralFindings, listCases, type Score, scoreCases, summarize, SYSTEMS } from '../../services/writes/truth'

describe('call by call on services with real ORMs', () => {
  let scores: Score[]
  const namesOf = (test: (score: Score) => boolean): string[] => scores.filter(test).map(({ name }) => name)

  beforeAll(() => {
    scores = SYSTEMS.flatMap((system) => scoreCases(listCases(system), judgeRecord(`writes/${system}`).report.effects!))
  }, 60_000)

  it('has a record of each system', () => {
    expect(listRecords('writes').map((name) => basename(name))).toEqual(SYSTEMS.toSorted())
  })

  it('finds 95 % of the bugs, or asks about those that nobody could decide', () => {
    const bugs = namesOf(({ role }) => role === 'bug')
    const notFound = namesOf(({ role, isRight }) => role === 'bug' && !isRight)
    const message = [...summarize(scores), ...notFound].join('\n')
    expect(1 - notFound.length / bugs.length, message).toBeGreaterThanOrEqual(0.95)
  })

  it('misses no bug without a warning', () => {
    expect(namesOf(({ result }) => result === 'missed')).toEqual([])
  })

  it('accuses no twin, and of the look-alikes only a spare row of a session', () => {
    expect(namesOf(({ result }) => result === 'accused')).toEqual(['sign_in'])
  })

  it('reports each bug once, except four that show both by a retry and after a kill', () => {
    expect(namesOf(hasSeveralFindings).sort()).toEqual(['check_out', 'download_file', 'pay_meal', 'ship_parcel'])
  })
})
