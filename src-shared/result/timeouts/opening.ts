/** The first part of a result with timeouts: the map, the flags, what was not measured, and the waterfalls. */
import { calleeOf, callerOf } from '../../call-by-call/settings'
import { texts } from '../../languages'
import { message } from '../../languages/message'
import { translated } from '../../languages/translated'
import { unreadSentences } from '../../protocols/unread'
import type { ReportModel } from '../../run/report'
import type { CallGraph } from '../../services/service'
import type { TimeoutFlag, Timeouts } from '../../timeouts/timeouts'
import type { TimeoutFlagKind } from '../../vocabulary/timeouts'
import { waterfallsOf } from '../charts/waterfall'
import { type Cell, type Inline, list, type Section, section, strong, table, type Table, withCode } from '../document'
import type { MarkedMap } from '../maps/marked-map'
import { attemptsText, flagNumbers, linkText, linkWaitText, mostAttempts } from './phrases'

const say = texts.timeoutReport
const TITLED = { isBelow: true, isTitled: true } as const

/** These can hang a service or damage data. The map marks them in red. */
const SEVERE: readonly TimeoutFlagKind[] = ['no-timeout', 'repeated-write']

export function timeoutMap({ report: { timeouts } }: ReportModel): Section | null {
  if (!timeouts?.links.length) return null
  const labels = [
    ...timeouts.links.map((one) => ({
      link: one.link,
      text: translated(linkText(one)),
    })),
    ...unmeasuredLinks(timeouts).map((link) => ({ link, text: say.notMeasured, isFaint: true })),
  ]
  const map: MarkedMap = {
    graph: graphOf(
      labels.map(({ link }) => link),
      timeouts.requests.map(({ to }) => to),
    ),
    marks: timeouts.flags.map(({ link, kind }, i) => ({ place: link, number: i + 1, isSevere: SEVERE.includes(kind) })),
    labels,
    users: texts.liveServices.users,
    caption: say.map.caption,
  }
  return section('map', say.name, [{ kind: 'map', map, asText: linkTable(timeouts) }], { isBelow: true })
}

const unmeasuredLinks = ({ links, not_measured }: Timeouts): string[] =>
  [...new Set(not_measured.flatMap(({ link }) => link ?? []))].filter((link) => !links.some((one) => one.link === link))

function graphOf(links: readonly string[], entries: readonly string[]): CallGraph {
  const names = new Set([...entries, ...links.flatMap((link) => [callerOf(link), calleeOf(link)])])
  const callsOf = (name: string): string[] => links.filter((link) => callerOf(link) === name).map(calleeOf)
  return {
    services: [...names].map((name) => ({ name, nodes: [], calls: callsOf(name) })),
    entries: [...new Set(entries)],
  }
}

function linkTable(timeouts: Timeouts): Table {
  const rows = timeouts.links.map((one): Cell[] => {
    const attempts = attemptsText(mostAttempts(one))
    const flags = flagNumbers(timeouts, one.link).join(', ')
    return [one.link, translated(linkWaitText(one)), attempts && translated(attempts), flags]
  })
  const gaps = unmeasuredLinks(timeouts).map((link): Cell[] => [link, say.notMeasured, null, ''])
  return table('map', Object.values(say.map.columns), [...rows, ...gaps])
}

const flagSentence = ({ kind, sentence }: TimeoutFlag): Inline[] => [
  strong(say.flags.lead(say.flags.kinds[kind])),
  ` ${translated(sentence)}`,
]

/** Flags of one kind follow each other and share their remedy, so only the last of them has it. */
export function timeoutFlags({ report: { timeouts } }: ReportModel): Section | null {
  if (!timeouts?.flags.length) return null
  const items = timeouts.flags.map((flag, i, all): Inline[] => {
    if (all[i + 1]?.kind === flag.kind) return flagSentence(flag)
    const numbers = all.flatMap(({ kind }, at) => (kind === flag.kind ? String(at + 1) : []))
    return [...flagSentence(flag), ' ', ...withCode(say.flags.remedy(numbers, translated(flag.remedy)), 'note')]
  })
  return section('flags', say.flags.title, [{ kind: 'list', items, isNumbered: true }], TITLED)
}

export function timeoutGaps({ report: { timeouts } }: ReportModel): Section | null {
  const { not_measured: gaps = [], links = [] } = timeouts ?? {}
  const unread = unreadSentences(links.map((one) => ({ ...one, isPart: one.protocol !== null })))
  const items = [
    ...gaps.map(({ sentence }) => sentence),
    ...(unread.length > 0 ? [message.grammar.sentences(unread)] : []),
  ]
  return items.length === 0
    ? null
    : section('not-measured', say.gaps, [list(items.map((one) => translated(one)))], TITLED)
}

export function timeoutWaterfalls({ report: { timeouts } }: ReportModel): Section | null {
  const waterfalls = timeouts ? waterfallsOf(timeouts) : []
  if (waterfalls.length === 0) return null
  return section('waterfalls', say.waterfall.title, [{ kind: 'waterfalls', waterfalls }], TITLED)
}
