/** Decides whether a check-up has examined the place of a weakness, in the way that showed it. */
import type { BrokenCall } from '../../call-by-call/effects'
import { message } from '../../languages/message'
import type { Text } from '../../languages/text'
import type { FindingKind, WeaknessKind } from '../../vocabulary/checkup'
import { type Checkup, type CheckupRow, isJudged } from '../checkup'
import type { Retest, Weakness } from '../weaknesses'
import type { Coverage, CoveredCall, Question } from './history'
import { retestsOf, showingRow } from './retest'

const say = message.recheck.why

export interface Examination {
  isExamined: boolean
  /** what was done, or what is missing */
  sentence: Text
}

type RetestOf<Kind> = Extract<Retest, { kind: Kind }>

const examined = (sentence: Text): Examination => ({ isExamined: true, sentence })
const notExamined = (sentence: Text): Examination => ({ isExamined: false, sentence })

/** Every retest of the weakness has to be covered. @param own the check-up that has it */
export function examinationOf(weakness: Weakness, own: Checkup, other: Checkup): Examination {
  const all = retestsOf(weakness, own).map((retest) => examinationBy(retest, weakness, own, other))
  const open = all.find(({ isExamined }) => !isExamined)
  return open ?? examined(message.grammar.sentences(all.map(({ sentence }) => sentence)))
}

function examinationBy(retest: Retest, weakness: Weakness, own: Checkup, other: Checkup): Examination {
  if (retest.kind === 'load') return underLoad(retest.experiment, weakness, own, other)
  if (retest.kind === 'call-by-call') return callByCall(retest, other)
  // Earlier versions had no facts, and judged these under load.
  if (other.coverage === undefined && weakness.retest === undefined)
    return underLoad(experimentOf(showingRow(weakness, own)), weakness, own, other)
  return byFacts(retest, weakness, own, other)
}

const experimentOf = ({ id, experiment }: CheckupRow): string => experiment ?? id

/** Says why a check-up has not examined something, as far as its rows tell. */
function lacking(what: Text, { rows, end }: Checkup, isAbout: (row: CheckupRow) => boolean): Examination {
  const row = rows.find((one) => isAbout(one) && !isJudged(one) && one.state !== 'waiting')
  const reasons = row ? [row.sentence] : end === 'COMPLETED' ? [] : [message.checkupReport.summary.incomplete]
  return notExamined(message.grammar.sentences([what, ...reasons]))
}

/** These are seen in the answers alone, also where nothing checks the data. */
const OF_ANSWERS: readonly (FindingKind | null)[] = ['no-recovery', 'outage', 'degraded', null]

function underLoad(experiment: string, weakness: Weakness, own: Checkup, other: Checkup): Examination {
  const { finding } = weakness
  const isAboutData = !OF_ANSWERS.includes(finding)
  // A group that has passed a finding on to one of its members may still have this weakness.
  const tells = (row: CheckupRow): boolean =>
    row.state === 'unverified' ? !isAboutData : isJudged(row) && row.state !== 'nothing-new'
  const hasJudged = (id: string): boolean => other.rows.some((row) => row.id === id && tells(row))
  if (!hasJudged(experiment)) return lacking(say.notJudged(experiment), other, ({ id }) => id === experiment)
  // What earlier runs show can take a link or a service out of a group.
  const spared = [weakness.link ?? [], weakness.service ?? []]
    .flat()
    .filter((place) => targetsOf(experiment, own).includes(place) && !targetsOf(experiment, other).includes(place))
  if (spared.length > 0) return notExamined(say.spared(experiment, spared))
  // A recheck starts a fresh system, and only a whole check-up has the earlier faults.
  const after = showingRow(weakness, own).findings.find((one) => one.finding === finding)?.after ?? []
  if (after.length > 0 && (other.subject.again || !after.every(hasJudged))) return notExamined(say.onlyAfter(after))
  // Earlier versions stored no retest at all.
  const needsAge = own.coverage !== undefined && weakness.retest === undefined && after.length === 0
  if (needsAge && other.subject.again) return notExamined(say.onlyAged)
  const dropped = dataPromises(own).filter((one) => !dataPromises(other).includes(one))
  if (isAboutData && finding !== 'wrong-answers' && dropped.length > 0) return notExamined(say.unchecked(dropped))
  return examined(say.judged(experiment))
}

const targetsOf = (experiment: string, { rows }: Checkup): string[] =>
  rows.find(({ id }) => id === experiment)?.target?.split(', ') ?? []

const dataPromises = ({ promises: { keeps_writes, fresh_reads, checks = [] } }: Checkup): string[] => [
  ...(keeps_writes ? ['keepsWrites'] : []),
  ...(fresh_reads ? ['freshReads'] : []),
  ...checks,
]

