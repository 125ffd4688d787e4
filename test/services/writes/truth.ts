/** Reads truth.yaml, and scores a result of call by call against it, case by case. Node runs this file without a build. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import type { EffectFinding, Effects } from '../../../src-shared/call-by-call/effects.ts'
import type { FindingKind } from '../../../src-shared/vocabulary/call-by-call.ts'

interface TrueCase {
  bug?: FindingKind[]
  ask?: true
  with?: string[]
}

export interface Case {
  /** the request that it is about */
  name: string
  role: 'bug' | 'twin' | 'harmless'
  /** the kinds of finding that are right; empty unless it is a bug */
  kinds: FindingKind[]
  mayBeAsked: boolean
  /** its own request, and those that prepare it or read its data */
  requests: string[]
}

const BUG_RESULTS = ['found', 'asked', 'warned', 'missed'] as const
const OTHER_RESULTS = ['clean', 'asked', 'accused'] as const

export interface Score extends Case {
  result: (typeof BUG_RESULTS | typeof OTHER_RESULTS)[number]
  /** found or clean, or asked where nobody could decide */
  isRight: boolean
  findings: EffectFinding[]
  questions: EffectFinding[]
}

const TRUTH = parse(readFileSync(join(import.meta.dirname, 'truth.yaml'), 'utf8')) as Record<
  string,
  Record<string, TrueCase>
>

export const SYSTEMS = Object.keys(TRUTH)

export const descriptionOf = (system: string): string => join(import.meta.dirname, `${system}.yaml`)

export function listCases(system: string): Case[] {
  return Object.entries(TRUTH[system]!).flatMap(([name, { bug, ask, with: others = [] }]): Case[] => {
    const requests = [name, ...others]
    const mayBeAsked = ask === true
    if (!bug) return [{ name, role: 'harmless', kinds: [], mayBeAsked, requests }]
    const twins = requests.map((request) => `${request}_twin`)
    return [
      { name, role: 'bug', kinds: bug, mayBeAsked, requests },
      { name: twins[0]!, role: 'twin', kinds: [], mayBeAsked: false, requests: twins },
    ]
  })
}

/** @param effects of a report, with its texts as messages or in English */
export function scoreCases(cases: Case[], effects: Effects): Score[] {
  return cases.map((one) => {
    const isAbout = ({ request, also_in = [] }: EffectFinding): boolean =>
      [request, ...also_in].some((name) => one.requests.includes(name))
    const findings = effects.findings.filter(isAbout)
    const questions = (effects.questions ?? []).filter(isAbout)
    const result = decideResult(one, findings, questions, effects)
    const isRight = result === 'found' || result === 'clean' || (result === 'asked' && one.mayBeAsked)
    return { ...one, result, isRight, findings, questions }
  })
}

/** Returns lines such as "30 bugs: 27 found, 2 asked, 1 warned, 0 missed". */
export function summarize(scores: Score[]): string[] {
  function tally(role: Case['role'], label: string, results: readonly Score['result'][]): string {
    const own = scores.filter((score) => score.role === role)
    const counts = results.map((result) => `${own.filter((score) => score.result === result).length} ${result}`)
    return `${own.length} ${label}: ${counts.join(', ')}`
  }
  return [
    `${tally('bug', 'bugs', BUG_RESULTS)}; ${scores.filter(hasSeveralFindings).length} with more than one finding`,
    tally('twin', 'twins', OTHER_RESULTS),
    tally('harmless', 'look-alikes', OTHER_RESULTS),
    `${scores.filter(({ isRight }) => isRight).length} of ${scores.length} cases are right`,
  ]
}

export const hasSeveralFindings = ({ role, findings }: Score): boolean => role === 'bug' && findings.length > 1

function decideResult(
  one: Case,
  findings: EffectFinding[],
  questions: EffectFinding[],
  effects: Effects,
): Score['result'] {
  if (one.role !== 'bug') {
    if (findings.length > 0) return 'accused'
    return questions.length > 0 ? 'asked' : 'clean'
  }
  const kinds = findings.flatMap(({ kind, also_kinds = [] }) => [kind, ...also_kinds])
  if (kinds.some((kind) => one.kinds.includes(kind))) return 'found'
  if (questions.length > 0) return 'asked'
  return warnsOf(effects, one.name) ? 'warned' : 'missed'
}

/** Whether the result says that it could not judge all of this request. A warning that names no request doesn't count. */
function warnsOf({ inconclusive, not_seen, requests }: Effects, request: string): boolean {
  const isUnfinished = requests.some(({ name, not_tried }) => name === request && not_tried > 0)
  const named = new RegExp(`\\b${request}\\b`)
  return isUnfinished || [inconclusive ?? '', ...not_seen].some((text) => named.test(String(text)))
}
