/** Errors after which a node must stop before it answers another request. */

/** A Raft invariant does not hold. This is a bug, and nothing that the core says afterwards can be trusted. */
export class BrokenInvariant extends Error {
  override name = 'BrokenInvariant'
}

/**
 * The disk lost entries that this node had confirmed to its leader. The core is correct, but the node must not
 * continue.
 */
export class LostLog extends Error {
  override name = 'LostLog'
}

/**
 * Throws a `BrokenInvariant`.
 *
 * @param where node and function, e.g. `n1 onAppend`
 * @param what the violated rule, with the values that violate it
 */
export function broken(where: string, what: string): never {
  throw new BrokenInvariant(`raft ${where}: ${what}`)
}
