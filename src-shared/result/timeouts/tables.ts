/** The tables of a result with timeouts: all calls at a glance, and each figure of each link with how it was seen. */
import { grammar, texts } from '../../languages'
import { translated } from '../../languages/translated'
import { traitsOf } from '../../protocols/protocols'
import type { ReportModel } from '../../run/report'
import { RETRY_AFTER_MS } from '../../timeouts/settings'
import type {
  CallOnLink,
  CallTimeouts,
  Deadline,
  LinkTimeouts,
  Reaction,
  Timeouts,
  Wait,
} from '../../timeouts/timeouts'
import {
  FAILURE_KINDS,
  type FailureKind,
  LINK_WAIT_KINDS,
  UNANSWERED_KINDS,
  WAIT_KINDS,
  type WaitKind,
} from '../../vocabulary/timeouts'
import { type Cell, type Column, note, present, type Section, section, table } from '../document'
import { duration } from '../words/numbers'
import { attemptsText, flagNumbers, idleText, isLowerBound, linkText, userText, waitText } from './phrases'

const say = texts.timeoutReport
const words = say.link

/** a figure, its value, and how it was seen */
type Row = readonly string[]

/** Its cells are numbers where they can be, for spreadsheets. */
export function allCalls({ report: { timeouts } }: ReportModel): Section | null {
  if (!timeouts?.links.length) return null
  const calls = timeouts.links.flatMap((link) => link.calls)
  const { columns } = say.all
  const tableOf = (id: 'waits' | 'attempts', figures: Column[], cellsOf: (call: CallTimeouts) => Cell[]) => {
    const rows = calls.map((one) => [one.link, one.call ?? words.unnamedCall, ...cellsOf(one)])
    return table(`all-${id}`, [columns.link, columns.call, ...figures], rows, say.all[id])
  }
  const waitKinds = WAIT_KINDS.filter((kind) => timeouts.links.some((link) => hasWait(kind, link)))
  const hasCodes = calls.some(({ after }) => after.throttled?.error)
  const times = [columns.usual, ...waitKinds.map((kind) => say.waits[kind])]
  const blocks = [
    tableOf(
      'waits',
      times.map((name) => ({ name, quantity: 'duration' })),
      (call) => [call.usual_ms, ...waitKinds.map((kind) => waitCell(call, kind))],
    ),
    tableOf(
      'attempts',
      FAILURE_KINDS.map((kind) => ({
        name: kind === 'throttled' && hasCodes ? say.afterThrottling : say.failures[kind],
        quantity: 'count',
      })),
      ({ after }) => FAILURE_KINDS.map((kind) => attemptsCell(after[kind])),
    ),
    note(say.all.note),
  ]
  return section('all-calls', say.all.title, blocks, { summary: say.all.summary(calls.length, timeouts.links.length) })
}

function waitCell({ waits, no_wait: noWait }: CallTimeouts, kind: WaitKind): Cell {
  const wait = waits[kind]
  if (noWait && kind === 'answer') return say.noWait[noWait]
  return wait ? (wait.ms ?? translated(waitText(wait))) : null
}

/** These two waits are measured on few links, so the others don't list them. */
const hasWait = (kind: WaitKind, { calls }: LinkTimeouts): boolean =>
  (kind !== 'dead' && kind !== 'refused') || calls.some(({ waits }) => waits[kind])

function attemptsCell(reaction: Reaction | undefined): Cell {
  if (!reaction || reaction.attempts === null) return null
  return isLowerBound(reaction) ? translated(attemptsText(reaction)!) : reaction.attempts
}

export const timedLinks = ({ report: { timeouts } }: ReportModel): Section[] =>
  (timeouts?.links ?? []).map((link) => linkSection(link, timeouts!))

function linkSection(link: LinkTimeouts, timeouts: Timeouts): Section {
  const id = `link-${link.link.replace('->', '-to-')}`
  const columns = Object.values(words.columns)
  const kinds = link.timeout_ms === undefined ? [] : LINK_WAIT_KINDS.filter((kind) => hasWait(kind, link))
  const reconnect = link.calls.find((call) => call.reconnect)?.reconnect
  const connections = [
    ...kinds.map((kind) => waitRow(kind, link.calls.find(({ waits }) => waits[kind])?.waits[kind], link)),
    ...(reconnect
      ? [[words.reconnect.name, words.reconnect.result(reconnect.is_seen, reconnect.watched_ms), words.reconnect.seen]]
      : []),
    link.idle ? [words.idle.name, translated(idleText(link.idle)), words.idle.seen] : missingRow(words.idle.name),
  ]
  const flags = flagNumbers(timeouts, link.link)
  const summary = grammar.separate([
    translated(linkText(link)),
    ...(flags.length > 0 ? [say.waterfall.flags(flags)] : []),
  ])
  const blocks = [
    link.protocol === null && note(words.unreadable),
    ...link.calls.map((call, i) => table(`${id}-${i}`, columns, rowsOf(call, link), call.call ?? words.unnamedCall)),
    table(`${id}-connections`, columns, connections, words.connections),
  ]
  return section(id, link.link, blocks, { summary })
}

