/** The opening of a check-up: the headline, the map, what to do, and the list of its weaknesses. */
import { grammar, texts } from '../../languages'
import { message } from '../../languages/message'
import { translated } from '../../languages/translated'
import { blindSpotAdvice, blindSpotsInShort, tellWithBlindSpots } from '../../run/blind-spots'
import { type Checkup, hasNoLoad, isJudged, isWeakness } from '../checkup'
import { harmOf, isExpected, listedIn, weaknessesOf, weaknessTone } from '../harm'
import type { Weakness } from '../weaknesses'
import {
  advice,
  type Block,
  note,
  present,
  table,
  type Tone,
  type VerdictBlock,
  verdictBlock,
  warning,
} from '../../result/document'
import { afterCaveats } from '../../result/opening/lines'
import { loweredLoad } from '../../result/words/warm-up'
import { idleEntries } from './accepting'
import { rated, shownBy } from './entries'
import { mapOf } from './map'

const { page } = texts.checkups
const say = texts.checkupReport

/**
 * Counts the confirmed weaknesses that are neither accepted nor expected, names the worst, and counts what was not examined.
 * @param isBrief the list follows with the evidence of the worst
 */
export function verdictOf(checkup: Checkup, { isBrief = false } = {}): VerdictBlock {
  const { end, summary, warm_up } = checkup
  const all = listedIn(checkup)
  const open = all.filter(({ accepted }) => accepted === undefined)
  const confirmed = open.filter((one) => one.confirmed)
  const [unconfirmed, accepted] = [open.length - confirmed.length, all.length - open.length]
  const [worst] = confirmed
  const failing = expectedFailures(checkup)
  const sentence = grammar.sentences([
    ...(worst ? [say.summary.worst(translated(worst.title), confirmed.length)] : []),
    ...(worst && !isBrief ? [openingOf(worst, checkup)] : []),
    ...(failing.length > 0 ? [say.summary.strict(failing.length, translated(failing[0]!.title))] : []),
    ...(worst ? [] : blindSpotsIn(checkup)),
    ...(unconfirmed > 0 ? [(worst ? say.summary.unconfirmed : say.summary.noneConfirmed)(unconfirmed)] : []),
    ...(accepted > 0 ? [say.summary.accepted(accepted)] : []),
    ...(worst && end !== 'COMPLETED' ? [say.summary.incomplete] : []),
    ...(all.length > 0 ? [] : [summary, ...loweredLoad(warm_up)].map((text) => translated(text))),
    ...gapsIn(checkup, worst ? (checkup.blind_spots?.length ?? 0) : 0),
  ])
  const named = worst ?? failing[0]
  const news = named ? withWorst(named, confirmed.length, checkup) : withoutWorst(checkup, unconfirmed, accepted)
  const caveats = named ? [] : blindSpotsInShort(checkup)
  const [tone, headline] = badgeOf(checkup, confirmed, unconfirmed, accepted)
  return { ...verdictBlock(tone, headline, sentence), lines: afterCaveats(caveats, news).map(translated) }
}

function badgeOf(checkup: Checkup, confirmed: Weakness[], unconfirmed: number, accepted: number): [Tone, string] {
  const { answer, end } = checkup
  const isBad = answer === 'failed' || confirmed.some((one) => weaknessTone(one) === 'bad')
  if (confirmed.length > 0) return [isBad ? 'bad' : 'weak', say.summary.headline(confirmed.length)]
  if (isBad) return ['bad', expectedFailures(checkup).length > 0 ? say.summary.onlyStrict : page.headlines.failed]
  if (answer === 'open') return ['open', end === 'COMPLETED' ? page.headlines.open : page.incomplete]
  if (!checkup.weaknesses && checkup.rows.some(isWeakness)) return ['weak', page.headlines.passed]
  if (unconfirmed > 0) return ['weak', say.summary.unconfirmedOnly]
  if (checkup.left_out) return ['open', say.summary.soFar]
  if (checkup.blind_spots) return ['weak', say.summary.partlyJudged]
  return ['good', accepted > 0 ? say.summary.onlyAccepted : page.noFindings]
}

/** Returns the wordings of the line that names the worst of `count` weaknesses. */
function withWorst({ title }: Weakness, count: number, { end }: Checkup): string[] {
  const named = [count, 1].map((of) => say.summary.worst(translated(title), of))
  return [
    ...(end === 'COMPLETED' ? [] : named.map((one) => grammar.sentences([one, say.summary.incomplete]))),
    ...named,
  ]
}

/** Returns the wordings of the line of a check-up that has no weakness to name. What it left out comes first. */
function withoutWorst(checkup: Checkup, unconfirmed: number, accepted: number): string[] {
  const { summary, rows, weaknesses } = checkup
  const judged = rows.filter(isJudged).length
  const brief =
    unconfirmed > 0
      ? say.summary.noneConfirmed(unconfirmed)
      : accepted > 0
        ? say.summary.accepted(accepted)
        : say.summary.judged(judged, rows.length)
  const news = weaknesses?.length ? [brief] : [translated(summary), brief]
  const gaps = gapsIn(checkup, 0)
  const shortGaps = gaps.map(() => say.summary.someGaps)
  const wordings = news.flatMap((one) => [gaps, shortGaps].map((first) => grammar.sentences([...first, one])))
  return checkup.blind_spots ? news : wordings
}

