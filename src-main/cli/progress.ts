/** Shows a run in progress: its story or its log, and a status line. */
import type { LiveFrame } from '@shared/run/live'
import { texts, words } from '@shared/languages'
import type { Text } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import type { Plan } from '@shared/plan/plan'
import { plain } from '@shared/result/document'
import { findingSentence } from '@shared/result/sections/call-by-call'
import { lineOf } from '@shared/result/words/events'
import { duration, share } from '@shared/result/words/numbers'
import { liveP99Text } from '@shared/result/words/times'
import { padded } from '@shared/result/words/width'
import type { EventDetails } from '@shared/run/records/event'
import type { Report } from '@shared/run/report'
import type { AttemptProgress, JournalListener } from '../run/journal'
import { cut } from './layout'
import { terminal } from './log-commands'
import { flag } from './options'
import { note } from './output'
import { factLines, recoveryLines, Story } from './story'

const say = texts.story.status

/** The option of every verb that follows runs. */
export const verboseOption = flag(texts.help.options.verbose)

/** Time between two status lines when stderr is not a terminal. A story shouldn't drown in them. */
const PLAIN_EVERY_MS = { usual: 5_000, story: 30_000 }

/** Events reach the engine by different ways, so a line of the story waits this long for earlier ones. */
const SORTING_MS = 500

type Print = (line: string) => void

/** One line on stderr that is redrawn on a terminal. Elsewhere, it is printed every few seconds. */
export class StatusLine {
  private nextPlainMs: number
  private isDrawn = false

  constructor(
    private readonly print: Print = note,
    private readonly plainEveryMs = PLAIN_EVERY_MS.usual,
  ) {
    this.nextPlainMs = performance.now() + plainEveryMs
  }

  show(text: string): void {
    if (process.stderr.isTTY) {
      this.erase()
      process.stderr.write(cut(text, (process.stderr.columns || 80) - 1))
      this.isDrawn = true
    } else if (performance.now() >= this.nextPlainMs) {
      this.nextPlainMs = performance.now() + this.plainEveryMs
      this.print(text)
    }
  }

  erase(): void {
    if (this.isDrawn) terminal.write('\r\x1b[2K')
    this.isDrawn = false
  }

  [Symbol.dispose](): void {
    this.erase()
  }
}

/** How much of a run is printed: every event, its story, or nothing because it is one of many. */
export type Detail = 'log' | 'story' | 'none'

export class Progress {
  private readonly status: StatusLine
  private readonly story = new Story()
  private waiting: { atMs: number; line: string }[] = []
  /** when the last fault began */
  private faultMs = 0
  /** how far the study is that the run belongs to */
  private ofStudy: (() => string) | null = null
  /** ids of the findings that were printed */
  private readonly told = new Set<string>()

  constructor(
    private readonly print: Print,
    { title, hypothesis }: Plan,
    private readonly detail: Detail,
  ) {
    this.status = new StatusLine(print, detail === 'story' ? PLAIN_EVERY_MS.story : PLAIN_EVERY_MS.usual)
    print(translated(title))
    if (hypothesis) print(translated(hypothesis))
  }

  /** What a run needs to report its progress. */
  readonly listener = {
    onEvent: (atMs, event) => this.event(atMs, event),
    onStep: (step) => this.step(step),
    onFrame: (frame) => this.frame(frame),
    onAttempt: (progress) => this.attempt(progress),
  } satisfies JournalListener

  /** Prints a line above the status line. */
  line(text: string): void {
    this.status.erase()
    this.print(text)
  }

  /** Shows how far a study is. The status of its next run follows this text, which is made anew each time. */
  study(text: () => string): void {
    this.ofStudy = text
    this.status.show(text())
  }

  /** Completes the story. */
  end(report: Report): void {
    this.flush(Infinity)
    if (this.detail === 'story')
      for (const text of [...recoveryLines(report), ...factLines(report)]) this.line(`${timeOf(null)}  ${text}`)
    this.status.erase()
  }

  [Symbol.dispose](): void {
    this.flush(Infinity)
    this.status.erase()
  }

  private event(atMs: number | null, event: EventDetails): void {
    if (event.kind === 'fault' && event.stage === 'acknowledged') this.faultMs = atMs ?? 0
    if (this.detail === 'story') this.tell(atMs, this.story.event(event))
    if (this.detail !== 'log') return
    const sentence = lineOf(event)
    if (sentence) this.line(`${timeOf(atMs)}  ${padded(sentence.source, 9)} ${sentence.text}`)
  }

