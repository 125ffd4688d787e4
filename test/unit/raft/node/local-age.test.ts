/** The age of local reads. The simulator checks it in every seed, too (`src-main/raft/sim/invariants.ts`). */
import { expect, it } from 'vitest'
import { SimulatedNodes } from '../../../../src-main/raft/sim/nodes'

it('is a few milliseconds in a healthy cluster', async () => {
  const nodes = new SimulatedNodes()
  nodes.start()
  await nodes.put(await nodes.leader(), 'k', 'v')
  await nodes.pass(500)
  for (const id of nodes.ids) {
    const { stalenessMs } = nodes.parts(id).driver.readLocal('k') as { stalenessMs: number }
    expect(stalenessMs).toBeLessThan(200)
  }
})

it('is not understated while a follower hears only a leader that was replaced', async () => {
  const nodes = new SimulatedNodes({
    ids: ['n1', 'n2', 'n3', 'n4', 'n5'],
    raft: { requestTimeoutMs: 100, checkQuorum: false },
  })
  nodes.start()
  const former = await nodes.leader()
  const [follower, ...others] = nodes.ids.filter((id) => id !== former)
  await nodes.put(former, 'k', 'old')
  await nodes.settled()
  for (const other of others) {
    for (const id of [former, follower!]) {
      nodes.link(id, other).cut()
      nodes.link(other, id).cut()
    }
  }
  await nodes.until('the others have a leader', () => others.some((id) => nodes.status(id).role === 'leader'))
  const leader = others.find((id) => nodes.status(id).role === 'leader')!
  await nodes.until('it serves writes', () => nodes.status(leader).commit === nodes.status(leader).last)
  expect(await nodes.put(leader, 'k', 'new')).toMatchObject({ kind: 'done' })
  const replacedMs = nodes.nowMs
  await nodes.pass(500)
  expect(nodes.parts(follower!).driver.readLocal('k')).toMatchObject({ kind: 'read', value: Buffer.from('old') })
  const { stalenessMs } = nodes.parts(follower!).driver.readLocal('k') as { stalenessMs: number }
  expect(stalenessMs).toBeGreaterThanOrEqual(nodes.nowMs - replacedMs)
})
