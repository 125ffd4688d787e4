/**
 * The links of a simulated cluster: their delays, and frames that the senders lose, repeat or reorder by their own
 * failpoint.
 */
import type { Failpoint } from '@shared/plan/faults/failpoint'
import type { NodeId } from '../core/types'
import type { SimulatedLink } from './connections'
import type { SimulatedNodes } from './nodes'
import type { LinkConditions } from './plan'

const FRAMES = 'frames'

export class SimulatedLinks {
  private conditions: LinkConditions

  constructor(
    private readonly nodes: SimulatedNodes,
    readonly usual: LinkConditions,
    private readonly distancesMs: readonly number[],
    private readonly seed: number,
  ) {
    this.conditions = usual
  }

  /** Changes delays and losses of all links. Cuts and bandwidths stay. */
  set(conditions: LinkConditions): void {
    this.conditions = conditions
    const { nodes, distancesMs } = this
    const [min, max] = conditions.delayMs
    for (const [a, from] of nodes.ids.entries()) {
      for (const [b, to] of nodes.ids.entries()) {
        const link = nodes.link(from, to)
        link.delayMs = min + distancesMs[a]! + distancesMs[b]!
        link.jitterMs = max - min
      }
      if (nodes.isRunning(from)) nodes.failpoints(from).set(FRAMES, this.failpointsOf(from)[FRAMES] ?? null)
    }
  }

  /** Ends all faults. Delays become short enough for an election that needs every vote. */
  heal(): void {
    for (const from of this.nodes.ids) for (const to of this.nodes.ids) this.nodes.link(from, to).reset()
    const [min, max] = this.usual.delayMs
    this.set({ delayMs: [min / 4, max / 4], loss: 0, replays: 0, late: 0 })
  }

  /** Returns the failpoints with which a node starts now. */
  failpointsOf(from: NodeId): Record<string, Failpoint> {
    const { loss, replays, late } = this.conditions
    if (loss + replays + late === 0) return {}
    const to = this.nodes.ids.filter((id) => id !== from)
    return { [FRAMES]: { kind: 'frames', to, loss, duplicate: replays, reorder: late, seed: this.seed } }
  }

  /** Ends a cut. What waited for it arrives late, or is lost with the connections. */
  reconnect(from: NodeId, to: NodeId, isLost: boolean): void {
    const link: SimulatedLink = this.nodes.link(from, to)
    if (isLost) this.nodes.network.reset(from, to)
    link.heal()
  }
}
