import { describe, expect, it } from 'vitest'
import { expand, substitute } from '@shared/plan/expand'
import type { Plan } from '@shared/plan/plan'
import type { ScheduledFault } from '@shared/plan/schedule'
import { baseToxics } from '@shared/plan/topology/base-network'
import { validPlan } from './valid-plan'

const planOf = (text: string): Plan =>
  validPlan(`faultline: 1\ntitle: T\nexpect: [{ metric: lost_writes, is: "== 0" }]\n${text}`)
const only = (entry: string, rest = 'cluster: { nodes: 3 }\n'): ScheduledFault =>
  expand(planOf(`${rest}timeline:\n  - { id: f-1, at: 2s, for: 5s, ${entry} }`), 42).schedule[0]!

describe('the schedule', () => {
  it('counts from the start of the load; a fault without a duration lasts until its phase ends, and one with `until: end` until the run ends; `for: good` is its earlier name', () => {
    const plan = planOf(`timeline:
  - { id: late, at: 20s, fault: latency, latency: 5ms, target: n1 }
  - { id: early, phase: baseline, at: 1s, for: 1s, fault: pause, target: n2 }
  - { id: lasting, at: 2s, until: end, fault: crash, target: n4 }
  - { id: as-before, at: 3s, for: good, fault: latency, latency: 5ms, target: n5 }
  - { id: middle, at: 0s, for: 500ms, fault: crash, target: leader }`)
    const { seed, duration_ms, schedule } = expand(plan, 9)
    expect({ seed, duration_ms }).toEqual({ seed: 9, duration_ms: 60_000 })
    expect(schedule.map(({ id, at_ms, until_ms }) => [id, at_ms, until_ms])).toEqual([
      ['early', 6000, 7000],
      ['middle', 15_000, 15_500],
      ['lasting', 17_000, 60_000],
      ['as-before', 18_000, 60_000],
      ['late', 35_000, 45_000],
    ])
  })

  it('depends only on the seed', () => {
    const plan = planOf('timeline:\n  - { id: a, at: 1s, for: 1s, fault: crash, target: any }')
    expect(expand(plan, 1)).toEqual(expand(plan, 1))
    expect(new Set(Array.from({ length: 40 }, (_, seed) => expand(plan, seed).schedule[0]!.target)).size).toBe(5)
  })

  it('describes the cleanup', () => {
    const { cleanup } = expand(planOf(''), 1)
    expect(cleanup.join('\n')).toContain('25: 20 peer links, 5 client paths')
  })
})

describe('the calls of', () => {
  it('crash: kill the process, and start it again', () => {
    expect(only('fault: crash, target: leader')).toEqual({
      id: 'f-1',
      fault: 'crash',
      at_ms: 17_000,
      until_ms: 22_000,
      target: 'leader',
      calls: [{ method: 'SIGNAL', path: 'leader', body: 'SIGKILL' }],
      undo: [{ method: 'START', path: 'leader', body: null }],
    })
  })

  it('pause: stop the process, and continue it', () => {
    expect(only('fault: pause, target: n3')).toMatchObject({
      target: 'n3',
      calls: [{ method: 'SIGNAL', path: 'n3', body: 'SIGSTOP' }],
      undo: [{ method: 'SIGNAL', path: 'n3', body: 'SIGCONT' }],
    })
  })

  it('latency: add an upstream toxic to each directed link, and remove them in reverse order', () => {
    const toxic = {
      name: 'f-1',
      type: 'latency',
      stream: 'upstream',
      toxicity: 1,
      attributes: { latency: 40, jitter: 10 },
    }
    expect(only('fault: latency, latency: 40ms, jitter: 10ms, target: "leader->*"')).toMatchObject({
      target: 'leader->*',
      calls: [
        { method: 'POST', path: '/proxies/leader-follower#1/toxics', body: toxic },
        { method: 'POST', path: '/proxies/leader-follower#2/toxics', body: toxic },
      ],
      undo: [
        { method: 'DELETE', path: '/proxies/leader-follower#2/toxics/f-1', body: null },
        { method: 'DELETE', path: '/proxies/leader-follower#1/toxics/f-1', body: null },
      ],
    })
  })

  it.each([
    ['stall', 'bandwidth', { rate: 0 }],
    ['drop', 'timeout', { timeout: 0 }],
  ])('partition %s: add the toxic %s', (mode, type, attributes) => {
    expect(only(`fault: partition, mode: ${mode}, target: n1->n2`)).toMatchObject({
      target: 'n1->n2',
      calls: [
        {
          method: 'POST',
          path: '/proxies/n1-n2/toxics',
          body: { name: 'f-1', type, stream: 'upstream', toxicity: 1, attributes },
        },
      ],
      undo: [{ method: 'DELETE', path: '/proxies/n1-n2/toxics/f-1', body: null }],
    })
  })

  it('partition refuse: disable the proxy, and enable it again', () => {
    expect(only('fault: partition, mode: refuse, target: n1<->n2')).toMatchObject({
      calls: [
        { method: 'PATCH', path: '/proxies/n1-n2', body: { enabled: false } },
        { method: 'PATCH', path: '/proxies/n2-n1', body: { enabled: false } },
      ],
      undo: [
        { method: 'PATCH', path: '/proxies/n2-n1', body: { enabled: true } },
        { method: 'PATCH', path: '/proxies/n1-n2', body: { enabled: true } },
      ],
    })
  })

  it('a fault on a client path: affect both proxy streams of the group', () => {
    const fault = only('fault: partition, mode: drop, path: client, target: leader', 'load: { name: web }\n')
    expect(
      fault.calls.map((call) => [
        call.path,
        (call.body as { name: string; stream: string }).name,
        (call.body as { stream: string }).stream,
      ]),
    ).toEqual([
      ['/proxies/web-leader/toxics', 'f-1-up', 'upstream'],
      ['/proxies/web-leader/toxics', 'f-1-down', 'downstream'],
    ])
    expect(fault.undo.map((call) => call.path)).toEqual([
      '/proxies/web-leader/toxics/f-1-down',
      '/proxies/web-leader/toxics/f-1-up',
    ])
    expect(substitute(fault.undo, { leader: 'n4' })[0]!.path).toBe('/proxies/web-n4/toxics/f-1-down')
  })
})

