/** A follower confirms a restored snapshot only once. If that reply is lost, its rejections must show the same. */
import { expect, it } from 'vitest'
import { Progress } from '../../../../src-main/raft/core/progress'
import { ofType, Solo } from './solo'

it('a follower that looks for entries after the snapshot has the snapshot, and gets entries again', () => {
  const follower = new Progress('n3', 90, { maxInflight: 4 })
  follower.becomeSnapshot(92)
  expect(follower.onRejected(99, 80, 95), 'its log still ends before the snapshot').toBe(false)
  expect(follower.mode).toBe('snapshot')
  expect(follower.onRejected(99, 93, 90), 'its log ends where the snapshot does').toBe(true)
  expect(follower.mode).toBe('probe')
  expect(follower.next).toBe(93)
})

it('a follower that is ahead of the snapshot never points back into it, because its committed entries are equal everywhere', () => {
  const n1 = new Solo({ log: [1, 1, 1, 1, 1] })
  n1.append({ from: 'n2', term: 1, prevIndex: 3, prevTerm: 1, commit: 3 })
  n1.settle()
  // n3 leads now. It overwrote entries 4 and 5 and has compacted its log behind them.
  n1.append({ from: 'n3', term: 3, prevIndex: 5, prevTerm: 2, commit: 6 })
  const [refusal] = ofType(n1.settle().sent, 'appendReply')
  expect(refusal).toMatchObject({ accepted: false, match: 5, conflictTerm: 1, conflictIndex: 4 })

  const follower = new Progress('n1', 6, { maxInflight: 4, maxInflightBytes: 1024 * 1024 })
  follower.becomeSnapshot(3) // the leader knows that already, and gets no other sign of it
  expect(follower.onRejected(refusal!.match, refusal!.conflictIndex, 6)).toBe(true)
  expect(follower.mode, 'it needs a newer one').toBe('probe')
})
