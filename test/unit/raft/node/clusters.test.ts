/** Situations in which clusters got stuck, or elected one leader after another. Production nodes in virtual time. */
import { describe, expect, it } from 'vitest'
import { encodeCommand } from '../../../../src-main/raft/node/state/command'
import type { Entry, MembershipChange, Message } from '../../../../src-main/raft/core/types'
import { SimulatedNodes } from '../../../../src-main/raft/sim/nodes'

const SEEDS = [1, 2, 3]
const writes =
  (ms: number) =>
  (operation: string): number =>
    operation === 'write' ? ms : 0.1
const commandOf = (key: string, bytes: number): Uint8Array =>
  encodeCommand({ op: 'put', key, value: Buffer.alloc(bytes, 'x'), expect: null, session: null })
const elections = (nodes: SimulatedNodes, sinceMs: number): number =>
  nodes.events.filter((event) => event.kind === 'role' && event.role === 'leader' && event.atMs > sinceMs).length

describe('a cluster elects a leader although', () => {
  it.each([
    ['all disks need longer for a write than the longest election timeout', 3, 0, 400, true],
    ['only one disk is faster, whose node campaigns before the votes arrive', 3, 1, 400, true],
    ['a write takes ten election timeouts', 3, 0, 3_000, true],
    ['a majority needs one of the slow disks, without PreVote', 5, 2, 3_000, false],
  ])('%s', async (_why, count, fast, writeMs, isGuarded) => {
    for (const seed of SEEDS) {
      const ids = Array.from({ length: count }, (_, i) => `n${i + 1}`)
      const nodes = new SimulatedNodes({ seed, ids, raft: { preVote: isGuarded, checkQuorum: isGuarded } })
      for (const id of ids.slice(fast)) nodes.disk(id).delayMs = writes(writeMs)
      nodes.start(...ids.slice(0, -1))
      await nodes.leader(200 * writeMs)
    }
  })

  it('its nodes are on different continents, and timers adapt', async () => {
    const ids = ['n1', 'n2', 'n3', 'n4', 'n5']
    const nodes = new SimulatedNodes({ ids, raft: { timers: { kind: 'adaptive', floorMs: 150, ceilingMs: 4_000 } } })
    for (const from of ids) for (const to of ids) nodes.link(from, to).delayMs = 170
    nodes.start()
    await nodes.leader(30_000)
  })
})

it('a leader stays although all disks become slow, because an election would only interrupt the cluster', async () => {
  const nodes = new SimulatedNodes()
  nodes.start()
  const leader = await nodes.leader()
  for (const id of nodes.ids) nodes.disk(id).delayMs = writes(400)
  const sinceMs = nodes.nowMs
  for (let i = 0; i < 10; i++) expect(await nodes.put(leader, 'k', 'v')).toMatchObject({ kind: 'done' })
  expect(elections(nodes, sinceMs)).toBe(0)
})

it('a cluster soon replaces a leader whose disk hangs', async () => {
  const nodes = new SimulatedNodes()
  nodes.start()
  const first = await nodes.leader()
  nodes.disk(first).delayMs = writes(1e9)
  void nodes.put(first, 'k', 'hangs')
  await nodes.until(
    'another node leads',
    () => nodes.ids.some((id) => id !== first && nodes.status(id).role === 'leader'),
    1_500,
  )
  const next = nodes.ids.find((id) => id !== first && nodes.status(id).role === 'leader')!
  expect(await nodes.put(next, 'k', 'goes on')).toMatchObject({ kind: 'done' })
})

it.each([1, 8])('a disk that hangs is still noticed if the timers run at rate %i', async (factor) => {
  const nodes = new SimulatedNodes({ raft: { electionTimeoutMs: [1_000, 2_000] } })
  nodes.start()
  const leader = await nodes.leader()
  nodes.failpoints(leader).set('fast', { kind: 'timer-rate', factor })
  nodes.disk(leader).delayMs = (operation) => (operation === 'write' ? 30_000 : 0.1)
  void nodes.put(leader, 'k', 'v')
  await nodes.until(
    'the disk counts as stalled',
    () => nodes.events.some(({ kind, node }) => kind === 'diskStalled' && node === leader),
    5_000,
  )
})

it('a request right after a pause of the process does not make it blame the disk for that time', async () => {
  const nodes = new SimulatedNodes()
  nodes.start()
  const leader = await nodes.leader()
  await nodes.settled()
  const paused = nodes.ids.find((id) => id !== leader)!
  nodes.disk(paused).delayMs = writes(30)
  void nodes.put(leader, 'k', 'v')
  await nodes.run(nodes.nowMs + 15)
  expect(nodes.parts(paused).wal.pendingMs()).toBeGreaterThan(0)
  nodes.freeze(paused, 3_000)
  nodes.process(paused).serve('socket', () => nodes.parts(paused).driver.transfer(leader))
  await nodes.pass(4_000)
  expect(nodes.events.filter(({ kind }) => kind === 'diskStalled')).toEqual([])
})

