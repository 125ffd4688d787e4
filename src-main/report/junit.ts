/**
 * Writes the expectations of a run as JUnit XML, for CI systems. Elements and attributes follow `junit-10.xsd` of
 * Jenkins' xunit plugin, which refuses all others.
 *
 * GitLab shows only the text of a failure, and Jenkins its message as the headline, so both have the whole sentence.
 * GitLab groups by `classname` and shows only the first of several cases with the same name.
 */
import { gateWords, repeatWords, texts, words } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { markup, type Markup } from '@shared/markup'
import { plain, cellText } from '@shared/result/document'
import {
  headlineOf,
  keyFigures,
  missedObjectives,
  expectationLabel,
  observedText,
  reasonOf,
  summaryOf,
} from '@shared/result/outcome'
import { findingSentence } from '@shared/result/sections/call-by-call'
import { noticedOf, resultOf } from '@shared/checkup/document/rows'
import { omissionsOf, reasonsOf } from '@shared/result/studies/gate'
import { type RepeatModel, spreadText } from '@shared/result/studies/repeat'
import { NONE } from '@shared/result/words/numbers'
import { failuresText, responseFiguresOf } from '@shared/result/words/times'
import { blindSpotNotices, type WithBlindSpots } from '@shared/run/blind-spots'
import { isUsable } from '@shared/run/evidence'
import { type ExpectationResult, hadLoad, type Report, type ReportModel } from '@shared/run/report'
import { askedIn, failsRecheck, isRecheck, metIn } from '@shared/checkup/history/recheck'
import type { Text } from '@shared/languages/text'
import { isFailing } from '@shared/checkup/accepted'
import { type Checkup, type CheckupRow, isJudged, isWeakness } from '@shared/checkup/checkup'
import type { GatedPlan } from '@shared/run/studies/gate'
import type { Repeat } from '@shared/run/studies/repeat'
import type { GateAnswer } from '@shared/vocabulary/studies'

type Outcome = 'passed' | 'failure' | 'error' | 'skipped'

interface Case {
  name: string
  outcome: Outcome
  sentence: string
}

export function renderJunit({ report, timeline, startedAt }: ReportModel): string {
  return junitOf([
    {
      title: report.plan.title,
      startedAt,
      seconds: ((report.effects ?? report.timeouts)?.took_ms ?? Math.max(0, timeline.toMs - timeline.fromMs)) / 1_000,
      properties: [
        { name: words.summary.title, value: headlineOf(report) },
        ...keyFigures(report).map(({ name, value, quantity }) => ({ name, value: plain(cellText(value, quantity)) })),
        ...(hadLoad(report)
          ? [{ name: words.times.failed, value: failuresText(responseFiguresOf(report)) ?? NONE }]
          : []),
        ...missedObjectives(report).map((value) => ({
          name: words.objectives.columns.objective,
          value: String(value),
        })),
        { name: words.reproduce.run, value: report.run },
        { name: words.reproduce.seed, value: String(report.plan.seed) },
      ],
      cases: [...blindCases(report, report.run), ...casesOf(report), ...searchCases(report), ...timeoutCases(report)],
    },
  ])
}

/** The same for a repeat, with one case for each expectation over all its runs. */
export function renderRepeatJunit({ result, tracks }: RepeatModel): string {
  return junitOf([
    {
      title: result.title,
      startedAt: result.started,
      seconds: secondsOf(tracks),
      properties: [
        { name: words.summary.title, value: repeatWords.headline(result) },
        { name: repeatWords.sections.runs, value: result.runs.map(({ run }) => run).join(' ') },
      ],
      cases: [...blindCases(result, result.repeat), ...repeatCases(result)],
    },
  ])
}

