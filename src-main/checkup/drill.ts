/** Turns a weakness into a drill: the experiment that showed it, with a fault that lasts, a story and a remedy. */
import { stringify } from 'yaml'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import { applyEdits, removeValue, setValue } from '@shared/yaml/edit'
import { parsePlan } from '@shared/plan/parse'
import type { Plan, TimelineEntry } from '@shared/plan/plan'
import { formatDuration } from '@shared/yaml/units'
import { SENTENCE_CHARS_MAX, SERVICE_CHARS_MAX } from '@shared/plan/sections/fields'
import { checkupCommand, preventedBy } from '@shared/checkup/document/rows'
import type { RequestImpact } from '@shared/run/figures/impact'
import { endsOf } from '@shared/vocabulary/links'
import { objectiveOf } from '@shared/run/figures/slo'
import { isWrongAnswer } from '@shared/run/figures/wrong-answer'
import type { Report } from '@shared/run/report'
import type { Checkup, CheckupRow, Finding } from '@shared/checkup/checkup'
import type { Weakness } from '@shared/checkup/weaknesses'
import { descriptionFor, type Systems } from '@shared/descriptions/in-plan'
import { servicesUsing } from '@shared/descriptions/setting-use'
import type { FindingKind, WeaknessKind } from '@shared/vocabulary/checkup'
import { inLine } from './base-plan'
import { TIMEOUTS_ID } from './experiments/experiment'
import { experimentUnderLoad, isMetByUsers } from './facts/under-load'
import { duringFault, judgedFault } from './judged'
import { aftermathIn, endingOf, isHurt } from './weaknesses/evidence'

const { refusals } = message.ownDrills
const { story } = texts.ownDrills

/** The plan of the drill, or why there is none. */
export type WeaknessDrill = { text: string } | { refusal: Message }

export interface Sources {
  checkup: Checkup
  /** returns null for a run that is gone */
  reportOf: (run: string) => Report | null
  systems: Systems
  /** returns the plan that its experiments share, from today's description, or why there is none */
  basePlan: () => string | { refusal: Message }
}

/** Only a check of the data shows these, after the run. */
const IN_DATA: readonly (FindingKind | null)[] = ['lost-writes', 'done-twice', 'half-done', 'stale-reads']
/** Users would notice the fault of these experiments, but they would notice the same without the weakness. */
const BETWEEN_SERVICES: readonly WeaknessKind[] = [
  'inner-timeout',
  'retry-storm',
  'reconnect-storm',
  'retry-after-ignored',
  'ignores-stop',
]
/** What users notice of a weakness that no load has shown; for the other kinds, errors. */
const SYMPTOMS: Partial<Record<WeaknessKind, keyof typeof story.complaints>> = {
  'long-wait': 'wait',
  'head-only-timeout': 'wait',
  'unprotected-fallback': 'wait',
  blocked: 'wait',
  'wrong-answers': 'wrong',
}
/** Bad requests have to exceed the error budget by this factor, so that every few seconds miss the objective. */
const BURN_MIN = 3
/** Settings help in a drill if they were seen to save this ratio of the bad requests. */
const SAVED_MIN = 0.2
const INCIDENT_MS = 150_000
/** A fault that is in force this long before the judged one ends lasts as long as that one. */
const WITH_JUDGED_MS = 500
/** from the start of the symptom */
const [MESSAGE_MS, REMEDY_MS] = [12_000, 25_000]

/** Takes the first experiment that makes a drill, beginning with the one that the weakness describes. A load comes first. */
export function drillOfWeakness(weakness: Weakness, sources: Sources): WeaknessDrill {
  if (BETWEEN_SERVICES.includes(weakness.kind)) return { refusal: refusals.betweenServices }
  const drills = weakness.shown_by
    .map(({ row, finding }) => ({ row: sources.checkup.rows.find(({ id }) => id === row)!, finding }))
    .toSorted((a, b) => Number(b.row.runs.includes(weakness.run)) - Number(a.row.runs.includes(weakness.run)))
    .toSorted((a, b) => Number(a.row.experiment === TIMEOUTS_ID) - Number(b.row.experiment === TIMEOUTS_ID))
    .map(({ row, finding }) => {
      const trial =
        row.experiment === TIMEOUTS_ID ? trialOfFacts(weakness, row, sources) : trialOf(weakness, row, finding, sources)
      return 'refusal' in trial ? trial : { text: planOf(trial, sources) }
    })
  return drills.find((one) => 'text' in one) ?? drills[0]!
}

