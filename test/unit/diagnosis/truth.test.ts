// The diagnosis' input, and its comparison with the injected faults, which the diagnosis itself never sees.
import { describe, expect, it } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import type { DiagnosisFinding, Incident } from '@shared/run/figures/diagnosis'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { compare, truthOf } from '../../../src-main/judge/diagnosis-truth'
import { operatorView } from '../../../src-main/judge/operator-view'
import { goodOf } from '../../../src-main/judge/requests'
import { timedRun } from '../../../src-main/judge/timed-run'
import { confusion, score } from '../../bench/diagnosis/score'
import { atNs, records } from '../judge/run'
import { model } from '../report/model'

const finding = (
  cause: DiagnosisFinding['cause'],
  fromMs: number,
  places: Partial<DiagnosisFinding>,
): DiagnosisFinding => ({
  ...{
    cause,
    nodes: [],
    links: [],
    detail: null,
    fromMs,
    toMs: fromMs + 3_000,
    foundMs: fromMs + 3_000,
    agreement: 1,
    evidence: [],
    ...places,
  },
})
const incident = (...findings: DiagnosisFinding[]): Incident => ({
  fromMs: findings[0]!.fromMs,
  toMs: findings.at(-1)!.toMs,
  alert: null,
  symptom: null,
  findings,
})

describe('the input of the diagnosis', () => {
  it('contains no fault, no stage of a fault and no message of the engine', () => {
    const secret = 'fault-nobody-knows'
    const run = records({
      events: [
        { atNs: atNs(1_000), kind: 'fault', id: secret, fault: secret, stage: 'acknowledged', targets: [secret] },
        { atNs: atNs(1_100), kind: 'node-exited', node: 'n2', pid: 1, code: null, signal: secret, expected: true },
        { atNs: atNs(1_200), kind: 'note', level: 'info', text: secret },
        { atNs: atNs(1_300), kind: 'instrument', what: secret },
        { atNs: atNs(1_400), kind: 'last-words', node: 'n2', text: 'its own words' },
      ],
    })
    const { plan } = parsePlan(
      `faultline: 1\ntitle: ${secret}\nseed: 1\ntimeline:\n  - { id: ${secret}, at: 1s, for: 2s, fault: crash, target: n2 }\n`,
      noDescriptions,
    )
    const told = JSON.stringify(operatorView(timedRun(run, plan!), plan!, goodOf(plan!)))
    expect(told).not.toContain(secret)
    expect(told).toContain('its own words')
    const alert = {
      slo: 'availability',
      rule: '14.4x over 5s',
      severity: 'page' as const,
      fired_ms: 1_700,
      resolved_ms: null,
    }
    expect(operatorView(timedRun(run, plan!), plan!, goodOf(plan!), [alert]).alerts).toEqual([
      { atMs: 1_700, text: 'availability: the error budget was used 14.4 times too fast over 5 s' },
    ])
  })
})

describe('the truth', () => {
  const truth = truthOf(model.report.faults, model.faults, ['n1', 'n2', 'n3', 'n4', 'n5'], 60_000)
  it('contains the faults with an observed effect, and the nodes and links they affected', () => {
    expect(truth).toMatchObject([
      { id: 'crash-1', cause: 'crash', nodes: ['n2'], links: [], fromMs: 17_020, toMs: 22_160, isFelt: true },
      { id: 'slow-1', cause: 'latency', nodes: [], links: ['n1->n4'], isFelt: false },
    ])
  })
  it('is not named correctly if another cause comes first', () => {
    const incidents = [
      incident(finding('slow-disk', 17_000, { nodes: ['n2'] }), finding('crash', 18_000, { nodes: ['n2'] })),
      incident(finding('partition', 31_000, { links: ['n4->n5'] })),
    ]
    expect(compare(truth, incidents).map(({ said }) => said)).toEqual([
      { cause: 'slow-disk', isRight: false, rank: 2, afterMs: 3_980 },
      { cause: 'partition', isRight: false, rank: 1, afterMs: 3_990 },
    ])
    expect(compare(truth, [incident(finding('crash', 17_000, { nodes: ['n3'] }))]).map(({ said }) => said)).toEqual([
      null,
      null,
    ])
  })
  it('is named correctly in the first place, which the findings about other faults don’t take', () => {
    const crash = finding('crash', 17_000, { nodes: ['n2'] })
    const latency = finding('latency', truth[1]!.fromMs, { links: ['n1->n4'] })
    const run = { incidents: [incident(crash, finding('overload', 18_000, {}), latency)], truth: [] }
    const rows = compare(truth, run.incidents)
    expect(rows.map(({ said }) => said)).toEqual([
      { cause: 'crash', isRight: true, rank: 1, afterMs: 2_980 },
      { cause: 'latency', isRight: true, rank: 1, afterMs: 3_000 },
    ])
    expect(score([{ ...run, truth: rows }]).medianMs).toBe(2_990)
  })
  it('is not named correctly behind false alarms from before any fault', () => {
    const alarms = [9, 10, 11, 12, 13, 14].map((s) => finding('flapping', s * 1_000, { links: ['n4->n5'] }))
    const [row] = compare(truth, [incident(...alarms, finding('crash', 17_000, { nodes: ['n2'] }))])
    expect(row!.said).toMatchObject({ cause: 'flapping', isRight: false, rank: 7 })
  })
  it('is scored by the first cause, the first three, and by nodes and links', () => {
    const incidents = [
      incident(finding('slow-disk', 17_000, { nodes: ['n3'] }), finding('crash', 18_000, { nodes: ['n2'] })),
      incident(finding('pause', 50_000, { nodes: ['n5'] })),
    ]
    const run = { incidents, truth: compare(truth, incidents) }
    expect(score([run])).toMatchObject({
      incidents: 2,
      first: 0,
      firstThree: 0.5,
      precision: 0.5,
      recall: 0.5,
      medianMs: null,
      falseAlarms: 1,
    })
    expect(score([run], ({ isFelt }) => isFelt)).toMatchObject({ incidents: 1, firstThree: 1 })
    const coped = { ...truth[0]!, cause: null, nodes: [], fault: 'spike', said: null }
    expect(
      score([{ incidents: [incident(finding('jitter', 18_000, { links: ['n1->n2'] }))], truth: [coped] }]),
    ).toMatchObject({ incidents: 0, falseAlarms: 1 })
    expect([...confusion([run])].map(([was, said]) => [was, ...said])).toEqual([
      ['crash', ['slow-disk', 1]],
      ['latency', ['', 1]],
    ])
  })
})
