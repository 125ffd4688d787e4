/**
 * Traces requests that carry a sampled `traceparent`: when they arrived, when they were answered, and how their log
 * entries progressed. It observes the calls between driver and core, which know nothing of it. It exists only if the
 * engine wants traces.
 */
import type { OperationKind } from '@shared/run/records/operation'
import { type LogMoment, type NodeRequest, sampledParent } from '@shared/run/records/trace'
import type { Entry, Message, Raft, Ready } from '../core/types'

/** Up to this much is lost when a node is killed. */
const REPORT_MS = 100
/** The most requests and the most moments of one report. Further ones are left out and counted. */
const REPORT_MAX = 20_000

type LogPosition = Pick<NodeRequest, 'index' | 'term'>
type EntryRange = Pick<LogMoment, 'first' | 'last' | 'term'>

export interface TraceReport {
  requests: NodeRequest[]
  moments: LogMoment[]
  leftOut: number
}

export class Traces {
  private report: TraceReport = nothing()
  /** log position of each unanswered write, by its command */
  private readonly writes = new Map<Uint8Array, LogPosition>()
  private writing: { seq: number; ranges: EntryRange[] }[] = []
  private diskMs = 0
  /** the last index that each follower has stored, in the term that this node last led */
  private stored = new Map<string, number>()
  private ledTerm = 0
  private readonly timer: NodeJS.Timeout

  constructor(
    private readonly nowNs: () => number,
    private readonly send: (report: TraceReport) => void,
  ) {
    this.timer = setInterval(() => this.flush(), REPORT_MS)
  }

  /**
   * Starts to trace a request if `header` asks for it.
   *
   * @param command the bytes that will be proposed; null for a read
   * @returns `settle`, wrapped to record the answer; `settle` itself if the request is not traced
   */
  follow<Answer extends { kind: string }>(
    header: string | undefined,
    op: OperationKind,
    settle: (answer: Answer) => void,
    command: Uint8Array | null,
  ): (answer: Answer) => void {
    const parent = sampledParent(header)
    if (parent === null) return settle
    const receivedNs = this.nowNs()
    const place: LogPosition = {}
    if (command !== null) this.writes.set(command, place)
    return (answer) => {
      const answeredNs = this.nowNs() // before the client can receive the answer
      settle(answer)
      if (command !== null) this.writes.delete(command)
      const reason = 'reason' in answer ? { reason: String(answer.reason) } : {}
      const request = { ...parent, op, receivedNs, answeredNs, answer: answer.kind, ...reason, ...place }
      if (this.report.requests.length < REPORT_MAX) this.report.requests.push(request)
      else this.report.leftOut++
    }
  }

  /** Observes the calls between driver and core. */
  watch(raft: Raft): void {
    const { propose, receive, takeReady, persisted } = raft
    const watched: Pick<Raft, 'propose' | 'receive' | 'takeReady' | 'persisted'> = {
      propose: (data, nowMs) => {
        const result = propose.call(raft, data, nowMs)
        if (result.ok) this.onProposed(data, result)
        return result
      },
      receive: (message, nowMs) => {
        this.onReceived(message)
        receive.call(raft, message, nowMs)
      },
      takeReady: () => {
        const ready = takeReady.call(raft)
        this.onReady(ready)
        return ready
      },
      persisted: (seq, nowMs) => {
        this.onDurable(seq)
        persisted.call(raft, seq, nowMs)
      },
    }
    Object.assign(raft, watched)
  }

  /** Takes the duration of the last disk write; `onDurable` follows directly. */
  synced(durationMs: number): void {
    this.diskMs = durationMs
  }

  stop(): void {
    clearInterval(this.timer)
    this.flush()
  }

  private onProposed(data: readonly Uint8Array[], { index, term }: { index: number; term: number }): void {
    this.record('proposed', { first: index, last: index + data.length - 1, term })
    for (const [place, command] of data.entries())
      Object.assign(this.writes.get(command) ?? {}, { index: index + place, term })
  }

  private onReceived(message: Message): void {
    if (message.type === 'append') for (const range of rangesOf(message.entries)) this.record('arrived', range)
    if (message.type !== 'appendReply' || !message.accepted || message.term !== this.ledTerm) return
    const { from, match, term } = message
    const known = this.stored.get(from) ?? 0
    if (match <= known) return
    this.stored.set(from, match)
    this.record('stored', { first: known + 1, last: match, term }, { peer: from })
  }

  private onReady({ sendNow, persist, apply }: Ready): void {
    for (const message of sendNow) {
      if (message.type !== 'append') continue
      if (message.term !== this.ledTerm) this.stored.clear()
      this.ledTerm = message.term
      for (const range of rangesOf(message.entries)) this.record('sent', range, { peer: message.to })
    }
    if (persist !== null) this.writing.push({ seq: persist.seq, ranges: rangesOf(persist.entries) })
    if (this.writes.size > 0) for (const range of rangesOf(apply)) this.record('committed', range) // otherwise no traced client waits for them
  }

  private onDurable(seq: number): void {
    const done = this.writing.filter((write) => write.seq <= seq)
    this.writing = this.writing.slice(done.length)
    for (const range of done.flatMap(({ ranges }) => ranges)) this.record('durable', range, { diskMs: this.diskMs })
  }

  private record(what: LogMoment['what'], range: EntryRange, more: Pick<LogMoment, 'peer' | 'diskMs'> = {}): void {
    if (this.report.moments.length < REPORT_MAX)
      this.report.moments.push({ what, atNs: this.nowNs(), ...range, ...more })
    else this.report.leftOut++
  }

  private flush(): void {
    const { requests, moments } = this.report
    if (requests.length + moments.length === 0) return
    this.send(this.report)
    this.report = nothing()
  }
}

const nothing = (): TraceReport => ({ requests: [], moments: [], leftOut: 0 })

/**
 * Splits entries into ranges of one term each, since an index alone does not identify an entry. Terms in a log never
 * decrease.
 */
function rangesOf(entries: readonly Entry[]): EntryRange[] {
  const ranges: EntryRange[] = []
  for (let from = 0; from < entries.length;) {
    const { index: first, term } = entries[from]!
    const isOne = entries.at(-1)!.term === term
    const next = isOne ? entries.length : entries.findIndex((entry, at) => at > from && entry.term !== term)
    ranges.push({ first, last: entries[next - 1]!.index, term })
    from = next
  }
  return ranges
}