/** An experiment whose symptom a trainee would see. */
interface Trial {
  weakness: Weakness
  /** of the experiment */
  name: Text
  /** of its plan */
  text: string
  plan: Plan
  found: Finding | undefined
  /** null = it has not run, because single requests have shown the weakness */
  report: Report | null
  /** the symptom outlasts the fault, which therefore ends as in the experiment */
  isAftermath: boolean
  /** the faults that last for the whole incident */
  lasting: TimelineEntry[]
  /** when the symptom begins, since the first fault */
  fromMs: number
}

function trialOf(
  weakness: Weakness,
  row: CheckupRow,
  finding: FindingKind | null,
  { reportOf, systems }: Sources,
): Trial | { refusal: Message } {
  const found = row.findings.find((one) => one.finding === finding)
  const report = reportOf(found?.run ?? row.runs[0] ?? weakness.run)
  if (report === null || row.plan === null) return { refusal: refusals.noRun }
  if (report.effects) return { refusal: refusals.singleCall }
  if (IN_DATA.includes(finding)) return { refusal: refusals.inData }
  if (found?.only_warm) return { refusal: refusals.onlyWarm }
  const plan = parsed(row.plan, systems)
  if ('refusal' in plan) return plan
  const fault = judgedFault(report)
  const judged = plan.timeline.find(({ id }) => id === fault?.id)
  if (!fault || !judged) return { refusal: refusals.noFault }

  const isAftermath = finding === 'no-recovery'
  const isNoticed = report.impact?.some(({ requests }) => requests.length > 0)
    ? badShareIn(report, isAftermath) >= BURN_MIN * (1 - objectiveOf(plan))
    : fault.onset_ms !== null
  if (!isNoticed) return { refusal: refusals.unnoticed }
  const times = timesOf(plan, judged, isAftermath)
  const hasHealed =
    weakness.kind === 'slow-failover' || (fault.restored_ms ?? Infinity) < (fault.undone_ms ?? 0) - WITH_JUDGED_MS
  if (!isAftermath && (!times.lasting.length || hasHealed)) return { refusal: refusals.brief }
  return { weakness, name: row.name, text: row.plan, plan, found, report, ...times }
}

/** Single requests have shown the weakness, so the drill has the experiment that puts a load through the same fault. */
function trialOfFacts(weakness: Weakness, row: CheckupRow, sources: Sources): Trial | { refusal: Message } {
  const { checkup, reportOf, systems } = sources
  const timeouts = reportOf(row.runs[0]!)?.timeouts
  if (!timeouts) return { refusal: refusals.noRun }
  const text = sources.basePlan()
  if (typeof text !== 'string') return text
  const base = parsed(text, systems)
  if ('refusal' in base) return base
  const experiment = experimentUnderLoad(weakness, timeouts, { text, plan: base }, systems)
  if (experiment === null) return { refusal: refusals.singleCall }
  if (!isMetByUsers(weakness, timeouts))
    return { refusal: message.checkupFacts.underLoad(checkupCommand(checkup.subject, weakness.under_load!)) }
  const plan = parsed(experiment.text, systems)
  if ('refusal' in plan) return plan
  const judged = plan.timeline.find(({ id }) => id === weakness.under_load)
  if (!judged) return { refusal: refusals.noFault }
  const times = timesOf(plan, judged, weakness.finding === 'no-recovery')
  return { weakness, ...experiment, plan, found: undefined, report: null, ...times }
}

