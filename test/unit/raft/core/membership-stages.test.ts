/** Names of the steps of a membership change, as events report them. */
import { describe, expect, it } from 'vitest'
import { stageOf } from '../../../../src-main/raft/core/membership/membership'
import type { Membership } from '../../../../src-main/raft/core/types'

const three = ['n1', 'n2', 'n3']
const four = [...three, 'n4']
const plain: Membership = { voters: three, outgoing: [], learners: [] }
const learning: Membership = { ...plain, learners: ['n4'] }
const joining: Membership = { ...learning, joining: 'n4' }
const joint: Membership = { voters: four, outgoing: three, learners: [] }
const grown: Membership = { voters: four, outgoing: [], learners: [] }

describe('the stage of a membership change', () => {
  it('is "learner" when a node starts to catch up, whether it is new or already a learner', () => {
    expect(stageOf(plain, joining)).toBe('learner')
    expect(stageOf(plain, learning)).toBe('learner')
    expect(stageOf(learning, joining)).toBe('learner')
  })

  it('is "joint" and then "final" when the node becomes a voter', () => {
    expect(stageOf(joining, joint)).toBe('joint')
    expect(stageOf(joint, grown)).toBe('final')
  })

  it('is "undone" when the change is reverted', () => {
    expect(stageOf(joining, plain)).toBe('undone')
    expect(stageOf(joint, plain)).toBe('undone')
    expect(stageOf(joining, learning)).toBe('undone') // it was a learner before
  })

  it('is "final" when members are only removed', () => {
    expect(stageOf(learning, plain)).toBe('final')
    expect(stageOf({ voters: three, outgoing: four, learners: [] }, plain)).toBe('final')
  })

  it('is "final" when a snapshot skips the steps in between', () => {
    expect(stageOf(joining, grown)).toBe('final')
    expect(stageOf(joint, { ...plain, voters: [...four, 'n5'] })).toBe('final')
  })
})
