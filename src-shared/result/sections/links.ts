/** The calls between services for each request of a user, and the timeouts that the callers really use. */
import { grammar, texts, words } from '../../languages'
import { translated } from '../../languages/translated'
import { unreadSentences } from '../../protocols/unread'
import { hasCalls, linkTraits, type LinkPeriod, type LinkResult } from '../../run/figures/impact'
import { endsOf } from '../../vocabulary/links'
import type { Report, ReportModel } from '../../run/report'
import { linkTitle } from '../charts/link-charts'
import {
  type Block,
  type Cell,
  columnsOf,
  type Inline,
  list,
  note,
  type Section,
  section,
  table,
  type RichText,
} from '../document'
import { byteCount, factor, NONE } from '../words/numbers'
import { waitClause } from '../words/waits'
import { aside, periodInSentence, periodName } from './impact'

const say = texts.impact.links

/** Faults × links, in the first part of a result. */
export function calls({ report }: ReportModel): Section | null {
  const { links = [] } = report
  if (!links[0]?.periods.length) return null
  const rows = links[0].periods.map((period, i): Cell[] => [
    periodName(period),
    ...links.map((link) => cellOf(link.periods[i]!, link)),
  ])
  const columns = [words.faults.columns.fault, ...links.map(({ link }) => linkTitle(link))]
  return section(
    'calls',
    say.title,
    [
      { ...table('calls', columns, rows, say.perRequest), isWide: true },
      note(
        grammar.sentences([
          ...denominators(links),
          ...unread(links),
          ...background(links),
          ...unseen(links, report.faults),
        ]),
      ),
    ],
    { isBelow: true },
  )
}

/** A number of calls or bytes stands out from this factor of the baseline on, up or down. */
const NOTABLE = 1.5

/**
 * Returns the factor by which a figure per request varies by chance if only some requests use the link, since their share
 * of the mix is drawn. It is two standard errors of the logarithm, for a share of a fifth.
 */
const chanceOfMix = (before: number, during: number): number => Math.exp(4 * Math.sqrt(1 / before + 1 / during))

function cellOf(period: LinkPeriod, link: LinkResult): RichText {
  const { used_by: usedBy, periods } = link
  const { requests, connections, unseen: why } = period
  if (requests === 0) return NONE
  if (link.feed && !(periods[0]!.calls ?? periods[0]!.sent_bytes)) return say.fed(byteCount(period.received_bytes))
  const valueOf = (one: LinkPeriod): number => (hasCalls(link) ? one.calls! : one.sent_bytes) / one.requests
  const value = valueOf(period)
  const baseline = periods.find(({ fault }) => fault === null) ?? period
  const usual = valueOf(baseline)
  const notable = usedBy ? NOTABLE : Math.max(NOTABLE, chanceOfMix(baseline.requests, requests))
  const mark = value > notable * usual ? '▲' : value < usual / notable && !why ? '▼' : null
  const { namedBy, pushes } = linkTraits(link)
  const counted = namedBy === 'statement' && !pushes ? say.statements : say.calls
  const text = `${why ? '≥ ' : ''}${hasCalls(link) ? counted(factor(value)) : byteCount(value)}`
  const marked: Inline = mark ? { kind: 'tone', tone: 'weak', text: `${mark} ${text}` } : text
  if (hasCalls(link)) return [marked, aside(say.per(usedBy))]
  const opened = factor(connections / requests)
  return opened === '0' ? marked : [marked, ` · ${say.connections(opened)}`]
}

/** Says which requests the numbers are divided by. */
function denominators(links: readonly LinkResult[]): string[] {
  const titles = (some: readonly LinkResult[]): string[] => some.map(({ link }) => linkTitle(link))
  const read = links.filter(hasCalls)
  const unclear = read.filter(({ used_by, periods }) => used_by === null && periods.some((period) => period.calls))
  return [
    ...(read.some(({ used_by }) => used_by !== null) ? [say.attributed] : []),
    ...(unclear.length > 0 ? [say.notAttributed(titles(unclear))] : []),
    ...(links.length > read.length ? [say.notRead] : []),
  ]
}

const unread = (links: readonly LinkResult[]): string[] =>
  unreadSentences(links.map((link) => ({ ...link, isPart: hasCalls(link) }))).map((one) => translated(one))

const ROUTES_SHOWN = 3

const background = (links: readonly LinkResult[]): string[] =>
  links.flatMap(({ link, background: routes }) =>
    routes ? say.background(...endsOf(link), routes.slice(0, ROUTES_SHOWN)) : [],
  )

/** Says when attempts to connect were not seen on some of these links. */
export function unseen(links: readonly LinkResult[], faults: Report['faults']): string[] {
  const periods = links.flatMap((link) => link.periods)
  return (['hanging', 'refused'] as const).flatMap((why) => {
    const own = periods.filter((period) => period.unseen === why)
    const times = [...Map.groupBy(own, ({ fault }) => periodInSentence(fault, faults))].map(([name, all]) =>
      all.every((period) => period.unseen_in_part) ? say.partOf(name) : name,
    )
    return times.length === 0 ? [] : [say.unseen[why](times)]
  })
}

/** Returns a sentence for each timeout that was seen, and for the longest call where none was. */
export function timeouts(report: Report): Block | null {
  const sentences = [...Map.groupBy(waitsOf(report), ({ text }) => text)].map(([text, all]) =>
    say.during(
      text,
      all.map(({ name }) => name),
    ),
  )
  return sentences.length === 0 ? null : list(sentences)
}

/** Returns each of these findings with the name of its fault. */
export function waitsOf({ links = [], faults }: Report): { name: string; text: string }[] {
  return links.flatMap((link) =>
    link.periods.flatMap((period) => {
      const clause = waitClause(link, period)
      return clause ? [{ name: periodInSentence(period.fault, faults), text: translated(clause) }] : []
    }),
  )
}

const errorsOf = ({ errors }: LinkPeriod): string | null =>
  errors
    ? Object.entries(errors)
        .toSorted((a, b) => b[1] - a[1])
        .map(([code, count]) => `${code} × ${count}`)
        .join(', ')
    : null

/** The numbers of each link. */
export function links({ report, drill }: ReportModel): Section | null {
  const all = report.links ?? []
  if (all.length === 0) return null
  const hasErrors = all.some(({ periods }) => periods.some(({ errors }) => errors))
  const rows = all.flatMap(({ link, periods }) =>
    periods.map((period): Cell[] => [
      linkTitle(link),
      periodName(period),
      ...[period.requests, period.calls ?? null, period.calls_per_request ?? null, period.failed ?? null],
      ...[period.given_up, period.timeout?.ms ?? null, period.connections, period.sent_bytes, period.received_bytes],
      period.unseen ? say.unseenAttempts[period.unseen] : null,
      period.background_calls ?? null,
      ...(hasErrors ? [errorsOf(period)] : []),
    ]),
  )
  const columns = columnsOf(say.columns, {
    ...({ link: null, fault: null, requests: 'count', calls: 'count', perRequest: 'factor', failed: 'count' } as const),
    ...({ givenUp: 'count', timeout: 'duration', connections: 'count', sent: 'count', received: 'count' } as const),
    unseen: null,
    background: 'count',
    errors: null,
  })
  return section(
    'links',
    say.details,
    [
      drill && timeouts(report),
      table('links', hasErrors ? columns : columns.slice(0, -1), rows),
      note(grammar.sentences([say.note, ...unseen(all, report.faults)])),
    ],
    { summary: say.summary(all.length) },
  )
}