function parsed(text: string, systems: Systems): Plan | { refusal: Message } {
  const { plan, problems } = parsePlan(text, systems)
  return plan ?? { refusal: refusals.changed(problems.find(({ severity }) => severity === 'error')!.message) }
}

function timesOf(
  plan: Plan,
  judged: TimelineEntry,
  isAftermath: boolean,
): Pick<Trial, 'isAftermath' | 'lasting' | 'fromMs'> {
  const endMs = endOf(judged)
  if (isAftermath) return { isAftermath, lasting: [], fromMs: endMs }
  const lasting = plan.timeline.filter((one) => endOf(one) > endMs - WITH_JUDGED_MS && !endsByItself(one))
  return { isAftermath, lasting, fromMs: judged.atMs }
}

const endOf = ({ atMs, forMs }: TimelineEntry): number => (typeof forMs === 'number' ? atMs + forMs : atMs)

/** Whether a fault is over after a moment, however long its entry lasts. */
const endsByItself = ({ fault, values }: TimelineEntry): boolean =>
  fault === 'rolling-restart' || typeof values['restart'] === 'number'

const requestsIn = (report: Report, isAftermath: boolean): RequestImpact[] =>
  isAftermath ? (aftermathIn(report)?.requests ?? []) : duringFault(report)

/** Returns the ratio of all requests that missed the objective during the fault, or after it. */
function badShareIn(report: Report, isAftermath: boolean): number {
  const requests = requestsIn(report, isAftermath)
  const sum = (key: 'good' | 'total'): number => requests.reduce((all, one) => all + one[key], 0)
  return sum('total') === 0 ? 0 : 1 - sum('good') / sum('total')
}

/** The objective stays that of the check-up, which the requests were seen to miss. */
function planOf(trial: Trial, sources: Sources): string {
  const { weakness, plan, report, lasting, fromMs } = trial
  const rates = (report ?? sources.checkup).warm_up?.rates
  const values = {
    title: inLine(translated(weakness.title)),
    phases: inLine({ warmup: '1s', baseline: '60s', faults: formatDuration(fromMs + INCIDENT_MS), recovery: '60s' }),
    'slos[0].name': 'availability',
    // A drill has no warm-up that could find the rates again.
    ...Object.fromEntries(
      plan.loads.map(({ name, ratePerS }, i) => [`load[${i}].rate`, `${rates?.[name] ?? ratePerS}/s`]),
    ),
  }
  const removed = ['expect', 'alerts', ...lasting.map((one) => `timeline[${plan.timeline.indexOf(one)}].for`)]
  const text = applyEdits(trial.text, [
    ...Object.entries(values).map(
      ([path, value]) =>
        (now: string) =>
          setValue(now, path, value),
    ),
    ...removed.map((path) => (now: string) => removeValue(now, path)),
  ])
  const withRemedy = (remedy: Remedy | null): string =>
    text + stringify({ drill: sectionOf(trial, remedy, sources) }, { lineWidth: 0 })
  // Not every system allows every action.
  const allowed = remediesOf(trial, sources).find((one) => parsePlan(withRemedy(one), sources.systems).plan)
  return withRemedy(allowed ?? null)
}

function sectionOf(trial: Trial, remedy: Remedy | null, { checkup, systems }: Sources): object {
  const { weakness, name, found, plan, isAftermath, fromMs } = trial
  const { sentences } = texts.grammar
  const [experiment, evidence] = [translated(name), translated(weakness.sentence)]
  const advice = weakness.advice === undefined ? [] : [translated(weakness.advice)]
  const fixes = [...(remedy ? [remedy.sentence] : []), ...(found ? preventedBy(found) : []), ...advice]
  const at = formatDuration(fromMs + REMEDY_MS)
  return {
    service: (descriptionFor(plan, systems)?.name ?? checkup.system).slice(0, SERVICE_CHARS_MAX),
    level: isAftermath || plan.timeline.length > 1 ? 2 : 1,
    brief: story.brief,
    messages: [{ after: formatDuration(fromMs + MESSAGE_MS), from: story.support, text: cut(complaintOf(trial)) }],
    cause: cut(story.cause(translated(weakness.title), evidence.includes(experiment) ? null : experiment, evidence)),
    ...(fixes.length > 0 && { remedy: cut(sentences(fixes)) }),
    ...(advice.length > 0 && { lesson: cut(sentences(advice)) }),
    ...(remedy && { steps: remedy.faults.map((keys, i) => ({ id: `remedy-${i + 1}`, at, ...keys })) }),
  }
}

