/** Selects the experiments of a check-up: those that a person has chosen, or else those worth a run, and those that they need. */
import type { Plan } from '@shared/plan/plan'
import { type CheckupSubject, isAmong, isSelected } from '@shared/checkup/checkup'
import { batteryOf, probeOf } from './battery'
import { CONTROL } from './experiments/control'
import { type Demand, type Experiment, type EarlierResults, TIMEOUTS_ID } from './experiments/experiment'
import { withoutMeasured } from './experiments/expectations'
import { isOneAtATime, type Scope, searchAgain, timeoutsRun } from './experiments/one-at-a-time'
import { linksTowards } from './paths'

/** Faults with these demands last as long as they do, however long a failover takes. */
const OWN_LENGTH: readonly Demand['kind'][] = ['steady', 'dependency', 'restart', 'recovery']

interface ExperimentSelection {
  /** in the order of their rows. The first has no fault */
  experiments: Experiment[]
  /** the id of the one that shows how long faults on nodes have to last; undefined = none needs that */
  probe: string | undefined
  /** false = only single requests are sent, so the run without a fault is not needed */
  hasLoad: boolean
}

interface Choice extends Pick<CheckupSubject, 'only' | 'again'> {
  /** whether a remedy has to be tried in an experiment, which then runs as if it were named */
  remedied?(experiment: Experiment): boolean
}

/** @param formerPlan the plan before a run has shown the protocol of a service. A person may have named its experiments */
export function selectExperiments(
  plan: Plan,
  choice: Choice,
  seen: EarlierResults,
  formerPlan?: Plan,
): ExperimentSelection {
  const own = batteryOf(plan, seen)
  const former = (formerPlan ? batteryOf(formerPlan, seen) : []).filter(({ id }) => !own.some((one) => one.id === id))
  const known = [...own, ...former.map((one) => ({ ...one, onlyIfNamed: true }))]
  const battery = [...known, ...droppedFrom(known, choice, plan)]
  const chosen = battery.filter((one) => isChosen(one, choice, seen))
  const selected = new Set(chosen)
  // A set is iterated in the order of insertion, including what is added on the way.
  for (const { after } of selected) for (const one of battery) if (after?.includes(one.id)) selected.add(one)
  const probe = [...selected].some(({ demand }) => !OWN_LENGTH.includes(demand.kind)) ? probeOf(battery) : undefined
  const scope = scopeOf(chosen, [...selected], choice, plan)
  const isRetested = choice.again?.some(({ retest }) => retest.kind === 'timeouts')
  const experiments = battery
    .filter((one) => one === CONTROL || one === probe || selected.has(one) || (isRetested && one.id === TIMEOUTS_ID))
    .map((one) => (one.id === TIMEOUTS_ID ? timeoutsRun(scope) : (isNamed(one, choice) ? byItself : abridged)(one)))
  const searches = (choice.again ?? []).flatMap(({ retest }, at) =>
    retest.kind === 'call-by-call' ? searchAgain(retest, at + 1) : [],
  )
  return {
    experiments: [...experiments, ...searches],
    probe: probe?.id,
    hasLoad: [...selected].some((one) => !isOneAtATime(one)),
  }
}

/** Earlier runs can take an experiment out of the battery. It stays if a pattern or a retest has selected nothing else. */
function droppedFrom(known: readonly Experiment[], { only, again }: Choice, plan: Plan): Experiment[] {
  const patterns = again?.flatMap(({ retest }) => (retest.kind === 'load' ? retest.experiment : [])) ?? only
  const idle = patterns.filter((pattern) => !known.some(({ id }) => isSelected(id, pattern)))
  return idle.length > 0 ? batteryOf(plan).filter(({ id }) => isAmong(id, idle)) : []
}

/** An experiment that has run keeps its row, even if a later run makes it needless. */
function isChosen(experiment: Experiment, { only, again, remedied }: Choice, seen: EarlierResults): boolean {
  const { id, onlyIfNamed } = experiment
  if (again) return again.some(({ retest }) => retest.kind === 'load' && retest.experiment === id)
  if (only.length > 0) return isAmong(id, only)
  return !onlyIfNamed || Boolean(seen.runs.get(id)?.length) || remedied?.(experiment) === true
}

const isNamed = (experiment: Experiment, { only, again, remedied }: Choice): boolean =>
  again !== undefined || only.length > 0 || remedied?.(experiment) === true

/** A named experiment stands in for no group. */
const byItself = (one: Experiment): Experiment => ({ ...one, rank: undefined })

/** What single requests have found would otherwise be found again, and would need a second run. */
const abridged = (one: Experiment): Experiment =>
  one.isMeasured ? { ...one, expect: (trial) => withoutMeasured(one.expect(trial), one.service, trial) } : one

/** Returns the calls whose timeouts the selected experiments and the retests need. */
function scopeOf(chosen: Experiment[], selected: Experiment[], { again = [] }: Choice, plan: Plan): Scope {
  const needing = selected.filter(({ after }) => after?.includes(TIMEOUTS_ID))
  if (chosen.some(({ id }) => id === TIMEOUTS_ID) || needing.some(({ service }) => service === null)) return {}
  const retests = again.flatMap(({ retest }) => (retest.kind === 'timeouts' ? retest : []))
  const links = [...needing.flatMap((one) => linksAround(one, plan)), ...retests.flatMap(({ links: own }) => own)]
  const requests = retests.flatMap(({ requests: own }) => own)
  const areRequestsKnown = needing.length === 0 && retests.every(({ requests: own }) => own.length > 0)
  return {
    ...(links.length > 0 && { links: [...new Set(links)] }),
    ...(areRequestsKnown && { requests: [...new Set(requests)] }),
  }
}

const linksAround = ({ service, links = [], link }: Experiment, plan: Plan): string[] => [
  ...linksTowards(service!, plan),
  ...links,
  ...(link ? [link] : []),
]
