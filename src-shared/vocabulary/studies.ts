/** The kinds of studies, and what their answers name. */

/** What disturbs healthy clusters while their needless elections are counted. It is the same for every system. */
export const NOISE = {
  /** mean delay of each message between nodes; the longest is twice that */
  delayMs: 15,
  /**
   * how long a process is stopped, as a slow disk or a busy host would do: in each round first the leader, then a
   * follower. It is the default of `compare.stall`
   */
  stallMs: 400,
  /**
   * A round begins with another leader: a node draws its election timeout once for each leader, so one leader would
   * test one draw.
   */
  roundMs: 2_000,
} as const

/** What a timeout can meet: a service that never answers, or one that answers late. */
export type Situation = 'dead' | 'slow'

/** repeat: one plan. trials: crashes of idle leaders. figures: `compare` with `by`. search: `compare` with `find`. */
export type StudyKind = 'repeat' | 'trials' | 'figures' | 'search' | 'checkup'

export type GateAnswer = 'passed' | 'failed' | 'open'

/** The result of a repeat in numbers. */
export interface Tally {
  held: number
  not_held: number
  /** runs that count, with those that are inconclusive or invalid */
  of: number
  planned: number
}
