/** The names of services and nodes, which plans and descriptions share. */

/**
 * The name of the only service of a system whose file has no `services`: our own nodes, etcd, or a described cluster.
 * People know it by its nodes, so no target, text or result names it.
 */
export const UNNAMED = ''

/** Returns the services that people can name. */
export const namedServices = <S extends { name: string }>({ services }: { services: readonly S[] }): S[] =>
  services.filter(({ name }) => name !== UNNAMED)

/** Names can't contain `-`, `>` or `*`, because proxies are named `n1-n2` and links `n1->n2`. */
export const NAME = /^[A-Za-z][A-Za-z0-9_]{0,15}$/

export const roleTargets = ['leader', 'follower', 'any', 'all', 'minority', 'majority'] as const

/** Words that have a meaning in expressions, so no node can have them as its id. */
export const setWords = [
  'leader',
  'follower',
  'followers',
  'any',
  'all',
  'voters',
  'learners',
  'zone',
  'and',
  'or',
  'not',
  'of',
] as const

/** Words that can't be the id of a node. */
export const reservedNames: readonly string[] = [...roleTargets, ...setWords]

export const REPLICAS_MAX = 9

/** Returns `web` for a single replica, otherwise `web1`, `web2` … */
export const replicaIds = (service: string, count: number): string[] =>
  count === 1 ? [service] : Array.from({ length: count }, (_, index) => `${service}${index + 1}`)