it('a preferred node with a slow disk gets the leadership only when the disk is fast again', async () => {
  const peerPriorities = { n1: 100, n2: 50, n3: 50 }
  const nodes = new SimulatedNodes({
    config: (id) => ({ raft: { priority: peerPriorities[id as 'n1'], peerPriorities } as never }),
  })
  nodes.disk('n1').delayMs = writes(450)
  nodes.start()
  const write = async (untilMs: number): Promise<void> => {
    while (nodes.nowMs < untilMs) {
      await nodes.put(await nodes.leader(), 'k', 'v')
      await nodes.pass(1_200)
    }
  }
  await write(3_000)
  await write(30_000)
  expect(elections(nodes, 3_000)).toBeLessThanOrEqual(2)
  nodes.disk('n1').reset()
  while (nodes.status('n1').role !== 'leader') {
    expect(nodes.nowMs).toBeLessThan(90_000)
    await write(nodes.nowMs + 1)
  }
})

it('a node that was down for long returns without an election, although heartbeats to it became rare', async () => {
  const nodes = new SimulatedNodes({ raft: { timers: { kind: 'backoff', maxProbeMs: 2_000 } } })
  nodes.start()
  const leader = await nodes.leader()
  const down = nodes.ids.find((id) => id !== leader)!
  nodes.crash(down)
  await nodes.pass(10_000)
  nodes.start(down)
  await nodes.until('it follows', () => nodes.isServing(down) && nodes.status(down).leader === leader, 1_500)
  await nodes.pass(2_000)
  expect(elections(nodes, 5_000)).toBe(0)
})

it('a leader that hands over is replaced within a few round trips, by a node that stores quickly', async () => {
  const nodes = new SimulatedNodes()
  nodes.start()
  const leader = await nodes.leader()
  const [slow, quick] = nodes.ids.filter((id) => id !== leader) as [string, string]
  nodes.disk(slow).delayMs = () => 40
  await nodes.put(leader, 'k', 'v')
  await nodes.settled()
  expect(nodes.parts(slow).driver.handOver()).toBe(null)
  expect(nodes.parts(leader).driver.handOver()).toBe(quick)
  await nodes.until(`${quick} leads`, () => nodes.status(quick).role === 'leader', 100)
  expect(await nodes.put(quick, 'k', 'w')).toMatchObject({ kind: 'done' })
})

it('a leader without another voter that responds has nothing to hand over', async () => {
  const nodes = new SimulatedNodes()
  nodes.start()
  const leader = await nodes.leader()
  for (const id of nodes.ids) if (id !== leader) nodes.freeze(id, 10_000)
  await nodes.pass(200)
  expect(nodes.parts(leader).driver.handOver()).toBe(null)
})

it('a leader that becomes a learner hands over the leadership first', async () => {
  const nodes = new SimulatedNodes()
  nodes.start()
  const first = await nodes.leader()
  nodes.parts(first).driver.changeMembership({ add: first, asLearner: true }, false)
  await nodes.until(
    'another node leads',
    () => nodes.ids.some((id) => id !== first && nodes.status(id).role === 'leader'),
    1_000,
  )
  await nodes.until(
    'the former leader knows',
    () => nodes.status(first).membership.learners.includes(first) && nodes.status(first).role === 'follower',
  )
})

it.each<[string, Partial<MembershipChange>]>([
  ['learner', {}],
  ['voter', { atOnce: true }],
])(
  'a node whose addition as a %s was lost with its leader learns that it is no member, and disturbs nobody',
  async (_step, how) => {
    for (const seed of SEEDS) {
      const nodes = new SimulatedNodes({ seed, ids: ['n1', 'n2', 'n3', 'n4'], voters: ['n1', 'n2', 'n3'] })
      nodes.start()
      const first = await nodes.leader()
      const others = ['n1', 'n2', 'n3'].filter((id) => id !== first)
      for (const id of others) nodes.link(first, id).cut()
      nodes.parts(first).driver.changeMembership({ add: 'n4', ...how }, true)
      await nodes.until('n4 has the entry', () => nodes.status('n4').last > 1)
      nodes.crash(first)
      for (const id of others) {
        nodes.network.reset(first, id)
        nodes.link(first, id).heal()
      }
      // As a voter, n4 may also win with its longer log, and complete its addition.
      const isMember = (id: string): boolean =>
        [...nodes.status(id).membership.voters, ...nodes.status(id).membership.learners].includes('n4')
      await nodes.leader()
      await nodes.until('n4 agrees with the leader', () => others.every((id) => isMember(id) === isMember('n4')), 5_000)
      await nodes.pass(1_000)
      const sinceMs = nodes.nowMs
      await nodes.pass(5_000)
      expect(elections(nodes, sinceMs)).toBe(0)
    }
  },
)

