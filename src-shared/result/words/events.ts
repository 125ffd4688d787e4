/** Describes each event of a run in one sentence, for the live log, the terminal and the report's log. */
import { message } from '../../languages/message'
import { isText, type Message, type Text } from '../../languages/text'
import { translated } from '../../languages/translated'
import type { DrillEntry } from '../../run/drills/drill'
import type { Calibration, EventDetails, RunEventKind } from '../../run/records/event'
import type { Timeline } from '../../run/timeline'
import { alertMessage, windowOf } from './alert-text'
import { nameAndOtherTargets } from './fault-name'
import { count, rate } from './numbers'
import { sizeMessage } from './size'
import { endOfWarmUp, loweredLoad } from './warm-up'

const say = message.events
const { duration, roughShare, share } = message.numbers

type Of<K extends RunEventKind> = Extract<EventDetails, { kind: K }>

export interface LogLine {
  atMs: number
  source: string
  text: string
}

/** Returns the source and the sentence of an event in the language of this process; null = it is not logged. */
export function lineOf(event: EventDetails): Omit<LogLine, 'atMs'> | null {
  const sentence = sentenceOf(event)
  return sentence && shownLine(sentence)
}

export const shownLine = ({ source, text }: NonNullable<Sentence>): Omit<LogLine, 'atMs'> => ({
  source: translated(source),
  text: translated(text),
})

/** Describes the events of a result. Those of earlier versions already are sentences. */
export function logLines(log: Timeline['log']): LogLine[] {
  return log.flatMap((entry) => {
    const sentence = 'event' in entry ? sentenceOf(entry.event) : entry
    return sentence === null ? [] : [{ atMs: entry.atMs, ...shownLine(sentence) }]
  })
}

type Sentence = { source: Text; text: Text } | null
type NodeEvent = Extract<EventDetails, { node: string }>

const lab = (text: Text): Sentence => ({ source: say.sources.lab, text })

/** null = the event is not logged */
const sentences: { [K in Exclude<RunEventKind, NodeEvent['kind']>]: (event: Of<K>) => Sentence } = {
  phase: ({ phase }) => lab(say.phase(phase)),
  calibration: ({ calibration }) => lab(calibrationSentence(calibration)),
  continued: ({ run }) => lab(say.continued(run)),
  'load-start': () => ({ source: say.sources.load, text: say.loadStart }),
  'warmed-up': ({ warmUp }) => lab(message.grammar.sentences([endOfWarmUp(warmUp), ...loweredLoad(warmUp)])),
  recovered: ({ steadyMs }) => lab(message.recovering.ended(steadyMs)),
  'load-end': () => ({ source: say.sources.load, text: say.loadEnd }),
  'long-wait': () => null,
  answers: ({ op, fault, answers, departures: [first] }) => {
    if (!first) return null
    const how = message.blindSpots.departures[first.how](first.field)
    return { source: fault, text: message.blindSpots.departed(op, first.answers, answers, how) }
  },
  fault: (event) => ({ source: event.id, text: faultSentence(event) }),
  alert: (event) => ({ source: say.sources.alert, text: alertSentence(event) }),
  guard: (event) => ({
    source: say.sources.guard,
    text:
      event.failedShare === undefined
        ? say.guard(event.when, guardValue(event))
        : say.guardByFailures(event.when, roughShare(event.failedShare)),
  }),
  instrument: ({ what }) => lab(what),
  'connections-closed': () => null, // the summary has their sum
  leak: ({ what }) => lab(what),
  cleanup: (event) => ({
    source: say.sources.cleanup,
    text: say.withDetail(say.cleanup(event.what, event.ok), event.detail || null),
  }),
  note: ({ text }) => lab(text),
  drill: ({ entry }) => drillSentence(entry),
}

