/** The one definition of an election, for the live view and the result. */
import type { EventDetails } from '../records/event'

/**
 * Recognises elections in a run's events. An election is a term in which a node was a candidate. A split vote counts,
 * and two candidates in one term are one election. A PreVote round doesn't count, because it raises no term.
 */
export class Elections {
  private readonly terms = new Set<number>()

  get count(): number {
    return this.terms.size
  }

  /** Returns whether the event begins an election: it is the term's first campaign, or its leader if it had none. */
  add(event: EventDetails): boolean {
    const isElection = (event.kind === 'campaign' && !event.pre) || (event.kind === 'role' && event.role === 'leader')
    if (!isElection || this.terms.has(event.term)) return false
    this.terms.add(event.term)
    return true
  }
}
