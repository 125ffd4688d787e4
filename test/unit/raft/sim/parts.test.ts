/** The parts of the simulator on which its results rely. */
import fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { seededRandom } from '../../../../src-shared/stats/random'
import { SimulatedLink } from '../../../../src-main/raft/sim/connections'
import { EventQueue } from '../../../../src-main/raft/sim/event-queue'
import { judgeHistory } from '../../../../src-main/raft/sim/judge-history'
import { SimulatedNodes } from '../../../../src-main/raft/sim/nodes'
import { planOf } from '../../../../src-main/raft/sim/plan'
import { shrink } from '../../../../src-main/raft/sim/shrink'
import { runSimulation, type SimulationResult } from '../../../../src-main/raft/sim/simulation'
import { addResult, addTally, emptyTally } from '../../../../src-main/raft/sim/tally'

describe('the event queue', () => {
  it('runs events in order of time, and those with equal times in the order in which they were added', () => {
    fc.assert(
      fc.property(fc.array(fc.integer({ min: 0, max: 20 }), { maxLength: 200 }), (times) => {
        const queue = new EventQueue()
        const ran: [number, number][] = []
        times.forEach((atMs, order) => queue.at(atMs, () => ran.push([atMs, order])))
        queue.runUntil(20)
        expect(ran).toEqual([...ran].sort(([a, i], [b, j]) => a - b || i - j))
        expect(ran).toHaveLength(times.length)
      }),
    )
  })
})

describe('the event queue, after a point in time', () => {
  it('does not return to it', () => {
    const queue = new EventQueue()
    queue.runUntil(20)
    queue.runUntil(10)
    expect(queue.nowMs).toBe(20)
  })
})

describe('a link', () => {
  const arrivals = (run: (link: SimulatedLink, send: () => void, queue: EventQueue) => void): number[] => {
    const queue = new EventQueue()
    const link = new SimulatedLink(queue, () => 0)
    const arrivedMs: number[] = []
    run(
      link,
      () =>
        link.send(
          1000,
          () => undefined,
          () => arrivedMs.push(Math.round(queue.nowMs)),
        ),
      queue,
    )
    queue.runUntil(100_000)
    return arrivedMs
  }

  it('that is narrow carries one write after another, and what waits leaves at once when it is wide again', () => {
    const narrow = (link: SimulatedLink, send: () => void, queue: EventQueue): void => {
      link.bytesPerMs = 1
      for (let i = 0; i < 4; i++) send()
      queue.at(2500, () => (link.bytesPerMs = Infinity))
    }
    expect(arrivals(narrow)).toEqual([1000, 2000, 2500, 2500])
  })

  it('that is cut twice holds everything until both cuts end', () => {
    const cut = (link: SimulatedLink, send: () => void, queue: EventQueue): void => {
      link.cut()
      link.cut()
      send()
      for (const atMs of [100, 300]) queue.at(atMs, () => link.heal())
    }
    expect(arrivals(cut)).toEqual([300])
  })
})

it('a disk keeps what was synced through a power failure at any byte of the next write, and the node finds the same as its observer', async () => {
  const random = seededRandom(1, 'tears')
  const nodes = new SimulatedNodes({ ids: ['n1'], config: () => ({ test: { segmentBytes: 600 } }) })
  nodes.start()
  for (let life = 0; life < 60; life++) {
    await nodes.leader()
    expect(await nodes.put('n1', 'k', `value ${life}`)).toMatchObject({ kind: 'done' })
    nodes.parts('n1').driver.write(Buffer.from('half written'), () => undefined)
    await nodes.run(nodes.nowMs + 0.1)
    const { last } = nodes.stored('n1')
    nodes.crash('n1', random)
    expect(nodes.stored('n1').last).toBeGreaterThanOrEqual(last)
    nodes.start()
    await nodes.until('it serves', () => nodes.isServing('n1'))
    const { first } = nodes.status('n1')
    expect([
      first + nodes.parts('n1').startState.durable.entries.length - 1,
      nodes.parts('n1').startState.durable.hardState,
    ]).toEqual([nodes.stored('n1').last, nodes.stored('n1').hardState])
  }
  expect(nodes.failures).toEqual([])
})

describe('a tally', () => {
  it('does not depend on how the seeds were distributed', async () => {
    const results = await Promise.all(
      [1, 2, 3].map((seed) => runSimulation(planOf(seed, { faults: 'none', nodes: 3 }), judgeHistory)),
    )
    const [together, first, rest] = [emptyTally(), emptyTally(), emptyTally()]
    for (const result of results) addResult(together, result)
    addResult(first, results[0]!)
    addResult(rest, results[2]!)
    addResult(rest, results[1]!)
    addTally(rest, first)
    expect(rest).toEqual(together)
  })
})

describe('the shortest replay', () => {
  const plan = planOf(7, { faults: 'all', nodes: null })
  const failure = { kind: 'safety' as const, invariant: 'x', detail: '', step: 1, atMs: 60_000 }

  it('keeps exactly the faults that the failure needs', async () => {
    const needed = [plan.faultSchedule[1]!.id, plan.faultSchedule.at(-2)!.id]
    const shrunk = await shrink(plan, failure, async ({ faultSchedule }) => {
      const isFailing = needed.every((id) => faultSchedule.some((fault) => fault.id === id))
      return { failure: isFailing ? failure : null } as SimulationResult
    })
    expect(shrunk.plan.faultSchedule.map(({ id }) => id)).toEqual(needed)
  })

  it('does not accept a failure of another invariant', async () => {
    const shrunk = await shrink(
      plan,
      failure,
      async () => ({ failure: { ...failure, invariant: 'y' } }) as SimulationResult,
    )
    expect(shrunk.plan.faultSchedule).toEqual(plan.faultSchedule)
  })
})