function rowsOf(call: CallTimeouts, link: LinkTimeouts): Row[] {
  const { waits, after, goes_on, setting, deadline, fallback_of: replaced } = call
  const usual = [say.all.columns.usual, duration(call.usual_ms), words.usual(call.request)]
  if (call.no_wait)
    return [usual, [say.changes.timeout(say.waits.answer), say.noWait[call.no_wait], words.noWait[call.no_wait]]]
  const failures = FAILURE_KINDS.filter((kind) => after[kind] || canFail(kind, link))
  const goesOnRow = (key: keyof typeof goes_on): Row => {
    const [name, seen] = words.goesOn[key] as [string, string]
    return goes_on[key] === undefined ? missingRow(name) : [name, words.goesOn[goes_on[key] ? 'yes' : 'no'], seen]
  }
  return present<Row>([
    usual,
    waitRow('answer', waits.answer, link),
    deadline && deadlineRow(deadline),
    ...(['stall', 'trickle'] as const).map((kind) => waitRow(kind, waits[kind], link)),
    setting && [
      words.setting.name,
      `${setting.name}=${setting.value}`,
      words.setting.proven(setting.proof.value, setting.proof.measured_ms),
    ],
    ...failures.map((kind) => reactionRow(kind, call, link)),
    call.request !== null && goesOnRow('after_user'),
    goes_on.after_caller !== undefined && goesOnRow('after_caller'),
    replaced && [words.fallbackOf[0]!, callName(replaced), words.fallbackOf[1]!],
    ...(['is_cached', 'is_late', 'blocks_others'] as const).map((trait) => call[trait] && words.traits[trait]),
  ])
}

function deadlineRow({ ms, outer }: Deadline): Row {
  const { name, none, seen, comparison } = words.deadline
  const compared = outer ? [comparison[outer.inner](outer.link, outer.left_ms)] : []
  return [name, ms === null ? none : duration(ms), grammar.sentences([seen, ...compared])]
}

/** A link that can't be read may have any failure. */
function canFail(kind: FailureKind, { protocol }: LinkTimeouts): boolean {
  const { hasStatuses, transientError } = traitsOf(protocol)
  if (protocol === null || hasStatuses) return true
  return kind === 'error' ? Boolean(transientError) : kind !== 'throttled'
}

const missingRow = (name: string, reason: string | false = false): Row => [name, say.notMeasured, reason || '']

const callName = ({ call, link }: CallOnLink): string => texts.timeouts.callOn(call, link)

function waitRow(kind: WaitKind, wait: Wait | undefined, { protocol }: LinkTimeouts): Row {
  const name = say.changes.timeout(say.waits[kind])
  if (!wait) return missingRow(name, protocol === null && (kind === 'stall' || kind === 'trickle') && words.cannotRead)
  return [name, translated(waitText(wait)), grammar.sentences([words.held[kind], words.seen[wait.seen]])]
}

function reactionRow(kind: FailureKind, call: CallTimeouts, { protocol }: LinkTimeouts): Row {
  const reaction = call.after[kind]
  if (kind === 'error' && call.is_unrefusable) return missingRow(say.failures[kind], words.cannotRefuse)
  const needsReading = kind === 'error' || kind === 'throttled'
  if (!reaction) return missingRow(say.failures[kind], protocol === null && needsReading && words.cannotRead)
  const { attempts, cut_short, pauses_ms: pausesMs, total, repeated_on, fallbacks, exited, user, error } = reaction
  const isLongEnough = pausesMs.every((ms) => ms >= 0.95 * RETRY_AFTER_MS)
  const sentences = [
    attempts === null ? words.uncounted : words.attempts(attempts, isLowerBound(reaction), pausesText(pausesMs)),
    kind === 'throttled' &&
      pausesMs.length > 0 &&
      words[error ? 'pushback' : 'retryAfter'](isLongEnough, RETRY_AFTER_MS),
    total !== null && repeated_on.length > 0 && words.total(total, repeated_on),
    reaction.may_act_twice && words.mayActTwice,
    call.kind === 'opaque' && UNANSWERED_KINDS.includes(kind) && attempts! > 1 && words.opaqueRepeated,
    fallbacks.length > 0 && words.fallbacks(fallbacks.map(callName)),
    exited && words.exited(exited),
    user && words.userGets(translated(userText(user))),
    reaction.opens_breaker && words.breaker,
  ].filter((sentence) => typeof sentence === 'string')
  const isStore = kind === 'error' && !traitsOf(protocol).hasStatuses
  const fault = error ? words.gotCode(error, kind === 'throttled') : isStore ? words.transientError : words.failed[kind]
  const seen = [fault, ...(cut_short ? [words.cutShort[cut_short]] : [])]
  return [error ? say.afterCode(error) : say.failures[kind], grammar.sentences(sentences), grammar.sentences(seen)]
}

const PAUSES_LISTED_MAX = 5

function pausesText(pausesMs: readonly number[]): string | null {
  if (pausesMs.length === 0) return null
  if (pausesMs.length <= PAUSES_LISTED_MAX) return grammar.and(pausesMs.map(duration))
  const [least, most] = [Math.min(...pausesMs), Math.max(...pausesMs)]
  return least === most ? duration(least) : words.pauseRange(least, most)
}
