/** The weaknesses of a link whose damage outlasts its fault although all processes run. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { RequestImpact } from '@shared/run/figures/impact'
import { endsOf } from '@shared/vocabulary/links'
import type { CauseKind } from '@shared/vocabulary/checkup'
import { promisesOf } from '../../base-plan'
import { isPlain } from '../../experiments/experiment'
import { judgedFault } from '../../judged'
import { type Case, type Detected, type Detector, hangs, onEachLink, unrecovered } from '../cause'
import { areWaiting, waitOn } from '../evidence'
import { describeAftermath, newLineOf, situationOf } from '../wording'
import { blameOn, type Damage } from './link-damage'

const { title, seen: say } = message.weaknesses

const KINDS = { aborted: 'aborted-transaction', dead: 'dead-connections' } as const

/** Tells a silent link by how it began, and by whether requests wait or fail at once. */
function kindOf(link: string, { kind }: Damage, victims: RequestImpact[], { broken }: Case): CauseKind {
  if (kind !== 'silent') return KINDS[kind]
  if (broken.startsWithout.includes(link)) return 'never-connects'
  return areWaiting(victims) ? 'blocked' : 'never-calls-again'
}

const lasting = (kind: CauseKind, titleOf: (caller: string, called: string) => Message): Detector =>
  onEachLink(kind, (link, one) => {
    const blame = blameOn(link, one)
    if (blame === null || kindOf(link, blame, blame.victims, one) !== kind) return null
    const { what, victims } = blame
    // During the fault they hung for the same reason, unless their calls took long too.
    const hasWaited = (waitOn(link, one.report)?.ms ?? 0) >= promisesOf(one.basis.description).waitsMs
    const isStuck = kind === 'dead-connections' || (kind === 'blocked' && !hasWaited)
    const following = isStuck ? hangs(one).filter(({ op }) => victims.some(({ name }) => name === op)) : []
    return { ...afterFault(link, what, one, victims), following, title: titleOf(...endsOf(link)) }
  })

export const abortedTransaction = lasting('aborted-transaction', title.abortedTransaction)

export const deadConnections = lasting('dead-connections', title.deadConnections)

export const neverConnects = lasting('never-connects', title.neverConnects)

/** A breaker that stays open looks like this. */
export const neverCallsAgain = lasting('never-calls-again', title.neverCallsAgain)

/** A pool or a semaphore whose slots have leaked looks like this. */
export const blocked = lasting('blocked', title.blocked)

/** @param what a clause about the link, which follows "X was back after 3 s, but" */
export function afterFault(
  link: string,
  what: Message,
  one: Case,
  victims: RequestImpact[],
): Omit<NonNullable<Detected>, 'title'> {
  const { report, experiment } = one
  const { effective_ms: fromMs, undone_ms: toMs } = judgedFault(report)!
  const symptoms = unrecovered(one)
  const [service] = endsOf(link)
  const ms = Math.round((toMs! - fromMs!) / 100) * 100
  const start = isPlain(experiment)
    ? [say.backBut(experiment.service, ms, what)]
    : [situationOf(one), say.backBut(null, ms, what)]
  // A line of its log may be about any of its links that were broken.
  const isOnlyLink = one.broken.links.every((other) => other === link || endsOf(other)[0] !== service)
  const seen = [
    ...start,
    ...describeAftermath(symptoms, one, victims),
    ...(isOnlyLink ? newLineOf(service, report) : []),
  ]
  return { place: link, link, service, symptoms, victims, seen, weight: Number(isPlain(experiment)) }
}
