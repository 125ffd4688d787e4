import { afterEach, describe, expect, it } from 'vitest'
import type { WriteAnswer } from '../../../../src-main/raft/node/answers'
import { type TraceReport, Traces } from '../../../../src-main/raft/node/traces'
import { createRaft } from '../../../../src-main/raft/core/raft'
import type { Message, Raft } from '../../../../src-main/raft/core/types'

const HEADER = '00-0af7651916cd43dd8448eb211c80319c-b7ad6b7169203331-01'
const bytes = (text: string): Uint8Array => Buffer.from(text)

let traces: Traces | null = null
afterEach(() => traces?.stop())

/** The leader of two voters on the real core. The test controls the disk and the other voter. */
function leader(): { raft: Raft; report: () => TraceReport; step: (reply?: boolean) => void } {
  const raft = createRaft(
    {
      id: 'a',
      voters: ['a', 'b'],
      heartbeatMs: 50,
      electionTimeoutMs: [150, 300],
      preVote: false,
      checkQuorum: false,
      random: () => 0,
      maxEntriesPerMessage: 100,
      maxBytesPerMessage: 1e6,
      maxInflight: 10,
    },
    { hardState: { term: 0, vote: null }, entries: [] },
    0,
  )
  const whole: TraceReport = { requests: [], moments: [], leftOut: 0 }
  let nowNs = 0
  traces = new Traces(
    () => ++nowNs,
    ({ requests, moments }) => {
      whole.requests.push(...requests)
      whole.moments.push(...moments)
    },
  )
  traces.watch(raft)
  const answer = (message: Message): void => {
    const from = { from: 'b', to: 'a', term: message.term }
    if (message.type === 'vote') raft.receive({ ...from, type: 'voteReply', pre: false, granted: true }, 400)
    if (message.type !== 'append') return
    raft.receive(
      {
        ...from,
        type: 'appendReply',
        round: message.round,
        accepted: true,
        match: message.prevIndex + message.entries.length,
        conflictIndex: 0,
        conflictTerm: 0,
      },
      400,
    )
  }
  const step = (isAnswered = true): void => {
    while (raft.hasReady()) {
      const { sendNow, sendAfterPersist, persist, apply } = raft.takeReady()
      traces!.synced(1.5)
      if (persist) raft.persisted(persist.seq, 400)
      if (apply.length > 0) raft.applied(apply.at(-1)!.index)
      if (isAnswered) for (const message of [...sendNow, ...sendAfterPersist]) answer(message)
    }
  }
  raft.tick(400)
  step()
  expect(raft.status().role).toBe('leader')
  const report = (): TraceReport => {
    traces!.stop()
    return whole
  }
  return { raft, report, step }
}

describe('a request with a sampled traceparent', () => {
  it('is recorded from its arrival to its answer, with each stage of its log entry in order', () => {
    const { raft, report, step } = leader()
    const command = bytes('two')
    const settle = traces!.follow<WriteAnswer>(HEADER, 'put', () => undefined, command)
    raft.propose([bytes('one'), command], 400)
    step()
    settle({ kind: 'done', index: 3, term: 1, prior: null, swapped: null })
    const {
      requests: [request],
      moments,
    } = report()
    expect(request).toMatchObject({
      trace: '0af7651916cd43dd8448eb211c80319c',
      parent: 'b7ad6b7169203331',
      op: 'put',
      answer: 'done',
      index: 3,
      term: 1,
    })
    const own = moments.filter(({ first, last }) => first <= 3 && last >= 3)
    expect(own.map(({ what }) => what)).toEqual(['proposed', 'sent', 'durable', 'stored', 'committed'])
    expect(own.find(({ what }) => what === 'durable')).toMatchObject({ first: 2, last: 3, diskMs: 1.5 })
    expect(request!.receivedNs).toBeLessThan(own[0]!.atNs)
    expect(request!.answeredNs).toBeGreaterThan(own.at(-1)!.atNs)
  })

  it('is recorded with its log entry even if its outcome is unknown', () => {
    const { raft, report, step } = leader()
    const command = bytes('lost')
    const settle = traces!.follow<WriteAnswer>(HEADER, 'put', () => undefined, command)
    raft.propose([command], 400)
    step(false)
    settle({ kind: 'unknown', reason: 'not known to be committed within 2000 ms' })
    const { requests, moments } = report()
    expect(requests).toMatchObject([
      { answer: 'unknown', reason: 'not known to be committed within 2000 ms', index: 2, term: 1 },
    ])
    expect(moments.filter(({ first }) => first === 2).map(({ what }) => what)).toEqual(['proposed', 'sent', 'durable'])
  })

  it('is the only kind that is wrapped: other answers go directly to the client', () => {
    leader()
    const settle = (): void => undefined
    expect(traces!.follow(undefined, 'put', settle, bytes('x'))).toBe(settle)
  })
})
