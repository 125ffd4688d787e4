/** The sockets of macOS, from `lsof`. Without root, it shows only the processes of this user. */
import type { Accepted, OpenSocket, SocketProtocol, Sockets } from '../platform'
import { searchSoon } from '../tools'
import { parseLsofSockets, socketsQuery } from './lsof'

export const macosSockets: Sockets = {
  socketsOf,

  isListening: async (pid, port) =>
    (await socketsOf([pid], 'tcp')).some((socket) => socket.port === port && socket.remotePort === 0),

  hasListener: async () => null,

  connectingSockets: async () => null,

  async listenersOn(ports) {
    const sockets = ports.length === 0 ? [] : parseLsofSockets(await searchSoon(socketsQuery('tcp', { ports })))
    return sockets.filter(({ state }) => state === 'LISTEN')
  },

  async dialersOf(ends, candidates) {
    const owners = new Map<string, number>()
    const ownerOf = ({ localPort, remotePort }: Accepted) => owners.get(`${remotePort} ${localPort}`) ?? null
    for await (const pids of candidates) {
      for (const { pid, port, remotePort } of await inAnyState(pids, 'tcp')) owners.set(`${port} ${remotePort}`, pid)
      if (ends.every((end) => ownerOf(end) !== null)) break
    }
    return ends.map(ownerOf)
  },
}

async function socketsOf(pids: readonly number[], protocol: SocketProtocol): Promise<OpenSocket[]> {
  return (await inAnyState(pids, protocol)).flatMap(({ state, ...socket }) =>
    protocol === 'udp' || state === 'LISTEN' || state === 'ESTABLISHED' ? [socket] : [],
  )
}

async function inAnyState(
  pids: readonly number[],
  protocol: SocketProtocol,
): Promise<ReturnType<typeof parseLsofSockets>> {
  return pids.length === 0 ? [] : parseLsofSockets(await searchSoon(socketsQuery(protocol, { pids })))
}
