// The members of an etcd cluster, as one of them reports them: here a small real server in its place.
import { afterEach, expect, it } from 'vitest'
import type { RunEvent } from '@shared/run/records/event'
import { applyNodeEvent, MemberWatch } from '../../../src-main/cluster/members'
import { freshNode } from '../../../src-main/cluster/node-process'
import type { ClusterContext } from '../../../src-main/cluster/system'
import { EtcdMembership } from '../../../src-main/systems/etcd/membership'
import { reply, serve } from '../../integration/workload/servers'

const closing: (() => unknown)[] = []
afterEach(async () => {
  for (const close of closing.splice(0)) await close()
})

it('a learner that was promoted has its vote at once, on every node', async () => {
  const ids = ['n1', 'n2', 'n3', 'n4']
  let learner: string | null = 'n4'
  const server = await serve((_, response) =>
    reply(response, 200, {
      members: ids.map((id, i) => ({
        ID: `${i + 1}`,
        peerURLs: [`http://127.0.0.1:${i + 1}`],
        isLearner: id === learner,
      })),
    }),
  )
  const nodes = ids.map((id, i) => ({
    ...freshNode(id, { http: server.port, peer: i + 1, client: 0 }, id !== 'n4'),
    state: 'running' as const,
    term: 3,
  }))
  Object.assign(nodes[0]!, { role: 'leader' })
  const cluster = {
    nodes,
    members: new MemberWatch(['n1', 'n2', 'n3']),
    clock: { nowNs: () => 5 },
    settings: { direct: true, nodes: ids.map((id) => ({ id, learner: false, spare: id === 'n4' })) },
    mesh: { nodes: ids.map((id, i) => ({ id, peer: i + 1 })) },
  }
  const events: RunEvent[] = []
  const membership = new EtcdMembership(cluster as unknown as ClusterContext, (event) => {
    events.push(
      ...applyNodeEvent(
        nodes.find(({ id }) => id === event.node)!,
        event,
        cluster,
      ),
    )
  })
  closing.push(
    () => membership.close(),
    () => server.close(),
  )

  await membership.operate(nodes[0]!, { verb: 'transfer', to: 'n2' }) // reads the members, as every request of an operator does
  expect(nodes.map(({ hasVote }) => hasVote)).toEqual([true, true, true, false])
  learner = null
  await membership.operate(nodes[0]!, { verb: 'members', promote: 'n4' })
  expect(nodes.map(({ hasVote, role }) => [hasVote, role])).toEqual([
    [true, 'leader'],
    [true, 'follower'],
    [true, 'follower'],
    [true, 'follower'],
  ])
  expect(events).toContainEqual(expect.objectContaining({ kind: 'role', node: 'n4', role: 'follower' }))
})