  /** Shows what the engine is doing before and after the load. */
  private step(step: Text): void {
    if (process.stderr.isTTY && step !== '') this.show(`… ${translated(step)}`)
  }

  private attempt({ findings }: AttemptProgress): void {
    if (this.detail === 'none') return
    for (const finding of findings.filter(({ id }) => !this.told.has(id))) {
      this.told.add(finding.id)
      this.line(`${timeOf(null)}  ${texts.callReport.verb.found(plain(findingSentence(finding)))}`)
    }
  }

  private frame(frame: LiveFrame): void {
    const { nowMs, bins, ended, phase } = frame
    if (this.detail === 'story')
      for (const bin of bins) {
        const atMs = Math.max(bin.atMs, this.faultMs)
        this.tell(atMs, this.story.requests(bin), roughTimeOf(atMs))
      }
    this.flush(nowMs - SORTING_MS)
    // A run without a load can take minutes, so a log shows its steps even among other runs.
    const isShown = process.stderr.isTTY || this.detail !== 'none' || !frame.capabilities.includes('load')
    if (isShown && nowMs >= 0 && !ended && phase !== 'cleanup') this.show(statusOf(frame, this.ofStudy !== null))
  }

  private show(ofRun: string): void {
    this.status.show(this.ofStudy ? `${this.ofStudy()}  ${ofRun}` : ofRun)
  }

  private tell(atMs: number | null, text: string | null, time = timeOf(atMs)): void {
    if (text === null) return
    const line = `${time}  ${text}`
    if (atMs === null) this.line(line)
    else this.waiting.push({ atMs, line })
  }

  private flush(untilMs: number): void {
    const due = this.waiting.filter(({ atMs }) => atMs <= untilMs).toSorted((a, b) => a.atMs - b.atMs)
    this.waiting = this.waiting.filter(({ atMs }) => atMs > untilMs)
    for (const { line } of due) this.line(line)
  }
}

/** @param atMs since load start; null = the line has no time */
const timeOf = (atMs: number | null): string => (atMs === null ? '' : `${(atMs / 1000).toFixed(2)} s`).padStart(8)

/** Requests are counted in bins of 200 ms, so their time is not exact. */
const roughTimeOf = (atMs: number): string => `~${(atMs / 1000).toFixed(1)} s`.padStart(8)

/** @param isInStudy the line begins with the state of a study, which leaves no room for counts */
function statusOf(frame: LiveFrame, isInStudy: boolean): string {
  const { nowMs, totalMs, phase, step, isLed, leader, load } = frame
  const elapsed = `${(nowMs / 1000).toFixed(0)} s`.padStart(8)
  if (frame.capabilities.includes('call-by-call')) {
    const { attempts = 0, faultsHit = 0, findings = [], questions = 0 } = frame.callByCall ?? {}
    const counts = texts.callReport.progress(attempts, faultsHit, findings.length, questions)
    return [elapsed, ...(isInStudy ? [] : [counts]), translated(step)].join('  ')
  }
  if (frame.capabilities.includes('timeouts') || (phase === 'warmup' && step !== ''))
    return `${elapsed}  ${translated(step)}`
  const seconds = `${(nowMs / 1000).toFixed(0)}/${frame.mayEndEarly ? '≤' : ''}${(totalMs / 1000).toFixed(0)} s`
  return [
    seconds.padStart(8),
    words.timeline.phases[phase],
    serviceStateText(frame),
    ...(isLed ? [leader ? say.leader(leader.node, leader.term) : say.noLeader] : []),
    say.requests(load.ok, load.fail, load.unknown),
    say.availability(share(load.availability)),
    `p99 ${liveP99Text(load)}`,
    ...(load.failedP50 === null ? [] : [say.failedAfter(duration(load.failedP50))]),
  ].join('  ')
}

/** Returns the state of the service, with its reason if it has one. */
export function serviceStateText({ state, reason }: Pick<LiveFrame, 'state' | 'reason'>): string {
  const name = texts.window.live.state[state]
  return reason === '' ? name : texts.grammar.noted(name, translated(reason))
}
