/**
 * Observers of message faults. Frames are numbered, so the receiving node counts those that are missing, repeated or
 * late.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { messageFaults } from '@shared/plan/faults/message'
import type { LinkSample } from '@shared/run/records/event'
import { Z95 } from '@shared/stats/quantiles'
import {
  compared,
  type FaultObserver,
  observableLinks,
  type FaultObservation,
  type ObserversOf,
  reportsBetween,
} from './fault'

const { network: say, quantities } = message.effects

/** Distinct frames that were sent, as far as the receiver can tell. */
const known = ({ received, duplicates, gaps }: LinkSample): number => received - duplicates + gaps

export const messageObservers: ObserversOf<typeof messageFaults> = {
  loss: frameObserver(quantities.framesLost, (link) => ({ affected: link.gaps, total: known(link) }), 0),
  duplicate: frameObserver(
    quantities.framesDuplicated,
    (link) => ({ affected: link.duplicates, total: link.received - link.duplicates }),
    0,
  ),
  // On an idle link, additional pings overtake the messages. They lower the share, and the fault is not weaker.
  reorder: frameObserver(quantities.framesReordered, (link) => ({
    affected: link.overtaken,
    total: link.received - link.duplicates,
  })),
}

interface FrameCount {
  affected: number
  total: number
}

/** A frame that was held back can arrive up to this long after the fault has ended. */
const LATE_NS = 100e6

function frameObserver(
  what: Message,
  count: (link: LinkSample) => FrameCount,
  without?: number,
): FaultObserver<{ share: number }> {
  return {
    withinMs: ({ share }) => 5_000 + 1_000 / share, // a rare event takes time to happen
    isThere(observation) {
      const { affected, total } = countSince(observation, observation.acknowledgedNs, count)
      return affected > 0 ? say.framesAffected(what, affected, total) : null
    },
    isGone(observation) {
      const { affected, total } = countSince(observation, observation.acknowledgedNs + LATE_NS, count)
      return total > 0 && affected === 0 ? say.framesUnaffected(what, total) : null
    },
    size(observation) {
      const { affected, total } = countSince(observation, observation.acknowledgedNs, count)
      if (total === 0) return null
      const { share } = observation.values // the measured share of a few messages would give an interval that is too narrow
      const spread = 100 * Z95 * Math.sqrt((share * (1 - share)) / total)
      return compared(
        { what, asked: share * 100, seen: (affected / total) * 100, spread, n: total, unit: '%' },
        without,
      )
    },
  }
}

/**
 * Adds up all links, from the first report after `fromNs` to the last. Leaves out receivers that were restarted in
 * between.
 */
function countSince(
  observation: FaultObservation<unknown>,
  fromNs: number,
  count: (link: LinkSample) => FrameCount,
): FrameCount {
  const sum = { affected: 0, total: 0 }
  for (const { from, to } of observableLinks(observation)) {
    const samples = reportsBetween(observation.cluster, to, fromNs)
    const [first, last] = [samples[0], samples.at(-1)]
    const [before, after] = [first, last].map((sample) => sample?.links.find(({ peer }) => peer === from))
    if (!before || !after || first!.boot !== last!.boot) continue
    sum.affected += count(after).affected - count(before).affected
    sum.total += count(after).total - count(before).total
  }
  return sum
}