/** The same for a gate, with a suite for each plan. */
export function renderGateJunit(plans: readonly GatedPlan[], models: readonly RepeatModel[]): string {
  return junitOf(
    plans.map((plan, i) => {
      const { result, tracks } = models[i]!
      return {
        title: plan.title,
        startedAt: result.started,
        seconds: secondsOf(tracks),
        properties: [
          { name: words.summary.title, value: gateWords.headline[plan.answer] },
          ...omissionsOf(plan).map(({ text }) => ({ name: gateWords.columns.baseline, value: text })),
        ],
        cases: [...blindCases(plan, plan.repeat), ...gateCases(plan)],
      }
    }),
  )
}

/** The same for a check-up, with a case for each experiment. A weakness that doesn't fail the check-up is skipped. */
export function renderCheckupJunit(result: Checkup): string {
  const { checkup, title, started, seconds, summary, rows, weaknesses = [] } = result
  const outcomeOf = (row: CheckupRow): Outcome => {
    if (isFailing(row, result)) return 'failure'
    if (row.state === 'unknown') return 'error'
    return isJudged(row) && !isWeakness(row) ? 'passed' : 'skipped'
  }
  const namedIn = (row: CheckupRow): string[] =>
    weaknesses
      .filter(({ shown_by }) => shown_by.some((one) => one.row === row.id))
      .map((one) => `${one.title} (${one.id}${one.accepted === undefined ? '' : `; accepted: ${one.accepted}`}).`)
  const cases = rows.map((row): Case => ({
    name: row.id,
    outcome: outcomeOf(row),
    sentence: [`${plain(resultOf(row))}:`, noticedOf(row), ...namedIn(row), whereOf({ run: checkup })].join(' '),
  }))
  const properties = [{ name: words.summary.title, value: String(summary) }]
  return junitOf([
    {
      title,
      startedAt: started,
      seconds,
      properties,
      cases: isRecheck(result) ? recheckCases(result) : [...blindCases(result, checkup), ...cases],
    },
  ])
}

/** A recheck has a case for each weakness that it has looked for, or met. */
function recheckCases(result: Checkup): Case[] {
  const outcomes = { gone: 'passed', 'still-there': 'failure', unknown: 'error', obsolete: 'error' } as const
  const caseOf = (name: string, outcome: Outcome, word: string, sentence: Text): Case => ({
    name,
    outcome,
    sentence: `${word}: ${sentence} ${whereOf({ run: result.checkup })}`,
  })
  return [
    ...askedIn(result).map(({ id, answer, sentence }) =>
      caseOf(id, outcomes[answer], texts.recheck.answers[answer], sentence),
    ),
    ...metIn(result).map((one) =>
      caseOf(one.id, failsRecheck(one, result) ? 'failure' : 'skipped', texts.recheck.isNew, one.sentence),
    ),
  ]
}

/** A CI system shows no text for a case that has passed, so the blind spots have a skipped case of their own. */
const blindCases = (result: WithBlindSpots, run: string): Case[] =>
  blindSpotNotices(result).map((notice) => ({
    name: texts.checkups.page.states.unverified.toLowerCase(),
    outcome: 'skipped',
    sentence: `${notice} ${whereOf({ run })}`,
  }))

const secondsOf = (tracks: RepeatModel['tracks']): number => tracks.reduce((sum, { toMs }) => sum + toMs, 0) / 1_000

interface Suite {
  title: string
  startedAt: string
  seconds: number
  properties: readonly { name: string; value: string }[]
  cases: readonly Case[]
}

function junitOf(suites: readonly Suite[]): string {
  const text = markup`<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="faultline" ${totalsOf(
    suites.flatMap(({ cases }) => cases),
    suites.reduce((sum, { seconds }) => sum + seconds, 0),
  )}>
${suites.map(suiteOf)}
</testsuites>
`.text
  return text.replace(FORBIDDEN, '\uFFFD')
}