const cut = (text: string): string => text.slice(0, SENTENCE_CHARS_MAX)

/** Says what users notice, and nothing about the services. */
function complaintOf({ weakness: { kind, requests }, report, isAftermath }: Trial): string {
  if (report === null) return story.complaints[SYMPTOMS[kind] ?? 'error'](requests)
  const hurt = requestsIn(report, isAftermath).filter(isHurt)
  // An answer that was only late in the experiment may never come while the fault lasts, so both are a wait.
  const symptomOf = (one: RequestImpact) =>
    one.error && isWrongAnswer(one.error) ? 'wrong' : endingOf(one) === 'error' ? 'error' : 'wait'
  const complaints = [...Map.groupBy(hurt, symptomOf)].map(([symptom, some]) =>
    story.complaints[symptom](some.map(({ name }) => name)),
  )
  return complaints.length === 0 ? story.complaint : texts.grammar.sentences(complaints)
}

/** What a trainee can do while the incident lasts. */
interface Remedy {
  sentence: string
  faults: object[]
}

/** Returns the remedies that are known to help, the best first. */
function remediesOf(trial: Trial, sources: Sources): Remedy[] {
  const { weakness, lasting, isAftermath } = trial
  const restart = (target: string) => ({ for: '5s', fault: 'restart', down: '0s', target })
  const stopped = lasting.filter(({ fault }) => fault === 'crash' || fault === 'pause')
  // Without a blamed link, these have only the place of the fault, which a restart may not heal.
  const isVague = ['no-recovery', 'lost-writes', 'lasting-overload'].includes(weakness.kind)
  const isBlamed = !isVague || Boolean(weakness.link && weakness.service)
  const stuck = isAftermath && isBlamed ? (weakness.service ?? (weakness.link && endsOf(weakness.link)[0])) : undefined
  return [
    ...(stopped.length > 0 && stopped.length === lasting.length
      ? [
          {
            sentence: story.restart(stopped.map(({ target }) => target.text)),
            faults: stopped.map(({ id }) => restart(`same as ${id}`)),
          },
        ]
      : []),
    ...(stuck ? [{ sentence: story.restart([stuck]), faults: [restart(stuck)] }] : []),
    ...deploymentsOf(trial, sources),
  ]
}

/** Settings that only turn a long wait into a quick error prevent a finding, but save no request. */
function deploymentsOf({ found, plan, report, isAftermath }: Trial, { reportOf, systems }: Sources): Remedy[] {
  const description = descriptionFor(plan, systems)
  if (!found || !report || !description) return []
  const savesRequests = (run: string): boolean => {
    const remedied = reportOf(run)
    return remedied !== null && badShareIn(remedied, isAftermath) < badShareIn(report, isAftermath) * (1 - SAVED_MIN)
  }
  return found.remedies
    .filter(({ prevents, runs }) => prevents && runs.every(savesRequests))
    .flatMap(({ settings }) => {
      const uses = Object.entries(settings).flatMap((setting) =>
        servicesUsing(description, setting[0]).map((service) => ({ service, setting })),
      )
      const faults = [...Map.groupBy(uses, ({ service }) => service)].map(([target, own]) => ({
        fault: 'deploy',
        target,
        settings: Object.fromEntries(own.map(({ setting }) => setting)),
      }))
      const sentence = story.deploy(Object.entries(settings).map((one) => one.join('=')))
      return faults.length === 0 ? [] : { sentence, faults }
    })
}
