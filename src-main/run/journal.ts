/** Distributes the events of a run: to the database, to the live view, and to the listener. */
import type { LiveFrame } from '@shared/run/live'
import type { Text } from '@shared/languages/text'
import { sentenceOf } from '@shared/result/words/events'
import type { EffectFinding } from '@shared/call-by-call/effects'
import type { RunEvent } from '@shared/run/records/event'
import type { Timeouts } from '@shared/timeouts/timeouts'
import type { Phase } from '@shared/vocabulary/runs'
import type { FaultInForce } from '@shared/run/in-force'
import type { RunClock } from '../lab/processes/clock'
import { type LiveSource, LiveView } from './live'
import type { Recorder } from './recorder'

export interface JournalListener {
  onFrame?: (frame: LiveFrame) => void
  /** an event of the log; `atMs` counts from load start and is null before it */
  onEvent?: (atMs: number | null, event: RunEvent) => void
  /** what the engine is doing now, e.g. "starting 5 nodes" */
  onStep?: (step: Text) => void
  /** after each attempt of a run that goes call by call */
  onAttempt?: (progress: AttemptProgress) => void
  /** as often as `onFrame`, with the faults that are in force */
  onFaults?: (faults: FaultInForce[]) => void
  /** concludes from timeouts that are still being measured; absent = they are judged only at the end */
  weaknessesIn?: (soFar: Timeouts) => LiveFrame['weaknesses']
}

export interface AttemptProgress {
  attempts: number
  /** These three are updated a few times a second, and after the last attempt. Each finding is confirmed. */
  faultsHit: number
  findings: EffectFinding[]
  questions: number
}

/** Whether an operator could read of the event, in a node's log or from the monitoring. */
const isObservable = (event: RunEvent): boolean =>
  observable.has(event.kind) && !(event.kind === 'drill' && event.entry.what === 'note')

const observable: ReadonlySet<RunEvent['kind']> = new Set([
  'node-started',
  'node-ready',
  'node-exited',
  'port-closed',
  'port-opened',
  'last-words',
  'role',
  'campaign',
  'quorum-lost',
  'truncated',
  'suspected',
  'checked',
  'timeout-changed',
  'transfer',
  'membership',
  'disk-stalled',
  'snapshot',
  'alert',
  'drill',
])

export class Journal {
  private readonly live: LiveView
  private recorder: Recorder | null = null

  constructor(
    private readonly clock: RunClock,
    private readonly source: LiveSource,
    private readonly listener: JournalListener,
  ) {
    this.live = new LiveView(source)
  }

  /** Events are stored from now on. */
  recordTo(recorder: Recorder): void {
    this.recorder = recorder
  }

  event(event: RunEvent): void {
    this.recorder?.add('events', [event])
    this.tell(event)
  }

  /** Like `event`, and returns only when the event is on disk. */
  eventNow(event: RunEvent): void {
    this.recorder?.eventNow(event)
    this.tell(event)
  }

  note(level: 'info' | 'warning' | 'error', text: Text): void {
    this.event({ atNs: this.clock.nowNs(), kind: 'note', level, text })
  }

  phase(phase: Phase): void {
    this.source.phase = phase
    this.event({ atNs: this.clock.nowNs(), kind: 'phase', phase })
  }

  step(step: Text): void {
    this.source.step = step
    this.listener.onStep?.(step)
  }

  progress(progress: AttemptProgress): void {
    const findings = progress.findings.map(({ id, headline, condition }) => ({ id, headline, condition }))
    this.source.callByCall = { ...progress, findings }
    this.listener.onAttempt?.(progress)
  }

  /** @param judge is called only if the listener concludes from it */
  measured(judge: () => Timeouts): void {
    this.source.weaknesses = this.listener.weaknessesIn?.(judge())
  }

  frame(ended: LiveFrame['ended']): void {
    this.listener.onFrame?.(this.live.frame(this.clock.nowNs(), ended))
    this.listener.onFaults?.(this.live.faultsInForce())
  }

  private tell(event: RunEvent): void {
    this.live.addEvent(event)
    const sentence = sentenceOf(event)
    if (sentence === null || (this.source.isDrill && !isObservable(event))) return
    const { source, text } = sentence
    this.live.note(event.atNs, source, text)
    const { loadStartNs } = this.source
    this.listener.onEvent?.(loadStartNs === null ? null : (event.atNs - loadStartNs) / 1e6, event)
  }
}
