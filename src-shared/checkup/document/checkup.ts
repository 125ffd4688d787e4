/**
 * A check-up as a document. It opens with the worst weakness, the map and what each request needs. Then follow all
 * weaknesses, the other experiments in short, and what was not examined.
 * The table of all experiments and the plan of each finding are folded.
 */
import { grammar, texts } from '../../languages'
import { translated } from '../../languages/translated'
import { type Checkup, type CheckupRow, type Finding, hasNoLoad, isJudged, isWeakness, worstFirst } from '../checkup'
import { listedIn, showsOnlyExpected } from '../harm'
import {
  type Block,
  code,
  type Document,
  facts,
  type Inline,
  list,
  note,
  partsOf,
  type RichText,
  type Section,
  section,
  signed,
  table,
  type Tone,
  warning,
} from '../../result/document'
import { duration } from '../../result/words/numbers'
import type { Reliance } from '../../vocabulary/checkup'
import { acceptingSection } from './accepting'
import { withEarlier } from './earlier'
import { expectedSection, type Reach, weaknessSections } from './entries'
import { detailsOf, tableOf } from './rows'
import { BLIND_SPOTS_MAX, overviewOf, verdictOf } from './weaknesses'

const say = texts.checkups.page
const { summary, matrix: needs, others } = texts.checkupReport

const TITLED = { isBelow: true, isTitled: true } as const

export const describeCheckup = (checkup: Checkup, reach: Reach = {}): Document =>
  withEarlier(describeAlone(checkup, reach), checkup)

function describeAlone(checkup: Checkup, reach: Reach): Document {
  const rows = worstFirst(checkup.rows)
  // The entry of a weakness says all that a row without a load and without a plan could.
  const found = rows.filter(
    (row) =>
      row.state === 'found' && !showsOnlyExpected(row, checkup.weaknesses) && (row.plan !== null || !hasNoLoad(row)),
  )
  // Earlier versions named no weaknesses, so their first page has the table of experiments.
  const isEarlier = checkup.weaknesses === undefined
  return {
    title: checkup.title,
    facts: factsAbout(checkup),
    parts: partsOf([
      [
        'summary',
        null,
        [
          section(
            'verdict',
            summary.title,
            [
              verdictOf(checkup),
              ...(checkup.invalid ?? []).map((why) => warning(translated(why))),
              ...(isEarlier ? [tableOf(rows), limitOf(checkup)] : overviewOf(checkup)),
            ],
            { isBelow: true },
          ),
          needsOf(checkup),
          ...weaknessSections(checkup, reach),
          expectedSection(checkup),
          isEarlier ? null : othersOf(rows, checkup),
          notExaminedIn(checkup),
          pastingOf(checkup),
          acceptingSection(checkup),
        ],
      ],
      [
        'findings',
        say.details,
        [
          isEarlier
            ? null
            : section('experiments', say.experiments, [tableOf(rows, checkup.weaknesses)], {
                summary: others.count(new Set(rows.map(({ id, experiment = id }) => experiment)).size),
              }),
          ...found.map((row) => detailsOf(row, reach.evidenceOf === undefined)),
        ],
      ],
      ['method', say.method, methodOf(checkup)],
    ]),
  }
}

/** Returns the system, its settings, the start, the time taken, and the id. */
export function factsAbout({ title, system, subject, started, seconds, rows, checkup }: Checkup): RichText[] {
  const runs = rows.flatMap((row) => [
    ...row.runs,
    ...(row.long_run ? [row.long_run] : []),
    ...row.findings.flatMap(remedyRuns),
  ])
  return [
    ...(title.endsWith(system) ? [] : [system]),
    ...subject.set.map(code),
    { kind: 'time', iso: started },
    say.took(duration(seconds * 1_000), new Set(runs).size),
    checkup,
  ]
}

/** Returns an estimate, rounded up to ten seconds. */
export const roughTime = (ms: number): string => duration(Math.ceil(ms / 10_000) * 10_000)

