/** The interface of a diagnosis rule: one cause, and the readings that show it in one second. */
import type { Message } from '@shared/languages/text'
import type { Evidence } from '@shared/run/figures/diagnosis'
import type { Cause } from '@shared/vocabulary/diagnosis'
import type { RollingBaseline } from './baseline'
import type { DiagnosedService, Signal } from './observed'
import type { LinkSecond, NodeSecond, Second } from './seconds'

/** To add a rule, write it in a file of this folder's `rules/` and add it to the list in `rules/index.ts`. */
export interface Rule {
  cause: Cause
  /** without one of these, the rule has no evidence and doesn't run */
  needs?: readonly Signal[]
  /** true: other anomalies of the same node or link still need a cause of their own */
  explainsNothingElse?: boolean
  /**
   * Returns the signs of this cause in one second. A finding needs three of five seconds, or one sign that is proof.
   */
  detect(context: RuleContext): Sign[]
  /**
   * Returns a further description of the affected links.
   *
   * @param members the members of the cluster that were running
   */
  detail?(links: readonly string[], members: readonly string[]): Message | null
}

/** The readings of one second, with the baseline and the results of earlier rules. */
export interface RuleContext {
  second: Second
  /** the seconds before it, newest last; at most `LOOK_BACK_S` */
  before: readonly Second[]
  baseline: RollingBaseline
  signals: readonly Signal[]
  /** empty for a cluster */
  services: readonly DiagnosedService[]
  /** 0 if the system's is not known */
  heartbeatMs: number
  /** a link that is silent for longer is interrupted: the election timeout, or `PINGS_MISSED_MS` */
  silenceMs: number
  /** whether an earlier rule found a sign about this node or link in this second or in the last two */
  isExplained(about: string): boolean
  /** seconds since an earlier rule found any sign; Infinity = never */
  quietS: number
}

/** Evidence for a cause in one second. */
export interface Sign {
  /** a node, a link `n1->n2`, a client path `client->n1`, `CLIENTS` or `MACHINE` (see `seconds.ts`) */
  about: string
  /** true: this sign alone proves the cause */
  isProof?: boolean
  /** true: the cause shows in every second, so a finding needs three consecutive ones */
  isContinuous?: boolean
  /** its time is that of the second */
  evidence: Omit<Evidence, 'atMs'>[]
}

/** The longest time that a rule looks back: a flapping link shows over this many seconds. */
export const LOOK_BACK_S = 30

/** Every link is pinged ten times a second. Where no timeout is known, five missed pings are an interruption. */
export const PINGS_MISSED_MS = 500

/** From this delay on, the event loop counts as delayed. */
export const LOOP_LAG_MS = 50

/** Causes that show as a delay. On a slow machine everything is delayed, so these rules are skipped. */
export const DELAYS: ReadonlySet<Cause> = new Set(['slow-disk', 'bandwidth', 'jitter', 'latency'])

/** Returns whether the node reports and responds in time, so that its other readings are reliable. */
export function isHealthy({ direct, reports, loopLagMs }: NodeSecond): boolean {
  return reports > 0 && direct?.answeredMs !== null && loopLagMs < LOOP_LAG_MS
}

/**
 * Returns the links between healthy nodes without another explanation. An anomaly there is caused by the link itself.
 */
export function linksBetweenHealthy({ second, isExplained }: RuleContext): LinkSecond[] {
  const isReliable = (id: string): boolean => {
    const node = second.nodes.get(id)
    return node !== undefined && isHealthy(node) && !isExplained(id)
  }
  return [...second.links.values()].filter(({ from, to }) => isReliable(from) && isReliable(to))
}
