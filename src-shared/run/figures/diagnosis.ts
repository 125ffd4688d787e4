/**
 * The diagnosis of a run. It uses only data that an operator would have, and follows the steps of an incident: alert →
 * symptom → evidence → cause → remedy. All `*Ms` are times since load start.
 */
import type { Text } from '../../languages/text'
import type { Affected, Cause, DrillCause, SymptomKind } from '../../vocabulary/diagnosis'

/** Related causes. Whoever names the right kind has understood half of a problem. */
export const causeKinds = {
  process: ['crash', 'pause', 'stuck-worker'],
  computer: ['cpu', 'machine'],
  storage: ['slow-disk', 'disk-full', 'disk-error'],
  network: ['partition', 'flapping', 'latency', 'jitter', 'bandwidth', 'no-answer'],
  dependency: ['error-answers'],
  members: ['membership', 'stuck-clients'],
  load: ['overload', 'retry-storm', 'metastable', 'exhausted-pool', 'cold-cache'],
  change: ['bad-change'],
  data: ['duplicates'],
} as const satisfies Record<string, readonly DrillCause[]>

export type CauseGroup = keyof typeof causeKinds

export const kindOf = (cause: DrillCause): CauseGroup =>
  (Object.keys(causeKinds) as CauseGroup[]).find((kind) => (causeKinds[kind] as readonly DrillCause[]).includes(cause))!

/**
 * Whether naming one cause is the right answer for another. A caller that gets no answer can't tell why, so
 * `no-answer` is right for everything that holds its calls back.
 */
export const isRightFor = (said: DrillCause, actual: DrillCause | null): boolean =>
  said === actual || (said === 'no-answer' && actual !== null && kindOf(actual) === 'network')

/** A measured value that supports a finding, with its baseline. */
export interface Evidence {
  /** name of the value, e.g. "round trip n1->n3" */
  what: Text
  /** null = the name is enough */
  value: number | null
  /** baseline: the median before; null = none */
  usual: number | null
  /** '' for counts and ratios */
  unit: 'ms' | '/s' | 'cores' | '%' | ''
  /** its time in the charts */
  atMs: number
}

export interface DiagnosisFinding extends Affected {
  cause: Cause
  /** further information, e.g. the shape of a partition or the leader */
  detail: Text | null
  /** first and last second with evidence */
  fromMs: number
  toMs: number
  /** earliest time of the finding: three of five seconds agreed, or there was proof */
  foundMs: number
  /** ratio of seconds with evidence between the first and the last, 0…1 */
  agreement: number
  evidence: Evidence[]
}

/** The effect on clients. */
export interface Symptom {
  kind: SymptomKind
  fromMs: number
  toMs: number
  evidence: Evidence[]
}

/** Related findings, and the effect on clients at that time. */
export interface Incident {
  fromMs: number
  toMs: number
  /** the first alert that fired; null = none */
  alert: { atMs: number; text: Text } | null
  /** null = clients were not affected */
  symptom: Symptom | null
  /** causes before effects; empty = the symptom has no explanation */
  findings: DiagnosisFinding[]
}

export interface Diagnosis {
  incidents: Incident[]
}

/**
 * An injected fault compared with the diagnosis for its time and place. The diagnosis doesn't know the injected faults.
 */
export interface TruthRow {
  /** id in the plan */
  id: string
  fault: string
  /** the correct cause; null = none of the causes fits */
  cause: Cause | null
  nodes: string[]
  links: string[]
  /** while it was active */
  fromMs: number
  toMs: number
  /** requests began to fail after it */
  isFelt: boolean
  /**
   * the cause that was named first, apart from findings about other faults; null = none. `rank` is the place of the
   * correct cause if it was named at all, and only the first place is right
   */
  said: { cause: Cause; isRight: boolean; rank: number; afterMs: number } | null
}

/** The diagnosis in a report. */
export interface ScoredDiagnosis extends Diagnosis {
  /** only faults with a confirmed effect */
  truth: TruthRow[]
}