function suiteOf({ title, startedAt, seconds, properties, cases: given }: Suite): Markup {
  const cases = withUniqueNames(given)
  // A class name ends at its last dot, so the title must not have one.
  const className = `faultline.${title.replaceAll('.', '_')}`
  // Readers add up the times of the cases, so each has an equal part of the run's.
  const drawn = cases.map(
    (one) =>
      markup`<testcase classname="${className}" name="${one.name}" time="${(seconds / cases.length).toFixed(3)}">${bodyOf(one)}</testcase>`,
  )
  return markup`<testsuite name="${title}" timestamp="${startedAt}" skipped="${countOf(cases, 'skipped')}" ${totalsOf(cases, seconds)}>
<properties>
${properties.map(({ name, value }) => markup`<property name="${name}" value="${value}"/>`)}
</properties>
${drawn}
</testsuite>`
}

const countOf = (cases: readonly Case[], outcome: Outcome): number =>
  cases.filter((one) => one.outcome === outcome).length

const totalsOf = (cases: readonly Case[], seconds: number): Markup =>
  markup`tests="${cases.length}" failures="${countOf(cases, 'failure')}" errors="${countOf(cases, 'error')}" time="${seconds.toFixed(3)}"`

/** control characters that XML 1.0 does not allow, not even escaped */
// oxlint-disable-next-line no-control-regex
const FORBIDDEN = /[\u0000-\u0008\u000B\u000C\u000E-\u001F\uFFFE\uFFFF]/g

function bodyOf({ outcome, sentence }: Case): Markup | null {
  switch (outcome) {
    case 'passed':
      return null
    case 'skipped':
      return markup`<skipped message="${sentence}">${sentence}</skipped>`
    case 'failure':
      return markup`<failure message="${sentence}" type="expectation">${sentence}</failure>`
    case 'error':
      return markup`<error message="${sentence}" type="run">${sentence}</error>`
  }
}

/** Returns a case for each expectation, and one for the verdict if no expectation explains it. */
function casesOf(report: Report): Case[] {
  const isBroken = !report.valid || report.end === 'ERRORED'
  const cases = report.expectations.map((one): Case => {
    const name = `${expectationLabel(one)} ${one.expected}`
    if (isBroken) return { name, outcome: 'error', sentence: `${summaryOf(report)} ${whereOf(report)}` }
    return {
      name,
      outcome: one.held === null ? 'skipped' : one.held ? 'passed' : 'failure',
      sentence: sentenceOf(one, report),
    }
  })
  const isExplained =
    report.verdict === 'INCONCLUSIVE'
      ? cases.some(({ outcome }) => outcome !== 'passed' && outcome !== 'failure')
      : cases.length > 0
  const verdict: Case = {
    name: words.summary.title.toLowerCase(),
    outcome: isBroken ? 'error' : 'skipped',
    sentence: `${reasonOf(report)} ${whereOf(report)}`,
  }
  return isExplained ? cases : [...cases, verdict]
}

/**
 * Returns a case for each finding and question of a run that went call by call, and one for each other request. That
 * one passes only if all its faults were tried and judged.
 */
function searchCases(report: Report): Case[] {
  const { requests = [], findings = [], questions = [] } = report.effects ?? {}
  const { caseName, notJudged } = texts.callReport.junit
  const found = findings.map((one): Case => ({
    name: one.id,
    outcome: report.verdict === 'NOT_HELD' ? 'failure' : 'skipped',
    sentence: [plain(findingSentence(one)), ...[one.evidence, one.remedy].map(translated), whereOf(report)].join(' '),
  }))
  const asked = questions.map((one): Case => ({
    name: one.id,
    outcome: 'skipped',
    sentence: [
      texts.openQuestions.asked(translated(one.question)),
      plain(findingSentence(one)),
      translated(one.evidence),
      whereOf(report),
    ].join(' '),
  }))
  const others = requests.filter(
    ({ name }) =>
      ![...findings, ...questions].some(({ request, also_in }) => request === name || also_in?.includes(name)),
  )
  const clean = others.map(({ name, faults, not_tried }): Case => {
    const judged =
      faults.fine + faults.failed_cleanly + faults.failed_but_done + faults.completed_by_repeat + faults.found
    const isClean = judged > 0 && faults.unknown + faults.unconfirmed + not_tried === 0 && report.valid
    return {
      name: caseName(name),
      outcome: isClean ? 'passed' : 'skipped',
      sentence: `${notJudged} ${whereOf(report)}`,
    }
  })
  return [...found, ...asked, ...clean]
}

