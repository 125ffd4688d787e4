/**
 * Faults of single messages between peers: lost, duplicated or reordered.
 *
 * TCP prevents all three between the two ends of a connection. So the sending node makes them itself, before a frame
 * reaches its connection. These are the only network faults without a proxy.
 */
import { message } from '../../languages/message'
import type { Failpoint } from './failpoint'
import { drawIndex, seededRandom } from '../../stats/random'
import { percentage } from '../../yaml/field'
import { parsePercentage } from '../../yaml/units'
import { faultsWith, type FaultCalls, type FaultContext } from './fault'
import { setFailpoint } from './node-calls'
import { exceptCut } from './proxy-calls'

const [SHARE_MIN, SHARE_MAX] = [0.001, 0.9]

const define = faultsWith({
  family: 'network',
  needs: ['failpoints'],
  targets: 'nodes or links',
  touches: () => 'links',
})

export const messageFaults = {
  loss: define({
    help: message.faultHelp.loss.help,
    everyday: message.faultHelp.loss.everyday,
    caution: message.faultHelp.loss.caution,
    alsoCalled: ['lose', 'packet-loss', 'packetloss', 'message-loss', 'lossy', 'network-corruption', 'network-corrupt'],
    parameters: {
      share: exceptCut(
        percentage({ help: message.faultHelp.loss.share, min: SHARE_MIN, max: SHARE_MAX }),
        parsePercentage,
        1,
        'drop',
      ),
    },
    calls: (context) => frameFailpoints(context, { loss: context.values.share }),
  }),

  duplicate: define({
    help: message.faultHelp.duplicate.help,
    everyday: message.faultHelp.duplicate.everyday,
    caution: message.faultHelp.inSender,
    alsoCalled: ['duplication', 'dup', 'duplicates', 'repeat-messages'],
    parameters: {
      share: percentage({ help: message.faultHelp.duplicate.share, min: SHARE_MIN, max: SHARE_MAX }),
    },
    calls: (context) => frameFailpoints(context, { duplicate: context.values.share }),
  }),

  reorder: define({
    help: message.faultHelp.reorder.help,
    everyday: message.faultHelp.reorder.everyday,
    caution: message.faultHelp.reorder.caution,
    alsoCalled: ['reordering', 'out-of-order', 'disorder', 'shuffle', 'network-reorder'],
    parameters: {
      share: percentage({ help: message.faultHelp.reorder.share, min: SHARE_MIN, max: SHARE_MAX }),
    },
    calls: (context) => frameFailpoints(context, { reorder: context.values.share }),
  }),
}

/** Sets one failpoint in each sending node, for all the peers that it is to act on. */
function frameFailpoints(
  { id, drawn, seed }: FaultContext<unknown>,
  shares: { loss?: number; duplicate?: number; reorder?: number },
): FaultCalls {
  const frameSeed = drawIndex(seededRandom(seed, `frames/${id}`), 2 ** 32)
  const senders = [...new Set(drawn.links.map(({ from }) => from))]
  const failpointOf = (sender: string): Failpoint => {
    const to = drawn.links.filter((link) => link.from === sender).map((link) => link.to)
    return { kind: 'frames', to, loss: 0, duplicate: 0, reorder: 0, ...shares, seed: frameSeed }
  }
  return {
    calls: senders.map((sender) => setFailpoint(id, sender, failpointOf(sender))),
    undo: senders.toReversed().map((sender) => setFailpoint(id, sender, null)),
  }
}
