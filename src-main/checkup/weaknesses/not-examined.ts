/** Lists what a check-up says nothing about. */
import { message } from '@shared/languages/message'
import { has } from '@shared/plan/capabilities'
import { requestsSent } from '@shared/workload/workload'
import { type CheckupRow, isJudged } from '@shared/checkup/checkup'
import type { NotExamined } from '@shared/checkup/weaknesses'
import { unreadSentences } from '@shared/protocols/unread'
import { hasCalls } from '@shared/run/figures/impact'
import { feedsIn, promisesOf } from '../base-plan'
import { dataKept } from '../experiments/expectations'
import type { Basis } from '../experiments/experiment'
import type { ExperimentRuns } from '../rows'

const say = message.weaknesses.notExamined

/** More reasons than this are left to the rows. */
const REASONS_MAX = 6

export const notExamined = (
  rows: readonly CheckupRow[],
  attempts: readonly ExperimentRuns[],
  basis: Basis,
): NotExamined[] => [
  ...experiments(rows),
  ...links(attempts, basis),
  ...requests(basis),
  ...data(basis),
  { kind: 'faults', names: [], sentence: say.faults },
]

function experiments(rows: readonly CheckupRow[]): NotExamined[] {
  const open = rows.filter((row) => !isJudged(row))
  const alike = [...Map.groupBy(open, ({ sentence }) => String(sentence)).values()].sort((a, b) => b.length - a.length)
  const idsOf = (some: CheckupRow[]): string[] => some.map(({ id }) => id)
  const explained = alike.slice(0, REASONS_MAX).flatMap((same) => {
    const { state, sentence } = same[0]!
    return listed('experiments', idsOf(same), (ids) =>
      say.experiments(ids, state === 'waiting' ? say.notRun : sentence),
    )
  })
  return [...explained, ...listed('experiments', idsOf(alike.slice(REASONS_MAX).flat()), say.moreExperiments)]
}

function links(attempts: readonly ExperimentRuns[], { control }: Basis): NotExamined[] {
  const unused = control?.unused_links ?? []
  const unread = (control?.links ?? [])
    .filter((one) => one.unread && !unused.includes(one.link))
    .map((one) => ({ ...one, isPart: hasCalls(one) }))
  const usersOf = (link: string): string[] =>
    attempts.flatMap(({ id, runs }) =>
      runs.some(({ report }) => report.faults.length > 0 && report.unused_links?.includes(link) === false) ? id : [],
    )
  const fallbacks = unused.filter((link) => usersOf(link).length > 0)
  const idle = unused.filter((link) => !fallbacks.includes(link))
  return [
    ...listed('links', idle, message.checkups.page.unused),
    ...listed('links', fallbacks, (names) => say.onlyInFaults(names, [...new Set(names.flatMap(usersOf))])),
    ...listed('links', feedsIn(control), say.feeds),
    ...listed(
      'links',
      unread.map(({ link }) => link),
      (names) => message.grammar.sentences([say.unread(names), ...unreadSentences(unread)]),
    ),
  ]
}

function requests({ plan, control }: Basis): NotExamined[] {
  if (control === null || !has(plan, 'named-requests')) return []
  const sent = (control.by_request ?? []).filter((one) => one.requests.total > 0).map(({ name }) => name)
  const judged = requestsSent(plan).map(({ name }) => name)
  const others = plan.workload.requests.filter(({ name }) => !judged.includes(name) || !sent.includes(name))
  const namesOf = (isSetup: boolean): string[] =>
    others.filter((one) => !!one.isSetup === isSetup).map(({ name }) => name)
  return [...listed('requests', namesOf(false), say.unsent), ...listed('requests', namesOf(true), say.setup)]
}

function data(basis: Basis): NotExamined[] {
  const { plan, description, control } = basis
  const kept = dataKept(basis)
  if (control === null || !promisesOf(description).keepsWrites) return []
  if (!has(plan, 'named-requests'))
    return kept.length > 0 ? [] : [{ kind: 'data', names: [], sentence: say.unreadable }]
  const checks = (plan.workload.checks ?? []).filter(({ name }) => kept.some(({ check }) => check === name))
  // A check that names no request may be about any of them.
  if (checks.some(({ each }) => each === undefined)) return []
  const writes = requestsSent(plan).filter(({ name, isRead }) => !isRead && !checks.some(({ each }) => each === name))
  return listed(
    'data',
    writes.map(({ name }) => name),
    say.unchecked,
  )
}

const listed = (
  kind: NotExamined['kind'],
  names: string[],
  sentenceOf: (names: string[]) => NotExamined['sentence'],
): NotExamined[] => (names.length === 0 ? [] : [{ kind, names, sentence: sentenceOf(names) }])
