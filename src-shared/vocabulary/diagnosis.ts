/** The causes and symptoms that a diagnosis can name. */

/** The causes that the diagnosis can find. */
export const causes = [
  'disk-full',
  'disk-error',
  'crash',
  'pause',
  'cpu',
  'machine',
  'slow-disk',
  'flapping',
  'partition',
  'bandwidth',
  'jitter',
  'latency',
  'error-answers',
  'no-answer',
  'membership',
  'stuck-clients',
  'retry-storm',
  'overload',
  'metastable',
] as const
export type Cause = (typeof causes)[number]

/** What a person can name. The diagnosis has no rules for the further ones. */
export const drillCauses = [
  ...causes,
  'bad-change',
  'exhausted-pool',
  'cold-cache',
  'stuck-worker',
  'duplicates',
] as const
export type DrillCause = (typeof drillCauses)[number]

export type SymptomKind = 'unanswered' | 'errors' | 'slow'

/**
 * An election timeout lasts at least this many average round trips, so that variations of the network don't replace a
 * healthy leader. This is etcd's rule (etcd.io/docs, "Tuning", time parameters).
 */
export const ROUND_TRIPS_MIN = 10

/** Where the diagnosis has found a cause. */
export interface Affected {
  /** the affected nodes, or directed links like `n1->n2`; a client path is `client->n1` */
  nodes: string[]
  links: string[]
  /**
   * the nodes that reach a majority without anything affected at that time, so that they could lead well; absent in
   * runs of earlier versions
   */
  leaders?: string[]
}
