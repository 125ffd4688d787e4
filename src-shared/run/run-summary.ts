/** What the list of runs shows of a run, without its whole result. */
import type { Text } from '../languages/text'
import type { DrillFigures } from './drills/drill'
import type { Tally } from '../vocabulary/studies'
import type { ResponseFigures } from './figures/response'
import type { RunEnd, Verdict } from './report'

/** What people write about a run. */
export interface RunLabels {
  note: string
  tags: string[]
}

export interface RunSummary extends RunLabels {
  run: string
  title: string
  /** ISO 8601 */
  started: string
  end: RunEnd | 'RUNNING'
  /** as in the report; absent for a repeat */
  stopped_by?: Text | null
  verdict: Verdict | null
  valid: boolean | null
  /** why it isn't valid */
  invalid: Text[]
  /** hash of the plan's text, which is equal for runs of the same plan */
  sha256: string
  /** absent for a repeat */
  seed?: number
  /** from the start of the run to its end, cleanup included; null = it is in progress, or was killed */
  duration_ms: number | null
  /** null until the run is judged, and for a moment after an update from a version without them */
  figures: RunFigures | null
  /** as in the report */
  records_deleted?: string
  /**
   * plan values and seed that tell it apart from other runs with the same title; null = the plan doesn't have the
   * value, and no default applies
   */
  differs?: { name: string; value: string | null }[]
  /**
   * only for a repeat, whose id is in `run` and whose figures are medians: its result, and its runs with the oldest
   * first
   */
  repeat?: Tally & { runs: RunSummary[] }
  /** name of the system under test, without its version: `faultline`, `etcd`, or that of a description */
  system?: string
  /** id of the repeat, comparison or check-up that the run belongs to */
  part_of?: string
  /** the configuration or experiment of that study, as the study names it; absent in a repeat */
  variant?: string
}

/** The key figures of a run, for lists. */
export interface RunFigures {
  /** ratio of good requests, 0…1 */
  availability: number | null
  /** as `latency_ms.p99` */
  p99_ms: number | null
  /** null = not known yet, for a moment after an update */
  response: ResponseFigures | null
  /**
   * the longest recovery; if it was not confirmed, `recovery_ms` is how long it took at least, or null if requests
   * failed until the end
   */
  recovery: 'restored' | 'not restored' | 'no impact' | 'not measured' | 'no faults'
  recovery_ms: number | null
  /** kinds of the injected faults, such as crash */
  faults: string[]
  /** null = the run was no drill */
  drill: DrillFigures | null
  /** only for a run that has measured timeouts, and is conclusive */
  timeouts?: FlagTally
}

export interface FlagTally {
  flags: number
  /** false = something was not measured */
  is_complete: boolean
}
