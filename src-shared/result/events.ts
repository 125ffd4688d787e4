/** Describes each event of a run in one sentence, for the live log, the terminal and the report's log. */
import { eventWords as say, words } from '../languages'
import { shipped } from '../languages/shipped'
import { translated } from '../languages/translated'
import type { DrillEntry } from '../run/drill'
import type { Calibration, EventDetails, RunEventKind } from '../run/event'
import type { Timeline } from '../run/report'
import { alertOf, windowOf } from './alert-text'
import { count, duration, rate, roughShare, share } from './numbers'
import { sizeText } from './size'

type Of<K extends RunEventKind> = Extract<EventDetails, { kind: K }>

export interface LogLine {
  atMs: number
  source: string
  text: string
}

/** Describes the events of a result. Those of earlier versions already are sentences. */
export function logLines(log: Timeline['log']): LogLine[] {
  return log.flatMap((entry) => {
    const sentence = 'event' in entry ? sentenceOf(entry.event) : entry
    return sentence === null ? [] : [{ atMs: entry.atMs, source: sentence.source, text: sentence.text }]
  })
}

type Sentence = { source: string; text: string } | null
type NodeEvent = Extract<EventDetails, { node: string }>

const lab = (text: string): Sentence => ({ source: say.sources.lab, text })

/** null = the event is not logged */
const sentences: { [K in Exclude<RunEventKind, NodeEvent['kind']>]: (event: Of<K>) => Sentence } = {
  phase: ({ phase }) => lab(say.phase(phase)),
  calibration: ({ calibration }) => lab(calibrationSentence(calibration)),
  'load-start': () => ({ source: say.sources.load, text: say.loadStart }),
  'load-end': () => ({ source: say.sources.load, text: say.loadEnd }),
  fault: (event) => ({ source: event.id, text: faultSentence(event) }),
  alert: (event) => ({ source: say.sources.alert, text: alertSentence(event) }),
  guard: (event) => ({
    source: say.sources.guard,
    text:
      event.failedShare === undefined
        ? say.guard(event.when, guardValue(event))
        : say.guardByFailures(event.when, roughShare(event.failedShare)),
  }),
  instrument: ({ what }) => lab(translated(what)),
  leak: ({ what }) => lab(translated(what)),
  cleanup: (event) => ({
    source: say.sources.cleanup,
    text: say.withDetail(say.cleanup(translated(event.what), event.ok), detailOf(event)),
  }),
  note: ({ text }) => lab(translated(text)),
  drill: ({ entry }) => drillSentence(entry),
}

/** What a node does; null = another event reports it. */
const nodeSentences: { [K in NodeEvent['kind']]: (event: Of<K>) => string | null } = {
  'node-started': ({ node, pid }) => say.started(node, pid),
  'node-ready': ({ node }) => say.ready(node),
  'node-exited': ({ node, code, signal, expected }) =>
    signal !== null ? say.killed(node, signal, expected) : say.exited(node, code, expected),
  'last-words': ({ node, text }) => say.lastWords(node, translated(text)),
  role: roleSentence,
  campaign: ({ node, term, pre }) => say.campaign(node, term, pre),
  'quorum-lost': ({ node, term }) => say.quorumLost(node, term),
  truncated: ({ node, fromIndex, toIndex, term }) => say.truncated(node, fromIndex, toIndex, term),
  suspected: ({ node, leader, silentMs }) => say.suspected(node, leader, ms(silentMs)),
  checked: ({ node, leader, isGone }) => say.checked(node, leader, isGone),
  'timeout-changed': ({ node, fromMs, toMs, reason }) =>
    say.timeoutChanged(node, ms(fromMs), ms(toMs), toMs > fromMs, reason),
  transfer: ({ node, to, term, stage }) => say.transfer[stage](node, to, term),
  membership: (event) => say.membership[event.stage](event.node, event.index, event, event.outgoing),
  'disk-stalled': ({ node, wasLeader, silentMs }) => say.diskStalled(node, wasLeader, ms(silentMs)),
  snapshot: ({ node, what, index }) => say.snapshot[what](node, index),
}

/** Returns the event's source and a sentence; null for events that are not logged. */
export function sentenceOf(event: EventDetails): Sentence {
  // TypeScript doesn't see that the function for a kind gets an event of that kind.
  if (!('node' in event)) return sentences[event.kind](event as never)
  const text = nodeSentences[event.kind](event as never)
  return text === null ? null : { source: event.node, text }
}

/** The entries that the trainee causes are listed in the debrief. */
function drillSentence(entry: DrillEntry): Sentence {
  return entry.what === 'message' ? { source: shipped(entry.from), text: shipped(entry.text) } : null
}

function alertSentence(alert: Of<'alert'>): string {
  const severity = words.timeline.severity[alert.severity]
  return alert.state === 'fired'
    ? words.alerts.fired(severity, alertOf(alert))
    : words.alerts.resolved(severity, alert.slo, windowOf(alert))
}

function guardValue({ observed, unit = 'ratio' }: Of<'guard'>): string {
  switch (unit) {
    case 'ratio':
      return share(observed)
    case 'duration':
      return duration(observed)
    case 'count':
      return count(observed)
    case 'rate':
      return rate(observed)
  }
}

function roleSentence({ node, role, term, leader, poll }: Of<'role'>): string | null {
  if (poll) return poll.isChange ? say.reports(node, role) : null
  switch (role) {
    case 'leader':
      return say.elected(node, term)
    case 'follower':
      return say.follows(node, leader === node ? null : leader, term)
    case 'learner':
      return say.learns(node, term)
    case 'candidate':
    case 'running':
      return null // `campaign` and `node-ready` report this
  }
}

function faultSentence(event: Of<'fault'>): string {
  const { id, fault, stage, targets, size } = event
  const what = `${fault} ${id}`
  const sentence =
    stage === 'measured'
      ? say.measured(what, size ? say.size(translated(size.what), sizeText(size), size.n) : say.notMeasured)
      : say.fault[stage](what, targets)
  return say.withDetail(sentence, detailOf(event))
}

function detailOf({ detail }: { detail?: string }): string | null {
  return detail === undefined || detail === '' ? null : translated(detail.replace(/\.$/, ''))
}

const ms = (value: number): string => duration(Math.round(value))

/** All values are medians. */
function calibrationSentence({ hops, fsync_ms, timer_lag_ms, missing }: Calibration): string {
  const { hop, fsync, timer, measured, notMeasured, missing: others } = say.calibration
  const costs = [
    ...hops.map(({ path, added_ms }) => hop(duration(added_ms), path)),
    ...(fsync_ms ? [fsync(duration(fsync_ms.p50))] : []),
    ...(timer_lag_ms ? [timer(duration(timer_lag_ms.p50))] : []),
  ]
  return (costs.length > 0 ? measured(costs) : notMeasured) + (missing.length > 0 ? others(missing) : '')
}
