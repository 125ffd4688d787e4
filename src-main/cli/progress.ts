/** Shows the progress of a run: one status line that is redrawn on a terminal, plain lines elsewhere. */
import type { LiveFrame } from '@shared/api/live'
import type { Plan } from '@shared/plan/plan'
import { duration, share } from '@shared/result/numbers'
import { liveP99Text } from '@shared/result/times'
import { padded } from '@shared/result/width'
import { localized, note } from './output'

/** time between two status lines when stderr is not a terminal */
const PLAIN_EVERY_MS = 5_000

/** One line on stderr that is redrawn on a terminal. Elsewhere, it is printed every few seconds. */
export class StatusLine {
  private nextPlainMs = performance.now() + PLAIN_EVERY_MS
  private isDrawn = false

  constructor(protected readonly print: (line: string) => void = (line) => note(`${line}\n`)) {}

  show(text: string): void {
    if (process.stderr.isTTY) {
      this.erase()
      process.stderr.write(localized(text).slice(0, process.stderr.columns - 1))
      this.isDrawn = true
    } else if (performance.now() >= this.nextPlainMs) {
      this.nextPlainMs = performance.now() + PLAIN_EVERY_MS
      this.print(text)
    }
  }

  erase(): void {
    if (this.isDrawn) process.stderr.write('\r\x1b[2K')
    this.isDrawn = false
  }

  [Symbol.dispose](): void {
    this.erase()
  }
}

export class Progress extends StatusLine {
  constructor(print: (line: string) => void, plan: Plan) {
    super(print)
    print(`${plan.title}${plan.hypothesis ? `\n${plan.hypothesis}` : ''}`)
  }

  /** Shows what the engine is doing before and after the load. */
  step(step: string): void {
    if (process.stderr.isTTY && step !== '') this.show(`… ${step}`)
  }

  /** Prints an event. @param atMs since load start; null = before it */
  line(atMs: number | null, source: string, text: string): void {
    this.erase()
    const at = atMs === null ? '        ' : `${(atMs / 1000).toFixed(2).padStart(6)} s`
    this.print(`${at}  ${padded(source, 9)} ${text}`)
  }

  frame(frame: LiveFrame): void {
    if (frame.nowMs >= 0 && !frame.ended && frame.phase !== 'cleanup') this.show(statusOf(frame))
  }
}

function statusOf({ nowMs, totalMs, phase, state, reason, isLed, leader, load }: LiveFrame): string {
  const seconds = `${(nowMs / 1000).toFixed(0)}/${(totalMs / 1000).toFixed(0)} s`
  return [
    seconds.padStart(8),
    phase,
    reason === '' ? state : `${state} (${reason})`,
    ...(isLed ? [leader ? `leader ${leader.node}, term ${leader.term}` : 'no leader'] : []),
    `${load.ok} ok/s, ${load.fail} failed, ${load.unknown} unknown`,
    `availability ${share(load.availability)}`,
    `p99 ${liveP99Text(load)}`,
    ...(load.failedP50 === null ? [] : [`failed after ${duration(load.failedP50)}`]),
  ].join('  ')
}
