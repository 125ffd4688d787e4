import { describe, expect, it } from 'vitest'
import { type Span, spansOf } from '../../../src-main/run/telemetry/spans'
import { writeRecord } from './record'

/** Writes each span as `process name from–to µs`, indented under its parent. */
function drawn(spans: readonly Span[]): string[] {
  const below = (parent: string | null, depth: number): string[] =>
    spans
      .filter((span) => span.parent === parent)
      .flatMap((span) => [
        `${'  '.repeat(depth)}${span.process} ${span.name} ${span.startNs / 1e3}–${span.endNs / 1e3}`,
        ...below(span.id, depth + 1),
      ])
  return below(null, 0)
}

describe('the spans of a write', () => {
  it('lead from the client through leader and follower to the response', () => {
    expect(drawn(spansOf(writeRecord()))).toEqual([
      'client put 100–2000',
      '  n2 put 300–1800',
      '    n2 gather 300–400',
      '    n2 reach a quorum 400–1600',
      '      n2 write and sync the log 500–1100',
      '      n2 replicate to n1 410–1500',
      '        n1 append 600–1300',
      '          n1 write and sync the log 800–1300',
      '    n2 apply 1600–1800',
    ])
  })

  it('include only stages with a known end; others are events', () => {
    const [, request] = spansOf(writeRecord())
    expect(request!.events).toEqual([{ atNs: 420e3, name: 'sent to n3, which did not confirm it' }])
  })

  it('name the number of entries in the batch', () => {
    const disks = spansOf(writeRecord()).filter(({ name }) => name === 'write and sync the log')
    expect(disks.map(({ attributes }) => attributes['faultline.batch.entries'])).toEqual([3, 3])
  })

  it('ignore an entry of another term at the same index', () => {
    const record = writeRecord()
    record.moments = record.moments.map((moment) => (moment.node === 'n1' ? { ...moment, term: 4 } : moment))
    expect(spansOf(record).filter(({ process }) => process === 'n1')).toEqual([])
  })

  it('include only the nodes for a request of another client', () => {
    const spans = spansOf(writeRecord({ client: null }))
    expect(spans[0]).toMatchObject({ process: 'n2', kind: 'server', parent: '8448eb211c80319c' })
  })

  it('name the error, at the client and at the node', () => {
    const record = writeRecord()
    record.client = { ...record.client!, outcome: 'unknown', error: '504' }
    record.requests = [
      { ...record.requests[0]!, answer: 'unknown', reason: 'not known to be committed within 2000 ms' },
    ]
    expect(spansOf(record).flatMap(({ error }) => error ?? [])).toEqual([
      'unknown: 504',
      'not known to be committed within 2000 ms',
    ])
  })
})
