// Rules about the whole cluster (members, load), and how findings become an incident.
import { describe, expect, it } from 'vitest'
import { diagnose } from '../../../src-main/judge/diagnosis/diagnose'
import { causesOf, findingsOf, isOdd, type Odd, watched } from './watched'

describe('membership change', () => {
  const goneN3 = (from: number): Odd => ({
    report: (node, second) => (node === 'n3' && second >= from ? null : {}),
    probe: (node, second) => (node === 'n3' && second >= from ? { answeredMs: null } : {}),
  })
  it('is the cause if a new voter doesn’t run and a majority is missing', () => {
    const members = [{ atMs: 12_000, voters: ['n1', 'n2', 'n3', 'n4'], outgoing: [], learners: [] }]
    expect(findingsOf({ ...goneN3(5), rest: { members } })).toMatchObject([
      { cause: 'crash', nodes: ['n3'] },
      { cause: 'membership', nodes: ['n4'] },
    ])
    expect(causesOf({ rest: { members } })).toEqual([])
  })
  it('is not the cause if the members never changed', () => {
    expect(causesOf({ ...goneN3(5), rest: { voters: ['n1', 'n2', 'n3', 'n4'] } })).toEqual(['crash'])
  })
})

describe('load', () => {
  /** answers take longer and longer, so that fewer arrive per second */
  const queue = (lateMs: (second: number) => number, more: object = {}): Odd => ({
    seconds: 30,
    request: (second) => (second >= 10 ? { lateMs: lateMs(second), ...more } : {}),
  })
  it('is too high if more requests are due than answered, and the queue grows', () => {
    expect(causesOf(queue((second) => (second - 9) * 400))).toEqual(['overload'])
    expect(causesOf(queue(() => 400))).toEqual([])
  })
  it('is not the cause while there is another explanation', () => {
    const odd = queue((second) => (second - 9) * 400)
    expect(
      causesOf({ ...odd, report: (node, second) => (node === 'n1' && second >= 9 ? { fsyncMsMax: 900 } : {}) }),
    ).toEqual(['slow-disk'])
  })
  it('is a retry storm from 1.5 attempts per request on', () => {
    expect(causesOf({ request: (second) => (isOdd(second) ? { attempts: 1.5 } : {}) })).toEqual(['retry-storm'])
    expect(causesOf({ request: (second) => (isOdd(second) ? { attempts: 1.4 } : {}) })).toEqual([])
  })
  it('is metastable if the overload lasts until 30 s after its trigger', () => {
    const lasting = (seconds: number): Odd => ({
      seconds,
      request: (second) => (second >= 10 ? { lateMs: (second - 9) * 400 } : {}),
      report: (node, second) => (node === 'n1' && isOdd(second, 4) ? { fsyncMsMax: 900 } : {}),
    })
    expect(causesOf(lasting(50))).toContain('metastable')
    expect(causesOf(lasting(44))).not.toContain('metastable')
  })
})

describe('an incident', () => {
  const odd: Odd = {
    seconds: 40,
    report: (node, second) =>
      (node === 'n1' && isOdd(second)) || (node === 'n2' && second >= 30) ? { fsyncMsMax: 80 } : {},
    request: (second) => (isOdd(second) ? { lateMs: 80 } : {}),
    rest: { alerts: [{ atMs: 12_500, text: 'availability burns 14 times too fast' }] },
  }
  it('combines the alert, symptom and cause of the same time', () => {
    const { incidents } = diagnose(watched(odd))
    expect(incidents).toMatchObject([
      {
        fromMs: 10_000,
        alert: { atMs: 12_500 },
        symptom: { kind: 'slow' },
        findings: [{ cause: 'slow-disk', nodes: ['n1'], agreement: 1 }],
      },
      { fromMs: 30_000, alert: null, symptom: null, findings: [{ nodes: ['n2'] }] },
    ])
  })
  it('contains the symptom even without an explanation', () => {
    const errors = (share: number): Odd => ({
      request: (second) => (isOdd(second, 2) ? { isGood: false, isError: share === 1 } : {}),
    })
    expect(diagnose(watched(errors(1))).incidents).toMatchObject([{ symptom: { kind: 'unanswered' }, findings: [] }])
  })
})