/** Returns a case for each flag, and one for each other link. That one passes only if all of it was measured. */
function timeoutCases(report: Report): Case[] {
  const { links = [], flags = [], not_measured: gaps = [] } = report.timeouts ?? {}
  const flagged = flags.map(({ kind, link, sentence, remedy }): Case => ({
    name: `${link} ${kind}`,
    outcome: report.verdict === 'NOT_HELD' && report.valid ? 'failure' : 'skipped',
    sentence: [translated(sentence), translated(remedy), whereOf(report)].join(' '),
  }))
  const names = new Set([...links, ...gaps].flatMap(({ link }) => link ?? []))
  const others = [...names].filter((name) => !flags.some(({ link }) => link === name))
  const unflagged = others.map((name): Case => {
    const own = gaps.filter(({ link }) => link === name).map(({ sentence }) => translated(sentence))
    const outcome = own.length === 0 && isUsable(report) ? 'passed' : 'skipped'
    return { name, outcome, sentence: [...own, whereOf(report)].join(' ') }
  })
  return [...flagged, ...unflagged]
}

function repeatCases(result: Repeat): Case[] {
  const { expectations, valid, verdict, summary, repeat } = result
  const where = whereOf({ run: repeat })
  const cases = expectations.map((one): Case => ({
    name: `${expectationLabel(one)} ${one.expected}`,
    outcome: one.missed > 0 ? 'failure' : !valid ? 'error' : one.held === one.of ? 'passed' : 'skipped',
    sentence: `${spreadText(one)} ${where}`,
  }))
  const isExplained = cases.some(({ outcome }) => outcome !== 'passed') || (verdict === 'HELD' && cases.length > 0)
  return isExplained
    ? cases
    : [
        ...cases,
        {
          name: words.summary.title.toLowerCase(),
          outcome: valid ? 'skipped' : 'error',
          sentence: `${summary} ${where}`,
        },
      ]
}

const gateOutcomes = { passed: 'passed', failed: 'failure', open: 'skipped' } as const satisfies Record<
  GateAnswer,
  Outcome
>

function gateCases(plan: GatedPlan): Case[] {
  const reasons = reasonsOf(plan)
  const sentence = (expectation: number | null): string => {
    const own = reasons.filter((one) => one.expectation === expectation)
    const shown = own.length > 0 ? own : reasons.filter((one) => one.expectation === null)
    return [...shown.map(({ text }) => text), whereOf({ run: plan.repeat })].join(' ')
  }
  const cases = plan.expectations.map((one, i): Case => ({
    name: `${expectationLabel(one)} ${one.expected}`,
    outcome: gateOutcomes[one.answer],
    sentence: sentence(i),
  }))
  const isExplained = !reasons.some(({ expectation }) => expectation === null)
  return isExplained
    ? cases
    : [
        ...cases,
        {
          name: words.summary.title.toLowerCase(),
          outcome: plan.runs === 'failed' ? 'failure' : plan.valid ? 'skipped' : 'error',
          sentence: sentence(null),
        },
      ]
}

const sentenceOf = (one: ExpectationResult, report: Report): string =>
  `${expectationLabel(one)}: expected ${one.expected}, ${one.on_failure ? '' : 'observed '}${observedText(one, report)}, n = 1. ${whereOf(report)}`

const whereOf = ({ run }: Pick<Report, 'run'>): string => `Report: faultline report ${run}`

function withUniqueNames(cases: readonly Case[]): Case[] {
  return cases.map((one, i) => {
    const before = cases.slice(0, i).filter(({ name }) => name === one.name).length
    return before === 0 ? one : { ...one, name: `${one.name} (${before + 1})` }
  })
}
