/** Finds the errors that services answered and logged, if these were new since the baseline. */
import { findFault } from '@shared/plan/faults'
import { traitsOf } from '@shared/protocols/protocols'
import { isIn } from '@shared/run/figures/fault-spans'
import { endsOf } from '@shared/vocabulary/links'
import { newLinesIn } from '@shared/run/figures/new-lines'
import type { ServiceFact } from '@shared/run/figures/service-facts'
import { patternOf, type ProcessLine, readsAsTrouble } from '@shared/run/records/logs'
import { type Interval, lengthMs } from '../intervals'
import { errorOf, isFailed } from '../requests'
import { requestsByService, type ServicesContext } from './context'
import { endsIn } from './exits'
import { lastOf, newTraces } from './logged-traces'

interface Answer {
  atMs: number
  request: string
  error: string
}

export function answersToUsers(context: ServicesContext): ServiceFact[] {
  const madeUp = madeUpAnswers(context)
  return [...requestsByService(context)].flatMap(([service, requests]) => {
    const answers = requests
      .filter((request) => isFailed(request) && request.status !== undefined)
      .filter(
        ({ status, sentMs, settledMs }) =>
          !madeUp.some((one) => one.status === status && sentMs < one.toMs && settledMs >= one.fromMs),
      )
      .map((request) => ({ atMs: request.settledMs, request: request.op, error: errorOf(request) }))
    return commonest({ service }, answers, context)
  })
}

export const answersToCallers = (context: ServicesContext): ServiceFact[] =>
  [...context.calls].flatMap(([link, { errors }]) => {
    const [caller, service] = endsOf(link)
    const answers = errors.map(({ atMs, request, status, error, protocol }) => ({
      atMs,
      request: request!,
      error: !error ? String(status) : traitsOf(protocol).namesStatuses ? error : `${status} with ${error}`,
    }))
    return commonest({ service, caller }, answers, context)
  })

/** Returns when a fault answered users in place of a service, and with which status. */
function madeUpAnswers({ plan, run, results, faults }: ServicesContext): (Interval & { status: number })[] {
  const names = plan.cluster.services.flatMap(({ name, nodes }) => [name, ...nodes])
  const isBetweenServices = (target: string): boolean => target.includes('->') && names.includes(endsOf(target)[0])
  return results.flatMap(({ id, fault, targets, requested_ms: fromMs, undone_ms: toMs }) => {
    const key = findFault(fault)?.statusParameter
    if (!key || fromMs === null || targets.every(isBetweenServices)) return []
    const status = Number(faults.find((one) => one.id === id)?.parameters.find(({ name }) => name === key)?.value)
    return Number.isNaN(status) ? [] : [{ fromMs, toMs: toMs ?? run.horizonMs, status }]
  })
}

/** An error that the baseline had too is notable from this count on, and from this many times its rate there. */
const KNOWN_COUNT_MIN = 10
const TIMES_BASELINE = 3

function commonest(
  about: { service: string; caller?: string },
  answers: Answer[],
  context: ServicesContext,
): ServiceFact[] {
  const { baseline, windows } = context
  const kinds = [...Map.groupBy(answers, ({ error }) => `${error.slice(0, 3)} ${patternOf(error)}`).values()]
  const during = (time: Interval, alike: Answer[]): Answer[] => alike.filter(({ atMs }) => isIn(time, atMs))
  return windows.flatMap((window): ServiceFact[] => {
    const notable = kinds.flatMap((alike) => {
      const [own, usual] = [during(window, alike), during(baseline, alike).length]
      const expected = (usual * lengthMs(window)) / lengthMs(baseline)
      return own.length >= (usual === 0 ? 1 : Math.max(KNOWN_COUNT_MIN, TIMES_BASELINE * expected)) ? [own] : []
    })
    const [most] = notable.sort((a, b) => b.length - a.length)
    if (most === undefined) return []
    const { atMs, request, error } = most.reduce((first, one) => (one.atMs < first.atMs ? one : first))
    const isOneRequest = most.every((one) => one.request === request)
    return [{ ...about, kind: 'answered', at_ms: atMs, error, count: most.length, ...(isOneRequest && { request }) }]
  })
}

/** A line that reports no trouble is notable only if it is repeated this often. */
const REPEATS_MIN = 5
/** What a process has written before its exit may be read this much later. */
const LAST_WORDS_MS = 100
/** The line of a stack trace that names the error. */
const NAMES_ERROR = /(?:error|exception|fatal|panic)\w*:/i

/** Chooses for each service the commonest new line that reports trouble, or else the commonest new line, and its last trace. */
export function loggedErrors({ plan, run, logs, timeline, windows }: ServicesContext): ServiceFact[] {
  const traces = newTraces(plan, logs.lines, [{ fromMs: -Infinity, toMs: windows[0]!.fromMs }])
  const deaths = endsIn(run).filter((end) => end.kind === 'node-exited' && !end.expected)
  return windows.flatMap((window) => {
    const lines = newLinesIn(window, logs.lines, timeline)
    return plan.cluster.services.flatMap(({ name, nodes }): ServiceFact[] => {
      const own = lines.filter(({ process }) => nodes.includes(process))
      const [best] = [...Map.groupBy(own, ({ text }) => patternOf(text)).values()]
        .filter((alike) => readsAsTrouble(alike[0]!) || alike.length >= REPEATS_MIN)
        .sort((a, b) => byFirstLine(readsAsTrouble, a, b) || b.length - a.length || byFirstLine(namesError, a, b))
      const death = deaths.find(({ node, atMs }) => nodes.includes(node) && isIn(window, atMs))
      const untilMs = (death?.atMs ?? Infinity) + LAST_WORDS_MS
      const logged = traces.filter(({ service, atMs }) => service === name && isIn(window, atMs) && atMs <= untilMs)
      if (best === undefined) return []
      const trace = lastOf(logged)
      const isCut = logs.lines.length < logs.recorded || logs.thinned.some((process) => nodes.includes(process))
      const { atMs, text } = best[0]!
      const line = { at_ms: atMs, text, count: best.length, ...(isCut && { at_least: true as const }) }
      return [{ service: name, kind: 'logged', ...line, ...(trace && { trace }) }]
    })
  })
}

const namesError = ({ text }: ProcessLine): boolean => NAMES_ERROR.test(text)

const byFirstLine = (isBetter: (line: ProcessLine) => boolean, a: ProcessLine[], b: ProcessLine[]): number =>
  Number(isBetter(b[0]!)) - Number(isBetter(a[0]!))