/** What a node does; null = another event reports it. */
const nodeSentences: { [K in NodeEvent['kind']]: (event: Of<K>) => Message | null } = {
  'node-started': ({ node, pid, container }) => {
    if (container) return message.containerNodes.started(node, container)
    return pid === null ? message.services.run.awaited(node) : say.started(node, pid)
  },
  'node-ready': ({ node }) => say.ready(node),
  'node-exited': ({ node, pid, container, code, signal, expected, isOutOfMemory, restarts }) => {
    if (pid === null && !container) return message.services.run.stoppedByCommand(node)
    const ending = signal === null ? say.exited(node, code, expected) : say.killed(node, signal, expected)
    const end = isOutOfMemory ? message.containerNodes.killedForMemory(node) : ending
    return restarts ? message.grammar.sentences([end, message.containerNodes.restarts]) : end
  },
  'port-closed': ({ node }) => say.portClosed(node),
  'port-opened': ({ node }) => say.portOpened(node),
  'last-words': ({ node, text }) => say.lastWords(node, text),
  role: roleSentence,
  campaign: ({ node, term, pre }) => say.campaign(node, term, pre),
  'quorum-lost': ({ node, term }) => say.quorumLost(node, term),
  truncated: ({ node, fromIndex, toIndex, term }) => say.truncated(node, fromIndex, toIndex, term),
  suspected: ({ node, leader, silentMs }) => say.suspected(node, leader, ms(silentMs)),
  checked: ({ node, leader, isGone }) => say.checked(node, leader, isGone),
  'timeout-changed': ({ node, fromMs, toMs, reason }) =>
    say.timeoutChanged(node, ms(fromMs), ms(toMs), toMs > fromMs, isText(reason) ? reason : say.timeoutReason(reason)),
  transfer: ({ node, to, term, stage }) => say.transfer[stage](node, to, term),
  membership: (event) => say.membership[event.stage](event.node, event.index, event, event.outgoing),
  'disk-stalled': ({ node, wasLeader, silentMs }) => say.diskStalled(node, wasLeader, ms(silentMs)),
  snapshot: ({ node, what, index }) => say.snapshot[what](node, index),
}

/** Returns the event's source and a sentence, to send or to store; null for events that are not logged. */
export function sentenceOf(event: EventDetails): Sentence {
  // TypeScript doesn't see that the function for a kind gets an event of that kind.
  if (!('node' in event)) return sentences[event.kind](event as never)
  const text = nodeSentences[event.kind](event as never)
  return text === null ? null : { source: event.node, text }
}

/** The entries that the trainee causes are listed in the debrief. */
function drillSentence(entry: DrillEntry): Sentence {
  return entry.what === 'message' ? { source: entry.from, text: entry.text } : null
}

function alertSentence(alert: Of<'alert'>): Message {
  const { alerts, timeline } = message.results
  const severity = timeline.severity[alert.severity]
  return alert.state === 'fired'
    ? alerts.fired(severity, alertMessage(alert))
    : alerts.resolved(severity, alert.slo, windowOf(alert))
}

function guardValue({ observed, unit = 'ratio' }: Of<'guard'>): Text {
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

function roleSentence({ node, role, term, leader, poll }: Of<'role'>): Message | null {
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

function faultSentence(event: Of<'fault'>): Message {
  const { stage, size } = event
  const [name, rest] = nameAndOtherTargets(event)
  const sentence =
    stage === 'measured'
      ? say.measured(name, size ? say.size(size.what, sizeMessage(size), size.n) : say.notMeasured)
      : say.fault[stage](name, rest)
  return say.withDetail(sentence, event.detail || null)
}

const ms = (value: number): Message => duration(Math.round(value))

/** All values are medians. */
function calibrationSentence({ hops, fsync_ms, timer_lag_ms, missing }: Calibration): Message {
  const { hop, fsync, timer, measured, notMeasured, missing: others } = say.calibration
  const costs = [
    ...hops.map(({ path, added_ms }) => hop(duration(added_ms), path)),
    ...(fsync_ms ? [fsync(duration(fsync_ms.p50))] : []),
    ...(timer_lag_ms ? [timer(duration(timer_lag_ms.p50))] : []),
  ]
  return message.grammar.sentences([
    costs.length > 0 ? measured(costs) : notMeasured,
    ...(missing.length > 0 ? [others(missing)] : []),
  ])
}
