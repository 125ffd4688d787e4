/**
 * How long a full snapshot holds up a node's event loop: `node test/bench/snapshot-stall.mjs [KEYS]`, with Node 24.
 * Fills a state machine and applies writes in every turn of the loop: without a snapshot, while one is saved, and while
 * one is read. Prints the time of the capture itself and the longest turns, as medians. It asserts nothing.
 */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setImmediate as nextTurn } from 'node:timers/promises'
import { buildEntries } from '../integration/built.ts'

const KEYS = Number(process.argv[2] ?? 500_000)
const WRITES_PER_TURN = 50
const ROUNDS = 5

const built = await buildEntries({
  machine: 'src-main/raft/node/state/machine.ts',
  command: 'src-main/raft/node/state/command.ts',
  store: 'src-main/raft/node/snapshots/store.ts',
})
const dir = await mkdtemp(join(tmpdir(), 'faultline-stall-'))
try {
  const load = (name) => import(join(built.dir, `${name}.js`))
  const [{ StateMachine }, { encodeCommand }, { SnapshotStore }] = await Promise.all(
    ['machine', 'command', 'store'].map(load),
  )
  const machine = new StateMachine()
  const put = (number) => {
    const data = encodeCommand({
      op: 'put',
      key: `key ${number}`,
      value: Buffer.alloc(64, 'x'),
      expect: null,
      session: null,
    })
    machine.apply({ index: machine.applied + 1, term: 1, type: 'command', data })
  }
  for (let i = 0; i < KEYS; i++) put(i)

  /** @returns the longest turn in ms until `work` is done */
  const longestTurn = async (work) => {
    const working = { isDone: false }
    const done = work().finally(() => (working.isDone = true))
    let longestMs = 0
    for (let beforeMs = performance.now(); !working.isDone;) {
      for (let i = 0; i < WRITES_PER_TURN; i++) put(Math.floor(Math.random() * KEYS))
      await nextTurn()
      const nowMs = performance.now()
      longestMs = Math.max(longestMs, nowMs - beforeMs)
      beforeMs = nowMs
    }
    await done
    return longestMs
  }

  const rounds = []
  for (let round = 0; round < ROUNDS; round++) {
    const { store } = await SnapshotStore.open(dir)
    const idleMs = await longestTurn(() => new Promise((resolve) => setTimeout(resolve, 500)))
    let captureMs = 0
    const savingMs = await longestTurn(() => {
      const startedMs = performance.now()
      const capture = machine.capture('full')
      captureMs = performance.now() - startedMs
      return store.save(capture, {
        index: capture.index,
        term: 1,
        membership: { voters: ['n1'], outgoing: [], learners: [] },
      })
    })
    const readingMs = await longestTurn(() => SnapshotStore.open(dir))
    rounds.push({
      capture_ms: captureMs,
      longest_turn_saving_ms: savingMs,
      longest_turn_reading_ms: readingMs,
      longest_turn_idle_ms: idleMs,
    })
  }
  const median = (name) => {
    const sorted = rounds.map((round) => round[name]).toSorted((a, b) => a - b)
    return Number(sorted[ROUNDS >> 1].toFixed(1))
  }
  const medians = Object.fromEntries(Object.keys(rounds[0]).map((name) => [name, median(name)]))
  process.stdout.write(`${JSON.stringify({ keys: KEYS, ...medians })}\n`)
} finally {
  built.remove()
  await rm(dir, { recursive: true, force: true })
}
