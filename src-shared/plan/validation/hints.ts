/**
 * Finds what a valid plan may not mean: faults that no expectation covers, and a second `leader` that could be either
 * of two nodes. The planner and `plan check` show these warnings while a plan is written; a run doesn't repeat them.
 */
import type { Document } from 'yaml'
import { message } from '../../languages/message'
import type { Systems } from '../../descriptions/in-plan'
import { metrics } from '../expectations/metrics'
import { outlineOf } from '../parse'
import type { Expectation, FaultSpec, Plan, TimelineEntry } from '../plan'
import type { Problem, Source } from '../../yaml/source'
import { sortProblems } from '../../yaml/syntax'
import { CURRENT_LEADER, parseTarget } from '../targets/targets'
import { faultTimes } from '../time/phases'
import { MONKEY, unfold } from '../time/unfold'
import { uncheckedClaimOf } from './hypothesis'
import { clashes } from './overlap'

/** A warning names at most this many faults. */
const NAMES_MAX = 4

/** Returns none for a plan with errors. */
export function hintsOf(text: string, systems: Systems): Problem[] {
  const outline = outlineOf(text.replace(/^\uFEFF/, ''), systems)
  if (!outline?.plan || outline.source.hasErrors()) return []
  const { plan, document, source } = outline
  const known = source.problems.length
  // Comparisons and drills need no expectations.
  if (!document.has('compare') && !document.has('drill')) checkCoverage(plan, source)
  checkLeaders(plan, document, source)
  return sortProblems(source.problems.slice(known))
}

/** Warns once, of all faults of the phase `faults` whose impact decides nothing. Those of other phases prepare or repair. */
function checkCoverage(plan: Plan, source: Source): void {
  if (uncheckedClaimOf(plan)) return // the fix of that warning covers them
  const faults = unfold(plan, plan.seed)
  const missed = faults.filter(
    (fault) => fault.phase === 'faults' && !plan.expect.some((expectation) => covers(expectation, fault, faults, plan)),
  )
  const entries = [...new Set(missed.map(({ entry }) => entry))]
  const [first] = entries
  if (first === undefined) return
  const scope = entries.length === 1 ? `fault: ${first}, during: fault` : 'phase: faults'
  source.warn(
    first === MONKEY ? MONKEY : `timeline[${plan.timeline.findIndex(({ id }) => id === first)}]`,
    message.intent.uncovered(entries.slice(0, NAMES_MAX), Math.max(0, entries.length - NAMES_MAX)),
    `{ metric: availability, ${scope}, is: ">= 95%" }`,
    { addsTo: 'expect' },
  )
}

/** A hypothesis about the data, for which the checks of the history are the fitting expectations. */
const ABOUT_DATA = /\blos[est]|stale|lineariz|consisten|acknowledged|丢|确认|一致|过期|陈旧/i

/** Whether an expectation measures a time in which a fault of the phase `faults` is active, or the recovery. */
function covers(expectation: Expectation, fault: FaultSpec, faults: readonly FaultSpec[], plan: Plan): boolean {
  if (expectation.metric === 'check') return true // without acknowledged requests, it is unknown
  // A cluster that answers nothing passes these checks.
  if (metrics[expectation.metric].isProof) return ABOUT_DATA.test(plan.hypothesis ?? '')
  if (expectation.fault === null) return expectation.phase !== 'warmup' && expectation.phase !== 'baseline'
  const own = faultTimes(fault, plan)
  return faults
    .filter(({ entry }) => entry === expectation.fault)
    .map((named) => faultTimes(named, plan))
    .some(({ atMs, untilMs }) => atMs < own.untilMs && own.atMs < untilMs)
}

/** Asks about each `leader` that follows a fault on the leader, because that fault may have deposed it. */
function checkLeaders(plan: Plan, document: Document, source: Source): void {
  const startOf = (entry: TimelineEntry): number => faultTimes(entry, plan).atMs
  const timed = plan.timeline.filter(({ when }) => when === null).toSorted((a, b) => startOf(a) - startOf(b))
  const onLeader = timed.flatMap((entry) => {
    const { nodes, services } = plan.cluster
    const same = parseTarget(`same as ${entry.id}`, nodes, new Map([[entry.id, entry.target.text]]), services)
    return same.ok && same.value.kind === 'same' && same.value.of.kind === 'leader' ? [{ entry, same: same.value }] : []
  })
  plan.timeline.forEach((later, index) => {
    if (later.when !== null || document.getIn(['timeline', index, 'target']) !== 'leader') return
    const earlier = onLeader.findLast(({ entry }) => startOf(entry) + (entry.repeat?.spreadMs ?? 0) < startOf(later))
    // A node that is still down can't be meant.
    if (!earlier || clashes(plan, [earlier.entry, { ...later, target: earlier.same }]).length > 0) return
    source.warn(
      `timeline[${index}].target`,
      message.intent.whichLeader(later.id, earlier.entry.id),
      `${earlier.same.text} | ${CURRENT_LEADER}`,
    )
  })
}