describe('several client groups', () => {
  const groups = 'load: [{ name: web }, { name: batch, client: { pool: 4 }, keyPrefix: b }]\n'

  it('have their own settings and their own proxy for each node', () => {
    expect(planOf(groups.trim()).loads).toMatchObject([
      { name: 'web', client: { pool: null }, keyPrefix: '' },
      { name: 'batch', client: { pool: 4 }, keyPrefix: 'b' },
    ])
    const fault = only('fault: partition, mode: refuse, path: client, target: leader', groups)
    expect(fault.calls.map((call) => call.path)).toEqual(['/proxies/web-leader', '/proxies/batch-leader'])
    expect(fault.undo.map((call) => call.path)).toEqual(['/proxies/batch-leader', '/proxies/web-leader'])
  })
})

describe('filling in roles', () => {
  it("doesn't change the name of a toxic, even if the fault has the name of a role", () => {
    const call = { method: 'DELETE' as const, path: '/proxies/leader-follower#1/toxics/leader', body: null }
    expect(substitute([call], { leader: 'n2', 'follower#1': 'n1' })).toEqual([
      { ...call, path: '/proxies/n2-n1/toxics/leader' },
    ])
  })
})

describe('the permanent network delays', () => {
  it('are a toxic `base` on each directed peer link, or nothing without latency', () => {
    expect(baseToxics(planOf('cluster: { nodes: 3 }'))).toEqual([])
    const calls = baseToxics(planOf('cluster: { nodes: 3, network: { latency: 5ms, jitter: 1ms } }'))
    expect(calls.map((call) => call.path)).toEqual(
      ['n1-n2', 'n1-n3', 'n2-n1', 'n2-n3', 'n3-n1', 'n3-n2'].map((name) => `/proxies/${name}/toxics`),
    )
    expect(calls[0]!.body).toEqual({
      name: 'base',
      type: 'latency',
      stream: 'upstream',
      toxicity: 1,
      attributes: { latency: 5, jitter: 1 },
    })
  })

  it('have a toxic without delay on links with a later latency fault behind a bandwidth limit, which would add up otherwise', () => {
    const withFaults = (path: string): string[] => {
      const plan = planOf(`cluster: { nodes: 2 }
timeline:
  - { id: narrow, at: 1s, for: 9s, fault: bandwidth, rate: 10KB/s, path: ${path}, target: n1 }
  - { id: late, at: 3s, for: 5s, fault: latency, latency: 50ms, path: peer, target: n1 }
  - { id: late-client, at: 3s, for: 5s, fault: latency, latency: 50ms, path: client, target: n1 }`)
      return baseToxics(plan).map(
        ({ path: at, body }) =>
          `${at.split('/')[2]} ${(body as { name: string }).name} ${(body as { attributes: { latency: number } }).attributes.latency}`,
      )
    }
    expect(withFaults('peer')).toEqual(['n1-n2 base 0', 'n2-n1 base 0'])
    expect(withFaults('client')).toEqual([
      'client-n1 base.up 0',
      'client-n1 base.down 0',
      'client-n2 base.up 0',
      'client-n2 base.down 0',
    ])
  })
})
