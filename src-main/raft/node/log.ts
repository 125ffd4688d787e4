/**
 * The node's log for people: JSON lines with `ts`, `level`, `msg` (the kind of message) and `node`. Lines are collected
 * in a bounded queue and written in batches, so that neither a slow file nor a burst of messages delays a request.
 */
import { write, writeSync } from 'node:fs'

export type Level = 'info' | 'warning' | 'error'

const QUEUE_LINES_MAX = 1_000
const FLUSH_MS = 100

export interface LogOptions {
  node: string
  /** ns since the run's origin */
  nowNs: () => number
  /** wall time, ms since 1970 */
  wallMs: () => number
  write: (text: string, done: () => void) => void
  /** synchronous, for the end of the process */
  writeNow: (text: string) => void
}

export class NodeLog {
  private readonly limit = new RateLimit()
  private queue: string[] = []
  private dropped = 0
  private isWriting = false
  private timer: NodeJS.Timeout | null = null

  constructor(private readonly options: LogOptions) {}

  /** @param kind one of a few fixed words. @param fields further details */
  line(level: Level, kind: string, fields: Record<string, unknown> = {}): void {
    const suppressed = this.limit.admit(kind, this.options.nowNs() / 1e6)
    if (suppressed === null) return this.schedule()
    this.push(level, kind, suppressed > 0 ? { ...fields, suppressed } : fields)
    this.schedule()
  }

  /** Writes all waiting lines synchronously. */
  flushNow(): void {
    if (this.timer !== null) clearTimeout(this.timer)
    this.timer = null
    const text = this.take()
    if (text !== '') this.options.writeNow(text)
  }

  private push(level: Level, kind: string, fields: Record<string, unknown>): void {
    if (this.queue.length >= QUEUE_LINES_MAX) {
      this.dropped++
      return
    }
    const { node, nowNs, wallMs } = this.options
    this.queue.push(
      JSON.stringify({ ts: new Date(wallMs()).toISOString(), at_ns: nowNs(), level, msg: kind, node, ...fields }),
    )
  }

  private schedule(): void {
    if (this.timer !== null || this.isWriting) return
    this.timer = setTimeout(() => this.flush(), FLUSH_MS)
    this.timer.unref()
  }

  private flush(): void {
    this.timer = null
    const text = this.take()
    if (text === '') return
    this.isWriting = true
    this.options.write(text, () => {
      this.isWriting = false
      if (this.queue.length > 0) this.schedule()
    })
  }

  private take(): string {
    const { dropped } = this
    this.dropped = 0
    const lines = this.queue
    this.queue = []
    for (const { kind, suppressed } of this.limit.takeSuppressed())
      this.push('warning', 'suppressed', { of: kind, suppressed })
    if (dropped > 0) this.push('warning', 'dropped', { lines: dropped })
    lines.push(...this.queue)
    this.queue = []
    return lines.length === 0 ? '' : `${lines.join('\n')}\n`
  }
}

/**
 * Limits the lines of each kind: a burst first, then a steady rate. It counts the suppressed lines, and the next line
 * reports them.
 */
const BURST = 20
const LINES_PER_S = 10
/** Kinds are fixed words, so this bound only guards against a mistake in the code. */
const KINDS_MAX = 256

interface TokenBucket {
  tokens: number
  atMs: number
  suppressed: number
}

export class RateLimit {
  private readonly buckets = new Map<string, TokenBucket>()

  /**
   * @returns the number of lines of this kind suppressed since the last one; null if this one must be suppressed, too
   */
  admit(kind: string, nowMs: number): number | null {
    const bucket = this.bucketOf(kind, nowMs)
    if (bucket === null) return null
    bucket.tokens = Math.min(BURST, bucket.tokens + ((nowMs - bucket.atMs) / 1_000) * LINES_PER_S)
    bucket.atMs = nowMs
    if (bucket.tokens < 1) {
      bucket.suppressed++
      return null
    }
    bucket.tokens--
    const { suppressed } = bucket
    bucket.suppressed = 0
    return suppressed
  }

  /** @returns the suppressed lines that were not reported yet, and marks them as reported */
  takeSuppressed(): { kind: string; suppressed: number }[] {
    const found: { kind: string; suppressed: number }[] = []
    for (const [kind, bucket] of this.buckets) {
      if (bucket.suppressed > 0) found.push({ kind, suppressed: bucket.suppressed })
      bucket.suppressed = 0
    }
    return found
  }

  private bucketOf(kind: string, nowMs: number): TokenBucket | null {
    const known = this.buckets.get(kind)
    if (known !== undefined) return known
    if (this.buckets.size >= KINDS_MAX) return null
    const bucket = { tokens: BURST, atMs: nowMs, suppressed: 0 }
    this.buckets.set(kind, bucket)
    return bucket
  }
}

const STANDARD_OUTPUT = 1

/**
 * Writes to standard output, which the engine redirects to a file. Errors are ignored: a log that can't be written must
 * not end the node.
 */
export function writeOut(text: string, done: () => void): void {
  write(STANDARD_OUTPUT, text, () => done())
}

export function writeOutNow(text: string): void {
  try {
    writeSync(STANDARD_OUTPUT, text)
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== 'EPIPE') process.stderr.write(`log: ${String(error)}\n`)
  }
}
