/**
 * Tells a run in a few lines: its start, each fault, what clients noticed, new leaders, and the recovery. Every line
 * comes from an event, a counted request or the judged result, and none from the plan.
 */
import type { LiveFrame } from '@shared/run/live'
import { texts } from '@shared/languages'
import { isAbout } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import { plain } from '@shared/result/document'
import { recoveryOf } from '@shared/result/facts/recovery'
import { recoveryText } from '@shared/result/outcome'
import { factText, mostImportant } from '@shared/result/sections/services'
import { lineOf } from '@shared/result/words/events'
import { faultText, nameAndOtherTargets } from '@shared/result/words/fault-name'
import type { EventDetails } from '@shared/run/records/event'
import type { FaultResult, Report } from '@shared/run/report'
import type { Phase } from '@shared/vocabulary/runs'

const say = texts.story

/** Between two faults, further changes of the leader get one line together. */
const LEADER_CHANGES_MAX = 3

type Of<K extends EventDetails['kind']> = Extract<EventDetails, { kind: K }>

export class Story {
  private phase: Phase = 'preflight'
  private isLoadRunning = false
  private readonly ready = new Set<string>()
  private leader: { node: string; term: number } | null = null
  /** These two begin again with each fault. */
  private leaderChanges = 0
  private readonly told = new Set<string>()

  /** Returns what to say about an event; null = nothing. */
  event(event: EventDetails): string | null {
    switch (event.kind) {
      case 'phase':
        this.phase = event.phase
        if (event.phase === 'cleanup') this.isLoadRunning = false
        return null
      case 'load-start':
        this.isLoadRunning = true
        return say.start(this.ready.size, this.leader?.node ?? null)
      case 'warmed-up':
      case 'recovered':
        return logged(event)
      case 'load-end':
        this.isLoadRunning = false
        return say.end
      case 'node-ready':
        return this.nodeReady(event.node)
      case 'role':
        return this.role(event)
      case 'fault':
        return this.fault(event)
      case 'alert':
        return event.state === 'fired' ? this.once(`${event.slo} ${event.severity}`, logged(event)) : null
      case 'note':
        return event.level !== 'info' || isOfProcess(event.text) || isOfWaiting(event.text)
          ? this.once(logged(event))
          : null
      default:
        return isTrouble(event) ? this.once(logged(event)) : null
    }
  }

  /** Returns what clients noticed in 200 ms, if that is new since the last fault; null = nothing. */
  requests({ ok, good, fail, unknown, overdue }: Counts): string | null {
    if (!this.isLoadRunning || this.phase === 'warmup') return null
    if (fail + unknown > 0) return this.once(say.clients.failed)
    if (overdue > 0) return this.once(say.clients.waiting)
    return good < ok ? this.once(say.clients.missedObjective) : null
  }

  private nodeReady(node: string): string | null {
    const isBack = this.ready.has(node)
    this.ready.add(node)
    return !this.isLoadRunning ? null : isBack ? say.nodeBack(node) : say.nodeNew(node)
  }

  private role({ node, role, term }: Of<'role'>): string | null {
    const before = this.leader
    if (role !== 'leader' || (before !== null && term < before.term)) return null
    if (before?.node === node && before.term === term) return null
    this.leader = { node, term }
    if (!this.isLoadRunning) return null
    if (++this.leaderChanges > LEADER_CHANGES_MAX) return this.once(say.moreLeaders)
    return before?.node === node ? say.sameLeader(node) : say.newLeader(node)
  }

  private fault(event: Of<'fault'>): string | null {
    const { stage } = event
    const [name, rest] = nameAndOtherTargets(event)
    if (stage === 'failed') return logged(event)
    if (stage === 'undone') return say.faultEnded(translated(name), rest)
    if (stage !== 'acknowledged') return null
    this.leaderChanges = 0
    this.told.clear()
    return say.fault(translated(name), rest)
  }

  /** Returns a text only the first time since the last fault. */
  private once(key: string | null, text = key): string | null {
    if (key === null || this.told.has(key)) return null
    this.told.add(key)
    return text
  }
}

type Counts = Pick<LiveFrame['bins'][number], 'ok' | 'good' | 'fail' | 'unknown' | 'overdue'>

/** Returns how the service recovered from each fault. Only the judge knows, so these lines end the story. */
export const recoveryLines = (report: Report): string[] =>
  report.faults.flatMap((fault) => recoveryLine(fault, report) ?? [])

const FACTS_MAX = 8

/** Returns the most important things that the services did. */
export const factLines = ({ service_facts: all = [] }: Report): string[] =>
  mostImportant(all, FACTS_MAX).map((fact) => plain(factText(fact)))

function recoveryLine(fault: FaultResult, report: Report): string | null {
  const name = faultText(fault.id, report.faults)
  if (fault.effective_ms === null) return null
  if (fault.unexercised)
    return texts.results.outcome.asSentences([texts.exercise.ofFault(name, translated(fault.not_shown!))])
  if (fault.not_shown !== undefined) return say.recovery.notConfirmed(name)
  if (fault.good_before !== undefined) return say.recovery.badBefore(name)
  const recovery = recoveryOf(fault)
  switch (recovery.kind) {
    case 'restored':
      return recovery.ms === 0
        ? say.recovery.noOutage(name)
        : say.recovery.restored(name, recoveryText(recovery.ms, report))
    case 'no impact':
      return say.recovery.noOutage(name)
    case 'not restored':
      return recovery.atLeastMs === null
        ? say.recovery.notRestored(name)
        : say.recovery.unconfirmed(name, recoveryText(recovery.atLeastMs, report))
    case 'not measured':
      return say.recovery.notMeasured(name)
  }
}

const logged = (event: EventDetails): string | null => lineOf(event)?.text ?? null

/** Whether a note says that one process of a node has ended or started. */
const isOfProcess = (note: Text): boolean =>
  isAbout(note, 'systems.node.processExited') || isAbout(note, 'systems.node.processStarted')

/** Whether a note says what a phase without a fixed length waits for. */
const isOfWaiting = (note: Text): boolean =>
  isAbout(note, 'warming.waiting') || isAbout(note, 'warming.trying') || isAbout(note, 'recovering.limitReached')

/** Whether the event is something that nobody planned, or that makes the result doubtful. */
function isTrouble(event: EventDetails): boolean {
  switch (event.kind) {
    case 'node-exited':
      return !event.expected
    case 'cleanup':
      return !event.ok
    default:
      return ['port-closed', 'port-opened', 'last-words', 'guard', 'instrument', 'leak'].includes(event.kind)
  }
}
