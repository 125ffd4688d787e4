/** What each service did after a fault began, as the records show it. Times are in ms since load start. */
import type { LoggedError } from '../../logged-error'

/** The start of a service before the load began. */
export interface FirstStart {
  service: string
  /** until its slowest replica was ready */
  took_ms: number
  /** those of its links that it used before the load began */
  links: string[]
}

/** The facts from the start of a fault until the next one begins, or the run ends. */
export interface ServiceFacts {
  /** the faults that began or were still in force at `from_ms`; empty = the time before the first fault */
  faults: string[]
  from_ms: number
  to_ms: number
  /** service by service, the most important first; empty = no service did anything notable */
  facts: ServiceFact[]
}

export type ServiceFact = { service: string; at_ms: number } & (Exited | Silence | NoAnswer | PileUp | Answers | Logged)

/** A lower rank is more important. What the lab did itself is no news, so it comes last. */
export function rankOf(fact: ServiceFact): number {
  switch (fact.kind) {
    case 'exited':
      return fact.by_lab ? 7 : 0
    case 'kept-sending':
      return fact.until_ms === null ? 1 : 3
    case 'stopped-calling':
      return fact.again_ms === null ? 1 : 2
    case 'piled-up':
      return 4
    case 'logged':
      return 5
    case 'answered':
      return 6
  }
}

export type Exit = Extract<ServiceFact, Exited>

interface Exited {
  kind: 'exited'
  node: string
  /** both null: a command of the description stopped it, or only its port has closed */
  code: number | null
  signal: string | null
  /** the kernel has killed its container for lack of memory */
  out_of_memory?: true
  /** its process or container kept running, as nodemon does when its server has died */
  port_closed?: true
  /** no request and no call goes to its service */
  worker?: true
  by_lab: boolean
  /** when it was ready again; null = not until the end of the run */
  back_ms: number | null
}

/** It made no call for users, although it ran, had work, and a call would have been seen. */
interface Silence {
  kind: 'stopped-calling'
  called: string
  /** null = it did not call until the end of the run */
  again_ms: number | null
  /** the calls on this link can't be read, so `again_ms` may be the time of a heartbeat or of a connection's end */
  bytes_only?: true
  /** the silence may have begun before `at_ms`, while the lab could not see attempts to connect */
  after_unseen?: true
  /** attempts to connect may have been unseen even then: those to a replica that was down, or begun during a drop */
  may_have_tried?: true
  /** earlier HTTP calls that were still waiting for an answer */
  waiting?: number
  /** its health checks or other periodic calls went on */
  background?: true
}

/** It kept sending on its open connections, got no byte back, and opened no new one. */
interface NoAnswer {
  kind: 'kept-sending'
  called: string
  /** null = it got no answer until the end of the run */
  until_ms: number | null
}

/** `at_ms` is the time of the peak. */
interface PileUp {
  kind: 'piled-up'
  /** open at once: requests of users to it, or its calls; or the connections that it opened within one second */
  what: 'requests' | 'calls' | 'new-connections'
  /** absent for requests */
  called?: string
  peak: number
  baseline_peak: number
}

/** Its commonest error answer that was new or rare in the baseline. `at_ms` is the first one. */
interface Answers {
  kind: 'answered'
  /** absent = users */
  caller?: string
  /** the status, for users with the start of the body */
  error: string
  count: number
  /** the request's name or the call's route, if all of them had the same */
  request?: string
}

/** Its most telling log line of those that are new since the baseline. `at_ms` is the first one. */
interface Logged {
  kind: 'logged'
  text: string
  /** lines of this pattern; a lower bound if `at_least` is set, because some lines were not recorded */
  count: number
  at_least?: true
  /** the last new stack trace, before any exit of the service; absent = it logged none */
  trace?: LoggedError
}
