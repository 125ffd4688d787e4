/** The story of each fault: what was injected, and what clients, nodes and logs showed afterwards. */
import { grammar, texts } from '../../languages'
import { translated } from '../../languages/translated'
import { type FaultSpan, isIn } from '../../run/figures/fault-spans'
import { newLinesIn } from '../../run/figures/new-lines'
import type { EventDetails } from '../../run/records/event'
import { novelties, patternOf, type ProcessLine, readsAsTrouble } from '../../run/records/logs'
import { type FaultResult, had, type ReportModel } from '../../run/report'
import {
  type Block,
  code,
  columnsOf,
  type Inline,
  list,
  note,
  paragraph,
  type Section,
  section,
  strong,
  table,
  type RichText,
} from '../document'
import { type RunFacts, sumRequests } from '../facts/facts'
import { type BadGroup, type FaultFacts, overlapping } from '../facts/faults'
import { lineOf } from '../words/events'
import { faultText } from '../words/fault-name'
import { reasonText, whyNoLogs } from '../words/logs'
import { count, moment } from '../words/numbers'
import { waitClause } from '../words/waits'

const say = texts.course

const FAULTS_MAX = 6
const REASONS_MAX = 3
const LINES_MAX = 5
const LINES_OF_A_PROCESS_MAX = 2

/** What this section tells about the span of one fault. */
interface Story extends FaultSpan {
  facts: FaultFacts
  /** the largest group first; null = the result doesn't have them */
  bad: BadGroup[] | null
  /** requests with a reason for which others had failed just before the fault; they are not in `bad` */
  earlier: BadGroup[]
  /** oldest first */
  lines: ProcessLine[]
}

type Step = [atMs: number, what: RichText]

export function course(model: ReportModel, { faults }: RunFacts): Section | null {
  const { report } = model
  if (report.faults.length === 0) return null
  const all = faults.flatMap((fault) => storyOf(fault, model) ?? []).toSorted((a, b) => a.fromMs - b.fromMs)
  const worst = all
    .toSorted((a, b) => sumRequests(b.bad) - sumRequests(a.bad) || sumRequests(b.earlier) - sumRequests(a.earlier))
    .slice(0, FAULTS_MAX)
  const unconfirmed = report.faults.filter(({ id }) => !all.some(({ fault }) => fault === id)).map(({ id }) => id)
  const noLogs = whyNoLogs(model)
  return section(
    'course',
    say.title,
    [
      ...all.filter((story) => worst.includes(story)).flatMap((story) => told(story, all, model)),
      all.length > worst.length && note(say.more(all.length - worst.length)),
      ...unconfirmed.slice(0, FAULTS_MAX).map((id) => paragraph(say.unconfirmed(faultText(id, model.report.faults)))),
      all.length > 0 && note(grammar.sentences([say.note, ...(noLogs === null ? [] : [noLogs])])),
    ],
    {
      summary: worst[0]
        ? summaryOf(worst[0], all.length, model)
        : say.unconfirmed(faultText(unconfirmed[0]!, model.report.faults)),
    },
  )
}

/** Quotes the main fault's first new log line that reports trouble; null = there is none. */
export function loggedTrouble(model: ReportModel, { main }: RunFacts): Block | null {
  const story = main && storyOf(main, model)
  const lines = story ? proofOf(story, model) : []
  return lines.length > 0 ? list(lines) : null
}

/** Errors and log lines that were there just before the fault are left out: they may be the damage of an earlier one. */
function storyOf(facts: FaultFacts, { timeline, logs }: ReportModel): Story | null {
  const { span, bad } = facts
  if (span === undefined) return null
  return {
    ...span,
    facts,
    bad: bad && bad.filter(({ isEarlier }) => !isEarlier),
    earlier: bad?.filter(({ isEarlier }) => isEarlier) ?? [],
    lines: telling(newLinesIn(span, logs?.lines ?? [], timeline)),
  }
}

/** Returns the first line of some new patterns: those that report trouble before others, and few of each process. */
function telling(lines: readonly ProcessLine[]): ProcessLine[] {
  const ofAny = Map.groupBy(
    novelties(lines).map(([first]) => first!),
    ({ text }) => patternOf(text),
  )
  const firsts = [...ofAny.values()].map(([first]) => first!) // replicas say the same
  const trouble = firsts.filter(readsAsTrouble)
  const byProcess = Map.groupBy(trouble.length > 0 ? trouble : firsts, ({ process }) => process)
  return [...byProcess.values()]
    .flatMap((own) => own.slice(0, LINES_OF_A_PROCESS_MAX))
    .toSorted((a, b) => a.atMs - b.atMs)
    .slice(0, LINES_MAX)
}

/** Quotes the first line that reports trouble. The built-in nodes report theirs as events, which say it better. */
function proofOf({ lines }: Story, { report }: ReportModel): Inline[][] {
  return had(report, 'raft') ? [] : lines.filter(readsAsTrouble).slice(0, 1).map(quoted)
}