function callByCall({ request, faults, also = [] }: RetestOf<'call-by-call'>, other: Checkup): Examination {
  const keyOf = (some: readonly BrokenCall[]): string =>
    JSON.stringify(some.map(({ link, call, nth, fault, as = 'reset' }) => [link, call, nth, fault, as]))
  const isSearch = (row: CheckupRow): boolean => experimentOf(row).startsWith('call-by-call')
  // A search lets answers come late only on some links.
  const covers = (tried: BrokenCall[] | null): boolean =>
    tried ? keyOf(tried) === keyOf(faults) : [...faults, ...also].every(({ as }) => as !== 'silence')
  // Earlier versions named each request whose search was unfinished.
  const isCovered = other.coverage
    ? other.coverage.broken.some((one) => one.request === request && covers(one.faults))
    : other.rows.some((row) => isSearch(row) && isJudged(row)) &&
      !other.not_examined?.some(({ kind, names }) => kind === 'requests' && names.includes(request))
  const { call } = faults[0]!
  return isCovered ? examined(say.broken(request, call)) : lacking(say.notBroken(request, call), other, isSearch)
}

/** The questions that show a kind of weakness. Any question can show the other kinds. */
const QUESTIONS: Partial<Record<WeaknessKind, Question[]>> = {
  'long-wait': ['silence'],
  'unprotected-fallback': ['silence'],
  'inner-timeout': ['silence'],
  'head-only-timeout': ['stall'],
  'retry-storm': ['error', 'reset'],
  'retry-after-ignored': ['throttled'],
}

/** These follow from what users get while a whole link fails. */
const OF_USES: readonly WeaknessKind[] = ['fallback-gap', 'hard-dependency', 'new-dependency']

const callsIn = ({ calls, uses }: Coverage, kind: WeaknessKind): CoveredCall[] =>
  OF_USES.includes(kind) ? uses.map((use) => ({ ...use, call: null })) : calls

/** Each call of the retest has to get the questions that it got when it showed the weakness. */
function byFacts(retest: RetestOf<'timeouts'>, weakness: Weakness, own: Checkup, other: Checkup): Examination {
  const { kind } = weakness
  // The other links of the retest only decide who is to blame.
  const blamed = retest.links.filter((link) => link === (weakness.link ?? link))
  const { coverage: now } = other
  const missing = (what: Text): Examination => lacking(what, other, ({ id }) => id === 'timeouts')
  if (now === undefined || (now.traced.length === 0 && now.calls.length === 0)) return missing(say.notMeasured(blamed))
  const requests = retest.requests.filter((name) => now.requests.includes(name))
  const failing = requests.filter((name) => !now.traced.includes(name))
  if (failing.length > 0) return missing(say.notTraced(failing))
  const isMeant = ({ link, request }: CoveredCall): boolean =>
    retest.links.includes(link) && (request === null || requests.length === 0 || requests.includes(request))
  const today = callsIn(now, kind).filter(isMeant)
  const wanted = own.coverage
    ? callsIn(own.coverage, kind).filter(isMeant)
    : today.map((one) => ({ ...one, questions: leastQuestions(kind, one) }))
  const isDropped = ({ request, link, is_fallback }: CoveredCall): boolean =>
    !is_fallback &&
    now.traced.includes(request!) &&
    !now.calls.some((one) => one.request === request && one.link === link)
  const open = wanted.filter((call) => !isDropped(call) && !wasAsked(call, kind, today))
  if (open.length > 0) return missing(say.notMeasured([...new Set(open.map(({ link }) => link))]))
  const onBlamed = wanted.filter(({ link }) => blamed.includes(link))
  if (onBlamed.length > 0 && onBlamed.every(isDropped)) return examined(say.notCalled(requests, blamed))
  const measured = blamed.filter((link) => today.some((one) => one.link === link && one.questions.length > 0))
  return measured.length > 0 ? examined(say.measured(measured)) : missing(say.notMeasured(blamed))
}

/** An earlier version didn't record its questions. */
const leastQuestions = (kind: WeaknessKind, { questions }: CoveredCall): Question[] =>
  QUESTIONS[kind]?.filter((one, at, all) => at === all.length - 1 || questions.includes(one)) ?? ['reset']

/** A fix can rename a call. Another call of the same request on the link then stands for it. */
function wasAsked(before: CoveredCall, kind: WeaknessKind, today: readonly CoveredCall[]): boolean {
  const alike = today.filter(({ request, link }) => request === before.request && link === before.link)
  const same = alike.filter(({ call }) => call === before.call)
  const isOfWait = QUESTIONS[kind] !== undefined
  const isAnswered = (question: Question, { questions, cut_short }: CoveredCall): boolean =>
    questions.includes(question) && !(isOfWait && cut_short?.includes(question))
  return before.questions
    .filter((question) => QUESTIONS[kind]?.includes(question) ?? true)
    .every((question) => (same.length > 0 ? same : alike).some((one) => isAnswered(question, one)))
}
