/**
 * Turns one request into spans. Each span needs two measured times; a stage without a known end becomes an event of the
 * enclosing span. Disks and links handle entries in batches. Their spans cover the batch with this request's entry, and
 * name the size of the batch.
 */
import { createHash } from 'node:crypto'
import { clientSpanOf, type LogMoment, type NodeRequest, type TraceRecord } from '@shared/run/records/trace'

export type Attributes = Record<string, string | number | boolean>

export interface Span {
  /** client, n1, … */
  process: string
  /** 16 hex digits */
  id: string
  parent: string | null
  name: string
  kind: 'client' | 'server' | 'internal'
  /** ns since the run's origin */
  startNs: number
  endNs: number
  attributes: Attributes
  events: { atNs: number; name: string }[]
  /** why it failed; null = it did not */
  error: string | null
}

export const CLIENT = 'client'

type Moment = TraceRecord['moments'][number]
/** The required properties of a span; the others have defaults. */
type SpanInput = Pick<Span, 'process' | 'name' | 'startNs' | 'endNs'> & Partial<Span>

/** answers that are not failures of the node */
const SUCCESS: ReadonlySet<string> = new Set(['done', 'read', 'not-leader'])

export function spansOf(record: TraceRecord): Span[] {
  return [...clientSpans(record), ...record.requests.flatMap((request) => requestSpans(record, request))]
}

/** Returns the id of the request's span on the node that answered it. */
export function requestSpanId(trace: string, { node, receivedNs }: NodeRequest & { node: string }): string {
  return idOf(trace, node, 'request', receivedNs)
}

function clientSpans({ trace, kept, client }: TraceRecord): Span[] {
  if (!client) return []
  const { op, key, outcome, attempts, error, intendedNs, startNs, settledNs } = client
  return [
    {
      process: CLIENT,
      id: clientSpanOf(trace),
      parent: null,
      name: op,
      kind: 'client',
      startNs: intendedNs,
      endNs: settledNs,
      attributes: {
        ...(key !== undefined && { 'faultline.key': key }),
        'faultline.outcome': outcome,
        'faultline.attempts': attempts,
        'faultline.kept': kept,
      },
      events: [{ atNs: startNs, name: 'sent' }],
      error: outcome === 'ok' ? null : `${outcome}: ${error ?? 'no answer'}`,
    },
  ]
}

function requestSpans({ trace, moments }: TraceRecord, request: TraceRecord['requests'][number]): Span[] {
  const { node, parent, op, receivedNs, answeredNs, answer, reason, index, term } = request
  const make = (span: SpanInput): Span => ({
    id: idOf(trace, span.process, span.name, span.startNs),
    parent: null,
    kind: 'internal',
    attributes: {},
    events: [],
    error: null,
    ...span,
  })
  const entry: Attributes = index === undefined || term === undefined ? {} : { 'raft.index': index, 'raft.term': term }
  const whole = make({
    process: node,
    id: requestSpanId(trace, request),
    parent,
    name: op,
    kind: 'server',
    startNs: receivedNs,
    endNs: answeredNs,
    attributes: { 'faultline.answer': answer, ...entry },
    error: SUCCESS.has(answer) ? null : (reason ?? answer),
  })
  if (index === undefined) return [whole]

  const own = moments.filter((moment) => moment.term === term && moment.first <= index && index <= moment.last)
  const at = (what: LogMoment['what'], of = node, peer?: string): Moment | undefined =>
    own.find((moment) => moment.what === what && moment.node === of && moment.peer === peer)
  const [proposed, committed] = [at('proposed'), at('committed')]
  const spans = [whole]
  if (!proposed) return spans
  const add = (span: SpanInput): Span => {
    spans.push(make(span))
    return spans.at(-1)!
  }
  add({
    process: node,
    parent: whole.id,
    name: 'gather',
    startNs: receivedNs,
    endNs: proposed.atNs,
    attributes: batchOf(proposed),
  })
  const around = committed
    ? add({ process: node, parent: whole.id, name: 'reach a quorum', startNs: proposed.atNs, endNs: committed.atNs })
    : whole
  const disk = (durable: Moment | undefined, above: Span): void => {
    if (!durable) return
    const startNs = durable.atNs - (durable.diskMs ?? 0) * 1e6
    add({
      process: durable.node,
      parent: above.id,
      name: 'write and sync the log',
      startNs,
      endNs: durable.atNs,
      attributes: batchOf(durable),
    })
  }
  disk(at('durable'), around)
  for (const sent of own.filter((moment) => moment.what === 'sent' && moment.node === node)) {
    const peer = sent.peer!
    const stored = at('stored', node, peer)
    if (!stored) whole.events.push({ atNs: sent.atNs, name: `sent to ${peer}, which did not confirm it` })
    const link = stored
      ? add({
          process: node,
          parent: around.id,
          name: `replicate to ${peer}`,
          kind: 'client',
          startNs: sent.atNs,
          endNs: stored.atNs,
          attributes: batchOf(sent),
        })
      : around
    const [arrived, durable] = [at('arrived', peer), at('durable', peer)]
    if (!arrived || !durable) continue
    disk(
      durable,
      add({
        process: peer,
        parent: link.id,
        name: 'append',
        kind: 'server',
        startNs: arrived.atNs,
        endNs: durable.atNs,
        attributes: batchOf(arrived),
      }),
    )
  }
  // The node responds when the entry is applied. An unknown outcome was sent earlier, so the end is not known then.
  if (committed && answer !== 'unknown')
    add({
      process: node,
      parent: whole.id,
      name: 'apply',
      startNs: committed.atNs,
      endNs: answeredNs,
      attributes: batchOf(committed),
    })
  return spans
}

const batchOf = ({ first, last }: LogMoment): Attributes => ({ 'faultline.batch.entries': last - first + 1 })

/** Derives the id from the span's content, so that the same records always give the same file. */
function idOf(trace: string, process: string, name: string, startNs: number): string {
  return createHash('sha256').update(`${trace}/${process}/${name}/${startNs}`).digest('hex').slice(0, 16)
}