function summaryOf(story: Story, faults: number, model: ReportModel): RichText {
  const { fault, bad, earlier } = story
  if (bad === null || (bad.length === 0 && earlier.length > 0)) return say.withoutCounts(faults)
  if (bad.length === 0) return say.harmless
  const [proof] = proofOf(story, model)
  return [say.summary(faultText(fault, model.report.faults), sumRequests(bad)), ...(proof ? [' · ', ...proof] : [])]
}

function told(story: Story, all: readonly Story[], model: ReportModel): Block[] {
  const { fault, facts, bad, earlier, lines } = story
  const { result } = facts
  const alone = faultText(fault, [result]) // its time follows, and tells it from its like
  const name = facts.size ? grammar.noted(alone, facts.size) : alone
  const others = overlapping(story, all)
  const [commonest] = largestFirst(bad ?? [], ({ reason }) => reason)
  const evidence = [
    ...(commonest ? [[say.commonest(sumRequests(commonest)), reasonOf(commonest[0]!)], ...proofOf(story, model)] : []),
    ...earlier.slice(0, REASONS_MAX).map((one) => [say.earlier(one.op, one.requests), reasonOf(one)]),
  ]
  const sentences = [
    ...(others.length > 0 ? [say.together(others.map((one) => faultText(one.fault, model.report.faults)))] : []),
    ...(result.good_before === undefined ? [] : [say.badBefore]),
    ...(bad === null || (bad.length === 0 && earlier.length > 0) ? [] : [harmOf(bad)]),
    ...facts.links
      .flatMap(({ link, period }) => waitClause(link, period) ?? [])
      .map((one) => say.finding(translated(one))),
  ]
  const steps: Step[] = [
    [facts.fromMs, say.tookEffect(name)],
    ...eventSteps(story, model),
    ...requestSteps(story),
    ...lines.map((line): Step => [line.atMs, quoted(line)]),
    ...endSteps(result, model),
  ]
  return [
    paragraph([strong(say.began(name, moment(facts.fromMs))), ` ${grammar.sentences(sentences)}`]),
    ...(evidence.length > 0 ? [list(evidence)] : []),
    table(
      `course-${fault}`,
      columnsOf(say.columns, { time: 'moment', what: null }),
      steps.toSorted(([a], [b]) => a - b),
    ),
  ]
}

function harmOf(bad: BadGroup[]): string {
  const names = largestFirst(bad, ({ op }) => op).map((own) => grammar.noted(own[0]!.op, count(sumRequests(own))))
  return bad.length === 0 ? say.noneFailed : say.failed(sumRequests(bad), names)
}

const largestFirst = (bad: BadGroup[], keyOf: (group: BadGroup) => string | null): BadGroup[][] =>
  [...Map.groupBy(bad, keyOf).values()].sort((a, b) => sumRequests(b) - sumRequests(a))

function requestSteps({ bad, facts: { result } }: Story): Step[] {
  if (bad === null) return result.onset_ms === null ? [] : [[result.onset_ms, say.onset]]
  return bad.slice(0, REASONS_MAX).map((one) => [one.firstEndMs, [say.firstBad(one.op, one.requests), reasonOf(one)]])
}

const TOLD: ReadonlySet<EventDetails['kind']> = new Set([
  'node-exited',
  'port-closed',
  'port-opened',
  'last-words',
  'node-ready',
  'suspected',
  'quorum-lost',
  'disk-stalled',
  'guard',
] as const)

const isTold = (event: EventDetails): boolean =>
  TOLD.has(event.kind) ||
  (event.kind === 'role' && event.role === 'leader') ||
  (event.kind === 'alert' && event.state === 'fired')

/** Returns the first event of each kind that marks a turn. */
function eventSteps(span: FaultSpan, { timeline }: ReportModel): Step[] {
  const turns = timeline.log.flatMap((entry) => {
    const line = 'event' in entry && isIn(span, entry.atMs) && isTold(entry.event) && lineOf(entry.event)
    return line ? [{ kind: entry.event.kind, step: [entry.atMs, line.text] satisfies Step }] : []
  })
  return [...Map.groupBy(turns, ({ kind }) => kind).values()].map(([first]) => first!.step)
}

/** An action cuts the analysis of a drill's fault short, so only its debrief tells the recovery. */
function endSteps({ undone_ms, onset_ms, restored_ms, censored_at_ms }: FaultResult, { drill }: ReportModel): Step[] {
  const hasRecovery = onset_ms !== null && !drill
  const steps: [number | null, string][] = [
    [undone_ms, say.undone],
    [hasRecovery ? restored_ms : null, say.restored],
    [hasRecovery && restored_ms === null ? censored_at_ms : null, say.notRestored],
  ]
  return steps.filter((step): step is [number, string] => typeof step[0] === 'number')
}

const reasonOf = (bad: BadGroup): Inline => code(reasonText(bad))
const quoted = ({ process, text }: ProcessLine): Inline[] => [say.logged(process), code(text)]
