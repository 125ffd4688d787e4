/**
 * Notes when the lines of a process's log arrive. The processes write to plain files, which have no times, so the
 * janitor reads what is new at each turn and appends it to a second file, with the time of the monotonic clock.
 *
 * That file has a limit. Lines that repeat are thinned first, so that a rare error survives in a busy access log.
 */
import { appendFileSync, existsSync, readFileSync, renameSync, rmSync } from 'node:fs'
import { patternOf } from '@shared/run/records/logs'
import { NewLines, fileSize } from './new-lines'

/** for all processes of a run, in equal shares */
export const TIMED_BYTES_MAX = 16e6
/** Of a process that writes more in one turn, only the end is read. That limits the janitor's processor time. */
const TURN_BYTES_MAX = 128 * 2 ** 10
/** for each pattern */
const BURST_LINES = 300
const LINES_PER_S = { first: 200, last: 0.2 }
/** Further patterns count as one. */
const PATTERNS_MAX = 5_000

const timedFile = (log: string): string => `${log}.timed`

export interface TimedLine {
  /** on the monotonic clock of this computer */
  arrivedNs: bigint
  /** null = from here on, lines were left out */
  text: string | null
}

export function readTimedLines(log: string): TimedLine[] {
  if (!existsSync(timedFile(log))) return []
  const rows = readFileSync(timedFile(log), 'utf8').split('\n')
  return rows.flatMap((row) => {
    const [start, time] = /^(\d+)( |$)/.exec(row) ?? []
    return start ? [{ arrivedNs: BigInt(time!), text: start === time ? null : row.slice(start.length) }] : []
  })
}

/**
 * Moves the lines so far to another file, so that the next run begins with none and has the whole limit.
 *
 * @returns the name under which `readTimedLines` finds them
 */
export function setTimedLinesAside(log: string): string {
  const aside = `${log}.earlier`
  rmSync(timedFile(aside), { force: true })
  if (!existsSync(timedFile(log))) return aside
  renameSync(timedFile(log), timedFile(aside))
  appendFileSync(timedFile(log), '\n') // a janitor that replaces this one must not read the log from its start
  return aside
}

export class LogFollower {
  private readonly lines: NewLines
  private spentBytes: number
  private gap: 'none' | 'found' | 'noted' = 'none'
  private readonly allowances = new Map<string, { lines: number; atS: number }>()

  constructor(
    private readonly log: string,
    private readonly bytesMax: number,
  ) {
    this.spentBytes = fileSize(timedFile(log))
    // If a janitor before this one has ended, nobody knows when the lines since then arrived.
    if (this.spentBytes > 0) this.gap = 'found'
    this.lines = new NewLines(log, this.spentBytes > 0 ? fileSize(log) : 0, () => this.leaveOut())
  }

  /** Notes the lines that have arrived since the last call. @param isLast a line without its end counts too */
  look(clock: () => bigint, isLast = false): void {
    const lines = this.lines.read(TURN_BYTES_MAX, isLast)
    const nowNs = clock()
    if (lines.length > 0 && fileSize(timedFile(this.log)) < this.spentBytes) this.beginAgain()
    let rows = ''
    for (const line of lines) {
      const row = `${nowNs} ${line}\n`
      const bytes = Buffer.byteLength(row)
      if (this.spentBytes + bytes <= this.bytesMax && this.admits(line, Number(nowNs) / 1e9)) {
        this.spentBytes += bytes
        rows += row
      } else this.leaveOut()
    }
    if (this.gap === 'found') [rows, this.gap] = [`${rows}${nowNs}\n`, 'noted']
    if (rows !== '') appendFileSync(timedFile(this.log), rows)
  }

  /** The lines so far were set aside. */
  private beginAgain(): void {
    this.spentBytes = 0
    this.allowances.clear()
    if (this.gap === 'noted') this.gap = 'none'
  }

  private leaveOut(): void {
    if (this.gap === 'none') this.gap = 'found'
  }

  /** The rate falls as the file grows, so that half of it remains for patterns that are still to come. */
  private admits(line: string, nowS: number): boolean {
    const own = patternOf(line)
    const pattern = this.allowances.has(own) || this.allowances.size < PATTERNS_MAX ? own : ''
    const before = this.allowances.get(pattern) ?? { lines: BURST_LINES, atS: nowS }
    const perS = Math.max(LINES_PER_S.last, LINES_PER_S.first * (1 - (2 * this.spentBytes) / this.bytesMax))
    const lines = Math.min(BURST_LINES, before.lines + (nowS - before.atS) * perS)
    this.allowances.set(pattern, { lines: lines >= 1 ? lines - 1 : lines, atS: nowS })
    return lines >= 1
  }
}
