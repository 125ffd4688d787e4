/**
 * Tells which requests of a file are meant for the user's application, and which for others, such as a payment provider.
 * A server is a scheme, a host and a port. It is empty for a request that names none.
 */
import { LOCAL_HOSTS } from './links'

export function isLocalServer(server: string): boolean {
  const url = URL.parse(server)
  return url !== null && /^https?:$/.test(url.protocol) && LOCAL_HOSTS.includes(url.hostname)
}

/** Returns the server that gets the most requests. Among equals, one on this computer goes first. */
export function mainServerOf(servers: readonly string[]): string {
  const groups = [...Map.groupBy(servers.filter(Boolean), (one) => one)]
  const ranked = groups.map(([server, { length }]) => ({ server, rank: 2 * length + Number(isLocalServer(server)) }))
  return ranked.toSorted((a, b) => b.rank - a.rank)[0]?.server ?? ''
}

/** An application on this computer can have several ports. Beside a remote one, a local server is only a tool. */
export const isOtherServer = (server: string, main: string): boolean =>
  server !== '' && server !== main && !(isLocalServer(server) && (main === '' || isLocalServer(main)))

/** Returns where a request goes; null = to no server that may get the load. */
export const requestOrigin = (server: string, main: string): URL | null =>
  isLocalServer(server || main) ? new URL(new URL(server || main).origin) : null

/** Returns the host of a server on another computer; null = it is on this one, or unknown. */
export const remoteHostOf = (server: string): string | null =>
  isLocalServer(server) || server.includes('${') ? null : URL.parse(server)?.host || null
