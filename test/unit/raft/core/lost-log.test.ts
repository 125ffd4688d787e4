/**
 * A node that returns under its old id without entries that it had confirmed, because its disk was emptied or replaced.
 */
import { describe, expect, it } from 'vitest'
import { LostLog } from '../../../../src-main/raft/core/invariant'
import { ofType, Solo } from './solo'

describe('a follower whose disk lost confirmed entries', () => {
  /** Returns n1, which leads n2, n3 and the learner n4; n2 and n4 have confirmed entry 1. */
  function confirmed(): Solo {
    const n1 = new Solo({ raft: { learners: ['n4'] } })
    n1.win()
    for (const from of ['n2', 'n4']) n1.appendReply({ from, match: 1 })
    n1.settle()
    return n1
  }
  const empty = { accepted: false, match: 1, conflictIndex: 1, conflictTerm: 0 }

  it('is told so if it is a voter; a reply to a round before the confirmation is only late', () => {
    const n1 = confirmed()
    n1.appendReply({ ...empty, round: 1 })
    expect(n1.settle().sent).toEqual([])
    n1.pass(50)
    n1.settle()
    n1.appendReply({ ...empty, round: 2 })
    expect(n1.settle().sent).toEqual([{ type: 'logLost', from: 'n1', to: 'n2', term: 1, match: 1 }])
  })

  it('gets all entries again if it is a learner', () => {
    const n1 = confirmed()
    n1.pass(50)
    n1.settle()
    n1.appendReply({ ...empty, from: 'n4', round: 2 })
    expect(ofType(n1.settle().sent, 'append')).toMatchObject([{ to: 'n4', prevIndex: 0, entries: [{ index: 1 }] }])
  })

  it('stops unless its log has been filled again', () => {
    const logLost = { type: 'logLost', from: 'n2', to: 'n1', term: 1, match: 3 } as const
    expect(() => new Solo({ log: [1] }).receive(logLost)).toThrow(LostLog)
    new Solo({ log: [1, 1, 1] }).receive(logLost)
  })
})
