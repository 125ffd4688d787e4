/** A leader that is cut off from its majority, in each mode. `node.test.ts` pauses one for longer than an election. */
import { describe, expect, it } from 'vitest'
import { prepareFault } from '@shared/plan/expand'
import type { Call } from '@shared/plan/schedule'
import type { UpLine } from '../../../src-main/run/up'
import { type Answer, emptySandbox, request } from './command-line'
import { until } from '../../until'
import { validPlan } from '../../unit/plan/valid-plan'

type NodeLine = UpLine['nodes'][number]

const sandbox = emptySandbox()

const status = async (node: NodeLine) => (await request('GET', `${node.http}/status`)).body

async function leaderAmong(nodes: NodeLine[], exceptTerm = 0): Promise<NodeLine> {
  let leader: NodeLine | undefined
  await until('one of them leads', async () => {
    const all = await Promise.all(nodes.map(async (node) => ({ node, body: await status(node) })))
    leader = all.find(({ body }) => body.role === 'leader' && Number(body.term) > exceptTerm)?.node
    return leader !== undefined
  })
  return leader!
}

/** Returns the calls to Toxiproxy that a plan's partition makes for this leader. */
function isolationCalls(mode: string, leader: string): { calls: Call[]; undo: Call[] } {
  const plan = validPlan(`
faultline: 1
title: isolation
cluster: { nodes: 5 }
timeline:
  - { id: cut, at: 0s, for: 5s, fault: partition, mode: ${mode}, target: leader }
`)
  const ids = plan.cluster.nodes.map((node) => node.id)
  return prepareFault(plan.timeline[0]!, plan, 1, { ids, leader, followers: ids.filter((id) => id !== leader) })
}

async function perform(toxiproxy: string, calls: Call[]): Promise<void> {
  for (const call of calls) {
    const body = call.body === null || call.body === undefined ? undefined : JSON.stringify(call.body)
    expect((await request(call.method, toxiproxy + call.path, body)).status).toBeLessThan(300)
  }
}

describe('the leader isolated from the majority', () => {
  it('acknowledges nothing, steps down, and has its uncommitted entries replaced after the heal, in each mode', async () => {
    const { line } = await sandbox.up('--nodes', '5')
    for (const mode of ['stall', 'drop', 'refuse']) await isolateLeader(line, mode)
  })
})

async function isolateLeader(line: UpLine, mode: string): Promise<void> {
  const old = await leaderAmong(line.nodes)
  const others = line.nodes.filter((node) => node !== old)
  expect((await request('PUT', `${old.client}/kv/${mode}-before`, 'the cut')).status).toBe(200)
  const oldTerm = Number((await status(old)).term)

  const { calls, undo } = isolationCalls(mode, old.id)
  await perform(line.toxiproxy!, calls)
  const lost = Promise.all(
    Array.from({ length: 5 }, (_, i) => request('PUT', `${old.http}/kv/${mode}-lost-${i}`, 'never committed')),
  )
  await until('the old leader steps down', async () => (await status(old)).role !== 'leader')
  for (const answer of await lost) expect([421, 503, 504]).toContain(answer.status)
  expect((await request('GET', `${old.http}/kv/${mode}-before`)).status).toBeGreaterThanOrEqual(421)

  const next = await leaderAmong(others, oldTerm)
  const write = await request('PUT', `${next.client}/kv/${mode}-after`, 'the majority goes on')
  expect(write.status).toBe(200)
  const tail = Number((await status(old)).last)
  expect(tail).toBeGreaterThan(Number((await status(old)).commit)) // it has entries that no other node has

  await perform(line.toxiproxy!, undo)
  await until('the old leader follows the new one', async () => {
    const [mine, its] = await Promise.all([status(old), status(next)])
    return (
      mine.role === 'follower' && mine.last === its.last && mine.applied === its.applied && its.applied === its.commit
    )
  })
  const local = (key: string): Promise<Answer> => request('GET', `${old.http}/kv/${key}?consistency=local`)
  expect((await local(`${mode}-after`)).body.value).toBe('the majority goes on')
  for (let i = 0; i < 5; i++) expect((await local(`${mode}-lost-${i}`)).body.value).toBeNull()
}
