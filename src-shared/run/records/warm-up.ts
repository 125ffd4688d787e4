/** How a warm-up went that lasted `until steady`. The event `warmed-up` and `report.json` have the same record. */

export type WarmUp = {
  /** its length, and its limit */
  ms: number
  limit_ms: number
  /** the rate of each client group after it, in requests per second */
  rates: Record<string, number>
  /** only if rates were lowered: what happened at those of the plan */
  overload?: Overload
} & (
  | {
      /**
       * `unsettled`: at the limit, most answers were good, but the system was not steady; `cut`: a person injected a
       * fault, or the run was stopped
       */
      end: 'steady' | 'unsettled' | 'cut'
    }
  /** at the limit, answers were still bad */
  | { end: 'bad'; trouble: Trouble }
)

/** The request with the highest share of bad answers, among the last requests at one rate. */
export interface Trouble {
  /** of all client groups */
  rate_per_s: number
  request: string
  /** the service that it goes to; null = the cluster */
  service: string | null
  /** how many had this name, and how many of those failed, or succeeded after `within_ms` */
  requests: number
  failed: number
  late: number
  within_ms: number | null
  /** the commonest error of those that failed; null = none did */
  error: string | null
}

export interface Overload extends Trouble {
  /** successful answers per second, to requests of any name */
  answered_per_s: number
}

export const badShareOf = ({ failed, late, requests }: Trouble): number => (failed + late) / requests

export const totalPerS = (rates: WarmUp['rates']): number => Object.values(rates).reduce((sum, one) => sum + one, 0)
