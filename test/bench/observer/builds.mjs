/**
 * Labs that look away. `blind` never looks: its nodes report nothing, its probes don't ask, its engine does not look at
 * itself. `blinking` looks and looks away by turns of `TURN_MS`, every process of it at the same moments of the one
 * monotonic clock, so that what looking costs can be told from everything else that changes.
 */
import { buildEntries, RUN_ENTRIES } from '../../integration/built.ts'
import { mutate } from '../../sim-mutants/build-mutant.ts'

export const TURN_MS = 6_000

/** Everything that looks, as the sources say it, and how it ends. */
export const LOOKING = [
  {
    file: 'raft/node/sampler.ts',
    find: 'this.transport.onPingTick = beat',
    off: 'this.transport.onPingTick = () => undefined',
  },
  {
    file: 'cluster/cluster.ts',
    find: `this.prober.start(CONTROL_PROBES, controlProbes(this.nodes, this.system.clients.healthRequest), (reading) =>
      this.listener.probe?.(controlReading(reading, (id) => this.node(id).pid)),
    )`,
    off: 'this.prober.release(CONTROL_PROBES)',
  },
  { file: 'run/process-monitor.ts', find: 'this.loopLag.start()', off: 'this.loopLag.stop()' },
  {
    file: 'run/process-monitor.ts',
    find: 'this.timer = setInterval(() => this.sample(), EVERY_MS)',
    off: 'clearInterval(this.timer)',
  },
]

/**
 * An expression that turns something on and off, as long as the process lives; `void`, since it may follow a line that
 * has no end.
 */
const byTurns = (on, off) => `void ((on, off) => {
  const turn = () => {
    const nowMs = Number(process.hrtime.bigint()) / 1e6
    if (Math.floor(nowMs / ${TURN_MS}) % 2 === 0) on()
    else off()
    setTimeout(turn, ${TURN_MS} - (nowMs % ${TURN_MS}) + 1).unref()
  }
  turn()
})(() => ${on}, () => ${off})`

export async function buildLabs() {
  const blind = LOOKING.map(({ file, find }) => ({ file, find, replace: '' }))
  const blinking = LOOKING.map(({ file, find, off }) => ({ file, find, replace: byTurns(find, off) }))
  return {
    seeing: (await buildEntries(RUN_ENTRIES)).dir,
    blind: (await buildEntries(RUN_ENTRIES, [mutate({ id: 'blind', edits: blind })])).dir,
    blinking: (await buildEntries(RUN_ENTRIES, [mutate({ id: 'blinking', edits: blinking })])).dir,
  }
}
