/** Numbers the leaders of a system that reports no terms, so that a new leader can be told from a stale one. */
import type { Role } from '@shared/vocabulary/runs'

export class CountedTerms {
  private newest = 0
  /** by node: the term in which it leads. It outlasts the process, because a primary can restart as a primary */
  private readonly leading = new Map<string, number>()

  /**
   * Returns the term of a node that has just reported its role. A term begins when a node is promoted, and when a stale
   * leader is the only leader left.
   *
   * @param hasRival another running node reports that it leads
   */
  of(node: string, role: Role, hasRival: boolean): number {
    if (role !== 'leader') {
      this.leading.delete(node)
      return this.newest
    }
    const own = this.leading.get(node)
    if (own !== undefined && (own === this.newest || hasRival)) return own
    this.leading.set(node, ++this.newest)
    return this.newest
  }
}
