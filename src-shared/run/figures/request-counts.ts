/** The requests of each name, in bins by the time at which they were due. */
export interface RequestCounts {
  fromMs: number
  widthMs: number
  /** `name`: '' = all requests together */
  requests: { name: string; due: number[]; bad: number[] }[]
}
