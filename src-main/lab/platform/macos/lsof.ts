/**
 * Builds calls of `lsof`, and reads their output: one field on each line, named by its first letter.
 *
 * The options were checked in main.c of Apple's lsof: `-a` joins the selections by "and", `-b` avoids calls that can
 * block on a network volume, `-w` drops warnings, `-n` and `-P` keep numbers, and `-F` chooses fields. Its
 * dialects/darwin/libproc/dsock.c shows that a socket without a peer has no remote address.
 */
import type { OpenSocket, SocketProtocol } from '../platform'
import type { Tool } from '../tools'

const lsof = (...args: string[]): Tool => ['lsof', '-b', '-w', '-n', '-P', '-a', ...args]

export const foldersQuery = (pids: readonly number[]): Tool => lsof('-Ffn', '-d', 'cwd', '-p', pids.join())

/** @param of which processes, or which ports at either end. Naming processes is faster: `lsof` skips the others */
export function socketsQuery(
  protocol: SocketProtocol,
  of: { pids: readonly number[] } | { ports: readonly number[] },
): Tool {
  const internet = `-i${protocol.toUpperCase()}`
  return lsof('-FfnT', ...('pids' in of ? [internet, '-p', of.pids.join()] : [`${internet}:${of.ports.join()}`]))
}

export const foldersIn = (text: string): Map<number, string> =>
  new Map(filesIn(text).map(({ pid, name }) => [pid, unescaped(name)]))

/** Reads names such as `*:80`, `[::1]:80` and `127.0.0.1:50123->127.0.0.1:80`. */
export function parseLsofSockets(text: string): (OpenSocket & { state: string | null })[] {
  return filesIn(text).flatMap(({ pid, name, state }) => {
    const [, address, port, remoteAddress = '*', remotePort = 0] = /^(\S+?):(\d+)(?:->(\S+):(\d+))?$/.exec(name) ?? []
    if (address === undefined) return [] // `*:*` is not bound yet
    return [{ pid, address, port: Number(port), remoteAddress, remotePort: Number(remotePort), state }]
  })
}

interface OpenFile {
  pid: number
  name: string
  /** the state of a TCP socket, such as LISTEN */
  state: string | null
}

function filesIn(text: string): OpenFile[] {
  const files: OpenFile[] = []
  let pid = 0
  for (const line of text.split('\n')) {
    if (line.startsWith('p')) pid = Number(line.slice(1))
    else if (line.startsWith('f')) files.push({ pid, name: '', state: null })
    else if (line.startsWith('n')) files.at(-1)!.name = line.slice(1)
    else if (line.startsWith('TST=')) files.at(-1)!.state = line.slice('TST='.length)
  }
  return files
}

/** In the locale C, `lsof` writes each byte beyond ASCII as `\xNN`. */
const unescaped = (name: string): string =>
  name.replace(/(?:\\x[\da-f]{2})+/g, (bytes) => Buffer.from(bytes.replaceAll('\\x', ''), 'hex').toString())
