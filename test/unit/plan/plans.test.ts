/** The plans that come with the product are valid. */
import { readdirSync, readFileSync } from 'node:fs'
import { REGISTER } from '@shared/workload/workload'
import { describe, expect, it } from 'vitest'
import { expand } from '@shared/plan/expand'
import { faultOf } from '@shared/plan/faults'
import { parsePlan } from '@shared/plan/parse'
import { planDurationMs } from '@shared/plan/time/phases'
import { noDescriptions } from '@shared/descriptions/in-plan'

const folder = new URL('../../../resources/plans/', import.meta.url)
const read = (name: string): string => readFileSync(new URL(name, folder), 'utf8')
const names = readdirSync(folder).filter((name) => name.endsWith('.yaml'))

describe('the included plans', () => {
  it('are complete', () => {
    expect(names.toSorted()).toEqual([
      'adaptive-timers.yaml',
      'etcd-leader-crash.yaml',
      'gate.yaml',
      'leader-crash.yaml',
      'leader-isolated-drop.yaml',
      'leader-isolated-refuse.yaml',
      'leader-isolated-stall.yaml',
      'leader-pause.yaml',
      'quick.yaml',
      'scale-with-the-load.yaml',
      'slow-leader-links.yaml',
      'steady.yaml',
      'tour.yaml',
    ])
  })

  it.each(names)('%s has no problems, and each of its faults is undone, except changes by an operator', (name) => {
    const { plan, problems } = parsePlan(read(name), noDescriptions)
    expect(problems).toEqual([])
    const schedule = expand(plan!, plan!.seed)
    expect(schedule.schedule.length > 0).toBe(name !== 'steady.yaml')
    for (const fault of schedule.schedule) {
      expect(fault.calls.length).toBeGreaterThan(0)
      expect(fault.undo).toHaveLength(
        faultOf(fault.fault).family === 'operator' && fault.fault !== 'scale' ? 0 : fault.calls.length,
      )
    }
  })

  it('leader-crash lasts 60 s and quick less than 20 s', () => {
    expect(planDurationMs(parsePlan(read('leader-crash.yaml'), noDescriptions).plan!)).toBe(60_000)
    expect(planDurationMs(parsePlan(read('quick.yaml'), noDescriptions).plan!)).toBe(19_000)
  })

  it('leader-crash is read with all defaults', () => {
    expect(parsePlan(read('leader-crash.yaml'), noDescriptions).plan).toEqual({
      faultline: 1,
      title: 'Leader crash under load',
      workload: REGISTER,
      hypothesis: 'Writes come back within 2 s of a leader crash, and nothing acknowledged is lost.',
      seed: 42,
      cluster: {
        system: 'faultline',
        described: null,
        services: [
          {
            name: '',
            nodes: ['n1', 'n2', 'n3', 'n4', 'n5'],
            speaks: 'tcp',
            calls: [],
            control: 'signals',
            hasPeers: true,
            isLed: true,
          },
        ],
        etcd: { flags: [] },
        nodes: ['n1', 'n2', 'n3', 'n4', 'n5'].map((id) => ({
          id,
          priority: 100,
          learner: false,
          zone: null,
          spare: false,
          support: false,
        })),
        raft: {
          heartbeatMs: 50,
          electionTimeoutMs: [150, 300],
          preVote: true,
          checkQuorum: true,
          reads: 'linearizable',
          requestTimeoutMs: 2000,
          timers: { kind: 'fixed' },
          snapshot: { entries: 10_000, ageMs: null, keptEntries: 5000, chainMax: 8 },
        },
        network: { latencyMs: 0, jitterMs: 0 },
      },
      zones: [],
      blastRadius: { nodes: 2, allowQuorumLoss: false },
      loads: [
        {
          name: 'client',
          ratePerS: 200,
          arrivals: 'poisson',
          mix: { put: 50, get: 50, delete: 0, cas: 0, append: 0 },
          keys: 100,
          valueSizeBytes: 128,
          client: { connectTimeoutMs: 1000, readTimeoutMs: 3000, pool: null },
          keyPrefix: '',
        },
      ],
      phases: { warmupMs: 5000, baselineMs: 10_000, faultsMs: 30_000, recoveryMs: 15_000 },
      timeline: [
        {
          id: 'crash-1',
          entry: 'crash-1',
          phase: 'faults',
          atMs: 2000,
          forMs: 5000,
          when: null,
          repeat: null,
          fault: 'crash',
          values: { restart: null, disk: 'kept', process: null },
          target: { text: 'leader', kind: 'leader' },
        },
      ],
      monkey: null,
      slos: [
        { name: 'availability', objective: 0.99, good: { outcome: 'ok', withinMs: 500, check: 'value' }, alerts: null },
      ],
      alerts: null,
      expect: [
        {
          metric: 'availability',
          slo: null,
          fault: null,
          during: null,
          phase: null,
          op: null,
          group: null,
          link: null,
          is: '>= 95%',
          relation: '>=',
          value: 0.95,
        },
        {
          metric: 'recovery',
          slo: null,
          fault: 'crash-1',
          during: null,
          phase: null,
          op: null,
          group: null,
          link: null,
          is: '<= 2s',
          relation: '<=',
          value: 2000,
        },
        {
          metric: 'lost_writes',
          slo: null,
          fault: null,
          during: null,
          phase: null,
          op: null,
          group: null,
          link: null,
          is: '== 0',
          relation: '==',
          value: 0,
        },
        {
          metric: 'linearizable',
          slo: null,
          fault: null,
          during: null,
          phase: null,
          op: null,
          group: null,
          link: null,
          is: 'ok',
          relation: '==',
          value: 'ok',
        },
      ],
      guards: [
        {
          when: 'availability < 20% for 20s',
          metric: 'availability',
          relation: '<',
          value: 0.2,
          forMs: 20_000,
          then: 'stop',
        },
      ],
      observe: { everyMs: 200 },
      traces: null,
      drill: null,
    })
  })

  it('leader-crash has the default settings', () => {
    const sample = parsePlan(read('leader-crash.yaml'), noDescriptions).plan!
    const bare = parsePlan('faultline: 1\ntitle: Bare\n', noDescriptions).plan!
    const {
      title: _title,
      hypothesis: _hypothesis,
      timeline: _timeline,
      slos: _slos,
      expect: _expect,
      guards: _guards,
      ...settings
    } = sample
    expect(bare).toEqual({
      ...settings,
      title: 'Bare',
      hypothesis: null,
      timeline: [],
      monkey: null,
      slos: [],
      expect: [],
      guards: [],
    })
  })
})
