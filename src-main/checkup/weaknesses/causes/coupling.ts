/** The causes for which a request fails along with a service that the description doesn't say it needs. */
import { message } from '@shared/languages/message'
import type { ExpectationResult } from '@shared/run/report'
import { promisesOf } from '../../base-plan'
import { type Experiment, missingIn } from '../../experiments/experiment'
import { duringFault } from '../../judged'
import { type Case, type WeaknessRule, type Explanation, failures, hangs } from '../cause'
import { badRequestShare, endingOf, symptomNames, affectedRequests } from '../evidence'
import { situationOf, sufferingOf } from '../wording'

const { title, seen: say } = message.weaknesses

/** Whether a request has failed in an experiment in which calls to the service fail at once, so that none piles up. */
const failsWithoutWaits = (request: string, service: string, { observed }: Case): boolean =>
  observed
    .of(request, service)
    .some(({ experiment: { kind }, outcome }) => outcome === 'fails' && (kind === 'down' || kind === 'failing'))

/** These experiments judge only the requests that don't use the service. */
const judgesBystanders = ({ kind }: Experiment): boolean => kind === 'just-in-time' || kind === 'too-late'

function ofBystanders(
  one: Case,
  isMeant: (request: string, service: string) => boolean,
  titleOf: typeof title.spreads,
): Explanation[] {
  const { experiment, observed } = one
  const service = missingIn(experiment)
  if (service === null) return []
  const symptoms = [...failures(one), ...hangs(one)].filter(
    ({ op }) =>
      op !== undefined && (judgesBystanders(experiment) || observed.isBystander(op, service)) && isMeant(op, service),
  )
  const [names, callers] = [symptomNames(symptoms), observed.callersOf(service)]
  const isCleared = callers !== null && !names.some((name) => callers.includes(name))
  const seen = [
    situationOf(one),
    ...sufferingOf(symptoms, one),
    ...(isCleared ? [say.onlyCallers(callers, service)] : []),
  ]
  return [{ place: service, symptoms, title: titleOf(service, names), seen, weight: names.length }]
}

/** A request that doesn't call the service fails with it. A health check that includes dependencies does this. */
export const spreads: WeaknessRule = {
  kind: 'spreads',
  explain: (one) => ofBystanders(one, (request, service) => failsWithoutWaits(request, service, one), title.spreads),
}

/** On a computer that stalls, fewer requests than this are late whatever they call. */
const BAD_SHARE_MIN = 0.2

const isOftenBad = (request: string, { report }: Case): boolean =>
  duringFault(report).some((impact) => impact.name === request && badRequestShare(impact) >= BAD_SHARE_MIN)

/** Such a request suffers while calls to the service wait. Workers or connections that all requests share do this. */
export const crowdsOut: WeaknessRule = {
  kind: 'crowds-out',
  explain(one) {
    const { experiment } = one
    const areCallsWaiting =
      ['silent', 'slow', 'stalled'].includes(experiment.kind) || judgesBystanders(experiment) || hangs(one).length > 0
    return areCallsWaiting ? ofBystanders(one, (request) => isOftenBad(request, one), title.crowdsOut) : []
  },
}

/** Returns the symptoms of requests that failed, and whose dependence on the broken service is this one. */
function failedAs(dependence: 'needed' | 'needless', service: string, one: Case): ExpectationResult[] {
  return failures(one).filter(({ op }) => op !== undefined && one.observed.dependence(op, service) === dependence)
}

/** A request gets by without the service in one kind of fault, but fails in another. */
export const fallbackGap: WeaknessRule = {
  kind: 'fallback-gap',
  explain(one) {
    const { experiment, observed, report } = one
    const service = missingIn(experiment)
    if (service === null) return []
    const symptoms = failures(one).filter(({ op }) => {
      const [impact] = duringFault(report).filter(({ name }) => name === op)
      const hasErrors = impact !== undefined && endingOf(impact) === 'error' && isOftenBad(op!, one)
      return (
        hasErrors && observed.dependence(op!, service) !== 'needed' && observed.survived(op!, service) !== undefined
      )
    })
    const names = symptomNames(symptoms)
    if (names.length === 0) return []
    const other = observed.survived(names[0]!, service)!
    const same = names.filter((name) => observed.survived(name, service) === other)
    const seen = [situationOf(one), ...sufferingOf(symptoms, one), say.gotBy(same, other.name)]
    // A slow answer and none at all end in the same timeout.
    const place = experiment.kind === 'slow' ? `${service}-silent` : experiment.id
    return [{ place, symptoms, title: title.fallbackGap(names, service), seen }]
  },
}

const hasDeclaredNeeds = ({ basis }: Case): boolean => Object.keys(promisesOf(basis.description).needs).length > 0

function ofNeed(symptoms: ExpectationResult[], one: Case): Pick<Explanation, 'symptoms' | 'seen' | 'weight'> {
  const hasErrors = affectedRequests(symptoms, one.report).every((impact) => endingOf(impact) === 'error')
  const weight = Number(hasErrors) * symptomNames(symptoms).length
  return { symptoms, seen: [situationOf(one), ...sufferingOf(symptoms, one)], weight }
}

/** Requests fail without the service, and the description declares no needs. */
export const hardDependency: WeaknessRule = {
  kind: 'hard-dependency',
  explain(one) {
    const service = missingIn(one.experiment)
    if (service === null || hasDeclaredNeeds(one)) return []
    const symptoms = failedAs('needed', service, one)
    return [{ place: service, title: title.hardDependency(symptomNames(symptoms), service), ...ofNeed(symptoms, one) }]
  },
}

/** The same against declared needs. Each request has its own id, so that accepting one doesn't accept the next. */
export const newDependency: WeaknessRule = {
  kind: 'new-dependency',
  explain(one) {
    const service = missingIn(one.experiment)
    if (service === null || !hasDeclaredNeeds(one)) return []
    return [...Map.groupBy(failedAs('needed', service, one), ({ op }) => op!)].map(([request, symptoms]) => {
      const { seen, ...found } = ofNeed(symptoms, one)
      return {
        ...found,
        place: `${request}->${service}`,
        title: title.newDependency(request, service),
        seen: [...seen, say.undeclared(request, service)],
      }
    })
  },
}
