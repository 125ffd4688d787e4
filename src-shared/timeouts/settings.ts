/** The section `timeouts` of a plan: which requests are sent, and how long callers may wait. */

export interface TimeoutsSection {
  /** names of the requests, at least one */
  requests: string[]
  /** the links that are measured, such as `web->payments`; null = all */
  links: string[] | null
  /** how long a caller is left waiting, and a connection idle */
  longestMs: number
  /** nothing begins after this time */
  budgetMs: number
}