const remedyRuns = ({ remedies }: Finding): string[] => remedies.flatMap(({ runs }) => runs)

const TONES: Partial<Record<Reliance, Tone>> = {
  'damages-data': 'bad',
  breaks: 'bad',
  'wrong-answers': 'bad',
  hangs: 'bad',
  needless: 'weak',
  unverified: 'open',
}

/** The matrix of requests and dependencies. */
function needsOf({ matrix }: Checkup): Section {
  const cellOf = (reliance: Reliance): Inline => {
    const [text, tone] = [needs.cells[reliance], TONES[reliance]]
    return tone ? signed(tone, text) : { kind: reliance === 'needed' ? 'strong' : 'note', text }
  }
  const rows = matrix?.requests.map(({ name, cells }) => [name, ...cells.map(cellOf)]) ?? []
  const isKnown = matrix?.requests.some(({ cells }) => cells.some((cell) => cell !== 'not-seen')) ?? false
  return section(
    'needs',
    needs.title,
    [
      isKnown && { ...table('matrix', [needs.request, ...matrix!.services], rows), isWide: true },
      isKnown && note(needs.legend),
    ],
    TITLED,
  )
}

/** Offers the lines that declare the needs which were seen. */
function pastingOf({ likely_needs: likely }: Checkup): Section | null {
  if (likely === undefined) return null
  const lines = Object.entries(likely).map(([request, services]) => `    ${request}: [${services.join(', ')}]`)
  return section(
    'declare',
    needs.declare,
    [note(needs.paste), code(['promises:', '  needs:', ...lines].join('\n'))],
    TITLED,
  )
}

/** Lists the ids of the experiments without a finding, by their result. Those that were not judged are among the gaps. */
function othersOf(rows: readonly CheckupRow[], checkup: Checkup): Section {
  const byState = Map.groupBy(
    rows.filter((row) => !isWeakness(row) && row.fault !== null && isJudged(row)),
    ({ state }) => state as keyof typeof say.states,
  )
  const lists = [...byState].map(
    ([state, own]) => [others.counted(say.states[state], own.length), grammar.series(own.map(({ id }) => id))] as const,
  )
  const title = listedIn(checkup).length > 0 ? others.title : say.experiments
  return section('others', title, lists.length === 0 ? [] : [facts(lists), limitOf(checkup)], TITLED)
}

const limitOf = ({ promises }: Checkup): Block => note(say.limit(duration(promises.within_ms)))

/** Earlier versions recorded only the unused links. */
function notExaminedIn({ not_examined: gaps, unused_links: unused, blind_spots: spots = [] }: Checkup): Section {
  const all = gaps && [...spots.slice(BLIND_SPOTS_MAX), ...gaps]
  const items = all?.map(({ sentence }) => translated(sentence)) ?? (unused ? [say.unused(unused)] : [])
  return section('not-examined', others.notExamined, [items.length > 0 && list(items)], TITLED)
}

function methodOf({ promises, reaction_ms, fault_ms, rows }: Checkup): Section[] {
  const promised = [
    promises.keeps_writes ? say.keepsWrites : promises.checks ? say.checksHold(promises.checks) : say.dataUnchecked,
    ...(promises.fresh_reads ? [say.freshReads] : []),
    say.within(duration(promises.within_ms)),
    say.outage(duration(promises.outage_ms)),
    ...(promises.waits_ms === undefined ? [] : [say.waits(duration(promises.waits_ms))]),
  ]
  const length = duration(fault_ms)
  const lengths = reaction_ms ? say.reaction(duration(reaction_ms), length) : say.noReaction(length)
  const runs = [
    ...(rows.some(hasNoLoad) ? [say.withoutLoad] : []),
    ...(rows.every(hasNoLoad) ? [] : [lengths, say.fresh, say.limits]),
  ]
  return [
    section('promises', say.promises, [list(promised), note(say.change)], { summary: grammar.sentences(promised) }),
    section('lengths', say.lengths, [list(runs)], { summary: runs[0] ?? '' }),
  ]
}