/** Returns the expected weaknesses that fail a strict check-up. */
const expectedFailures = (checkup: Checkup): Weakness[] =>
  checkup.strict && checkup.answer === 'failed'
    ? weaknessesOf(checkup).filter((one) => isExpected(one) && one.confirmed && one.accepted === undefined)
    : []

/**
 * Counts what was not examined, apart from the faults that no check-up tries.
 * @param blindSpots how many of them the headline doesn't name
 */
function gapsIn({ not_examined: gaps = [] }: Checkup, blindSpots: number): string[] {
  const named = (['experiments', 'links', 'requests', 'data'] as const).flatMap((kind) => {
    const { size } = new Set(gaps.flatMap((one) => (one.kind === kind ? one.names : [])))
    return size > 0 ? say.summary.gap[kind](size) : []
  })
  const unnamed = blindSpots + gaps.filter(({ kind, names }) => kind !== 'faults' && names.length === 0).length
  const counts = [...named, ...(unnamed > 0 ? [say.summary.gap.unnamed(unnamed, named.length === 0)] : [])]
  return counts.length > 0 ? [say.summary.gaps(counts)] : []
}

/** Further blind spots stand with what was not examined. */
export const BLIND_SPOTS_MAX = 3

function blindSpotsIn({ blind_spots: all = [] }: Checkup): string[] {
  const more = all.length > BLIND_SPOTS_MAX ? [message.blindSpots.more(all.length - BLIND_SPOTS_MAX)] : []
  return all.length === 0
    ? []
    : [translated(tellWithBlindSpots({ blind_spots: all.slice(0, BLIND_SPOTS_MAX) }, more, true))]
}

/** The symptom of a missing recovery names neither the requests nor their error, but its evidence does. */
function openingOf(worst: Weakness, checkup: Checkup): string {
  const { row, noticed } = shownBy(worst, checkup)
  return worst.finding === 'no-recovery' || hasNoLoad(row) ? translated(worst.sentence) : noticed
}

/** More weaknesses would push the rest off the first page. Each has its own section anyway. */
const LISTED_MAX = 10

/** Returns what follows the headline: the map, what to do, a list of several weaknesses, and the count of experiments. */
export function overviewOf(checkup: Checkup): Block[] {
  const all = listedIn(checkup)
  const tally = [checkup.summary, ...loweredLoad(checkup.warm_up)].map((text) => translated(text))
  const next = adviceFor(checkup)
  // Without a weakness to name, the headline has begun with the blind spots.
  const hasNews = all.some(({ confirmed, accepted }) => confirmed && accepted === undefined)
  const rows = all
    .slice(0, LISTED_MAX)
    .map((one, i) => [String(i + 1), rated(say.harms[harmOf(one)], one), translated(one.title)])
  return present<Block>([
    mapOf(
      checkup,
      all.map((weakness, i) => ({ weakness, number: i + 1 })),
      say.map.marks,
    ),
    next !== '' && advice(next),
    ...(hasNews ? blindSpotsIn(checkup) : []).map(warning),
    ...idleEntries(checkup).map(warning),
    all.length > 1 && table('weaknesses', Object.values(say.summary.columns), rows),
    all.length > LISTED_MAX && note(say.summary.more(all.length - LISTED_MAX)),
    all.length > 0 && note(grammar.sentences(tally)),
  ])
}

/** Says why a check-up has ended with an error, and which entries of `accepted` had no effect. */
export const warningsOf = (checkup: Checkup): string[] => [
  ...(checkup.invalid ?? []).map((why) => translated(why)),
  ...idleEntries(checkup),
]

/** Returns '' if there is nothing to say, as before the end of a check-up without a weakness. */
export function adviceFor(checkup: Checkup): string {
  const open = listedIn(checkup).filter(({ accepted }) => accepted === undefined)
  const worst = open.find(({ confirmed }) => confirmed)
  if (worst === undefined && checkup.end !== 'COMPLETED') return ''
  if (worst === undefined && expectedFailures(checkup).length > 0) return say.next.strict
  if (worst === undefined) return open.length > 0 ? say.next.unconfirmed : withoutWeakness(checkup)
  const { remedies } = shownBy(worst, checkup)
  const general = worst.advice === undefined ? [] : [texts.opening.advice.general(translated(worst.advice))]
  return grammar.sentences([
    ...(open.length > 1 ? [say.next.worst] : []),
    ...(remedies.length > 0 ? remedies : general),
  ])
}

function withoutWeakness(checkup: Checkup): string {
  const usual = checkup.answer === 'passed' && !checkup.left_out ? say.next.none : say.next.open
  return translated(blindSpotAdvice(checkup) ?? usual)
}
