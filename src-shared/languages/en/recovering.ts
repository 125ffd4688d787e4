/** The recovery phase that ends when the system has recovered: its syntax, its checks, and what it waits for. */
import { listed } from './grammar'
import { duration } from './numbers'

export const recovering = {
  hold: 'how long service has to work to count as recovered; at least three election timeouts',

  syntax: {
    neither: (written: string, until: string) =>
      `${written} is neither a duration nor "${until}", which may have a limit: "${until} or 20s"`,
    comma: 'between braces, a comma ends the value: write the limit with "or", as in "until recovered or 20s"',
    needsDuration: (phase: string) =>
      `${phase} needs a duration, because faults are timed from its end. Only warmup and recovery can end on a condition`,
  },

  checks: {
    faultLasts: (id: string) => `${id} lasts until the run ends, so the recovery phase always runs to its limit`,
    dependsOnLength: (metric: string) =>
      `${metric} depends on the length of the run, and a run that recovers soon has fewer good requests: limit it to a fault or to the phase faults, or give recovery a fixed duration`,
  },

  waitsFor: {
    faults: 'waiting for the faults to end',
    nodes: (nodes: readonly string[]) => `waiting for ${listed(nodes)} to run`,
    leader: 'waiting for the nodes to settle on one leader',
    catchUp: (nodes: readonly string[]) => `waiting for ${listed(nodes)} to catch up`,
    alerts: 'waiting for the alerts to resolve',
    guards: 'waiting for the condition of a guard to clear',
    service: 'waiting for requests to succeed as in the baseline',
    speed: 'waiting for responses to be as fast as in the baseline',
    hold: 'checking that the recovery lasts',
  },

  ended: (steadyMs: number) =>
    `The recovery phase ends, because the requests sent over ${duration(steadyMs)} have shown steady service.`,
  givenUp: (nodes: readonly string[]) =>
    `The recovery phase ends early, because ${listed(nodes)} exited and nothing will start ${nodes.length === 1 ? 'it' : 'them'} again.`,
  limitReached: (waiting: string) => `The recovery phase has reached its limit while ${waiting}.`,
  atMost: (time: string) => `at most ${time}`,
  mayEndFrom: (fromMs: number) =>
    `The run ends when the system has recovered: at ${duration(fromMs)} or later, and at the latest as stated above.`,

  result: {
    endedEarly: (lengthMs: number, limitMs: number) =>
      `The system had recovered, so the recovery phase ended after ${duration(lengthMs)} of at most ${duration(limitMs)}. Availability, percentiles and error budgets cover this shorter run, and nothing after it was observed.`,
    hold: (holdMs: number) => `In this plan, service counts as restored once it has worked for ${duration(holdMs)}.`,
  },
}
