/** Which services have names. */

/**
 * The name of the only service of a system whose file has no `services`: our own nodes, etcd, or a described cluster.
 * People know it by its nodes, so no target, text or result names it.
 */
export const UNNAMED = ''

/** Returns the services that people can name. */
export const namedServices = <S extends { name: string }>({ services }: { services: readonly S[] }): S[] =>
  services.filter(({ name }) => name !== UNNAMED)
