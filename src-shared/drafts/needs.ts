/** Records which request needs a value of which other one, so that no two of a draft wait for each other. */
export class Needs<Request> {
  private readonly keepers = new Map<Request, Set<Request>>()

  /** Returns false, and records nothing, if the keeper itself has to wait for the user. */
  add(user: Request, keeper: Request): boolean {
    if (this.keepers.get(user)?.has(keeper)) return true
    const awaited = new Set([keeper])
    for (const one of awaited) for (const next of this.keepers.get(one) ?? []) awaited.add(next)
    if (awaited.has(user)) return false
    this.keepers.set(user, (this.keepers.get(user) ?? new Set<Request>()).add(keeper))
    return true
  }
}
