/** Says how a process has failed to stop, to start or to go on. */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import type { LifeCycleMetric } from '@shared/plan/expectations/life-cycle'
import { serviceOf } from '@shared/plan/topology/services'
import { LATE } from '@shared/run/figures/impact'
import { deriveProcessFacts } from '@shared/result/facts/facts'
import type { ExpectationResult, Report } from '@shared/run/report'
import type { Basis } from './experiments/experiment'
import { startMsOf } from './experiments/lengths'

const say = message.lifeCycle.noticed

/** @param missed an expectation of the life cycle, or of `failures` */
export function lifeCycleSentence(
  missed: ExpectationResult,
  report: Report,
  { plan, control }: Pick<Basis, 'plan' | 'control'>,
): Message {
  const { places = [], observed, at_least } = missed
  const value = Number(observed ?? at_least)
  switch (missed.metric as LifeCycleMetric | 'failures') {
    case 'failures': {
      const errors = (report.by_request ?? []).flatMap((one) => one.errors).filter(({ error }) => error !== LATE)
      return say.failures(value, errors.toSorted((a, b) => b.requests - a.requests)[0]?.error ?? null)
    }
    case 'exits':
      return message.grammar.sentences(places.map((node) => say.needsSupervisor(exitOf(node, report))))
    case 'exits.final':
      return message.grammar.sentences(places.map((node) => say.staysDown(exitOf(node, report))))
    case 'shutdown.dropped':
      return say.dropped(places, value)
    case 'shutdown.killed':
      return say.killed(places, report.forced_stops?.find(({ reason }) => reason === 'grace')?.after_ms ?? 0)
    case 'startup.errors':
      return say.startErrors(places, value)
    case 'startup.time':
      return observed === null
        ? say.neverReady(places, value)
        : say.slowStart(places, value, startMsOf(serviceOf(plan.cluster, places[0] ?? '')?.name ?? '', control))
    case 'workers.resumed':
      return say.stuck(places, value)
    case 'feeds.resumed':
      return say.feedStopped(places, value)
  }
}

function exitOf(node: string, report: Report): Message {
  const exit = deriveProcessFacts(report).deaths.findLast((fact) => fact.node === node)
  return exit?.port_closed ? say.closedPort(node) : say.exited(node, exit?.code ?? null, exit?.signal ?? null)
}