it('a follower whose disk is slow promises nothing to an older leader once a newer one has replaced the entries', async () => {
  const nodes = new SimulatedNodes()
  nodes.start()
  const leader = await nodes.leader()
  await nodes.settled()
  const { id, term, last } = nodes.status(nodes.ids.find((other) => other !== leader)!)
  const accepted: number[] = []
  const { transport, driver } = nodes.parts(id)
  const { send } = transport
  transport.send = (message) => {
    if (message.type === 'appendReply' && message.accepted && message.match > last) accepted.push(message.term)
    send.call(transport, message)
  }
  nodes.disk(id).delayMs = writes(100)
  const entry = (index: number, of: number): Entry => ({ index, term: of, type: 'noop', data: new Uint8Array(0) })
  const append = (of: number, prevIndex: number, prevTerm: number, entries: Entry[]): Message => ({
    type: 'append',
    from: leader,
    to: id,
    term: of,
    round: 1,
    commit: 0,
    prevIndex,
    prevTerm,
    entries,
  })
  driver.receive(append(term, last, term, [entry(last + 1, term)]))
  await nodes.pass(10) // the disk works on this entry, and the next ones wait
  driver.receive(append(term, last + 1, term, [entry(last + 2, term), entry(last + 3, term)]))
  await nodes.pass(10)
  driver.receive(append(term + 1, last + 1, term, [entry(last + 2, term + 1)]))
  await nodes.until('the newer leader has an answer', () => accepted.includes(term + 1), 1_000)
  expect(accepted).not.toContain(term)
})

describe('a follower behind a narrow link', () => {
  const VALUE_BYTES = 2_000

  /** Writes half of what the link can carry until n3 has caught up. */
  async function catchUp(
    snapshotEvery: number | null,
    entries: number,
  ): Promise<{ nodes: SimulatedNodes; leader: string; sinceMs: number }> {
    const snapshot = { entries: snapshotEvery, keptEntries: 5 }
    const nodes = new SimulatedNodes({ raft: { snapshot, electionTimeoutMs: [600, 1_200], requestTimeoutMs: 10_000 } })
    nodes.start('n1', 'n2')
    const leader = await nodes.leader()
    let written = 0
    const write = (): void =>
      nodes.parts(leader).driver.write(commandOf(`k${written++ % 400}`, VALUE_BYTES), () => undefined)
    for (let i = 0; i < entries; i++) {
      write()
      if (i % 10 === 0) await nodes.pass(5)
    }
    nodes.link(leader, 'n3').bytesPerMs = 200
    nodes.start('n3')
    const sinceMs = nodes.nowMs
    const lag = (): number =>
      nodes.isServing('n3') ? nodes.status(leader).last - nodes.status('n3').applied : Infinity
    while (lag() > 10) {
      write()
      await nodes.pass(20)
      expect(nodes.nowMs - sinceMs, `${lag()} behind\n${nodes.notes.join('\n')}`).toBeLessThan(30_000)
    }
    expect(elections(nodes, sinceMs)).toBe(0)
    return { nodes, leader, sinceMs }
  }

  it('catches up with one snapshot', async () => {
    const { nodes } = await catchUp(50, 600)
    expect(nodes.snapshots.filter(({ node, what }) => node === 'n3' && what === 'installed').length).toBe(1)
  })

  it('catches up from the log, and gets nothing twice', async () => {
    const { nodes, sinceMs } = await catchUp(null, 1_000)
    expect(nodes.nowMs - sinceMs).toBeLessThan((1.2 * (nodes.status('n3').last * VALUE_BYTES)) / 200 + 1_000)
  })

  it('continues an interrupted transfer where it stopped, also after a kill, while the others serve', async () => {
    const nodes = new SimulatedNodes({
      raft: { snapshot: { entries: null, keptEntries: 5 }, requestTimeoutMs: 10_000 },
    })
    nodes.start('n1', 'n2')
    const leader = await nodes.leader()
    for (let i = 0; i < 250; i++) await nodes.put(leader, `k${i}`, 'x'.repeat(4_000))
    await nodes.snapshot(leader)
    nodes.link(leader, 'n3').bytesPerMs = 400 // 1 MB takes 2.5 s
    nodes.start('n3')
    const sinceMs = nodes.nowMs
    await nodes.pass(1_000)
    nodes.network.reset(leader, 'n3')
    await nodes.pass(800)
    nodes.kill('n3')
    nodes.start('n3')
    let acknowledged = 0
    while (!nodes.isServing('n3') || nodes.status('n3').applied < 250) {
      expect(await nodes.put(leader, 'k', 'meanwhile')).toMatchObject({ kind: 'done' })
      acknowledged++
      await nodes.pass(20)
      expect(nodes.nowMs - sinceMs, nodes.notes.join('\n')).toBeLessThan(3_700)
    }
    expect(acknowledged).toBeGreaterThan(20)
  })
})
