/** Reads the text of Linux's tables of TCP and UDP sockets. Containers have them on every platform. */
import { SocketAddress } from 'node:net'
import type { SocketRow } from './platform'

/** @param table such as /proc/net/tcp6, with its heading @param states as the kernel writes them: `0A` = listening */
export function rowsIn(table: string, states: RegExp): SocketRow[] {
  const [, ...lines] = table.trim().split('\n')
  return lines.flatMap((line) => {
    const [, local = '', remote = '', state = '', , , , , , inode = ''] = line.trim().split(/\s+/)
    if (!states.test(state)) return []
    const [[address, port], [remoteAddress, remotePort]] = [endIn(local), endIn(remote)]
    return [{ address, port, remoteAddress, remotePort, inode }]
  })
}

/** Reads `0100007F:1F90`: an address in little-endian words of 32 bits, and a port. */
export function endIn(text: string): [address: string, port: number] {
  const [words = '', hexPort = ''] = text.split(':')
  const [bytes, port] = [Buffer.from(words, 'hex').swap32(), Number.parseInt(hexPort, 16)]
  if (bytes.length === 4) return [bytes.join('.'), port]
  const groups = bytes.toString('hex').match(/.{4}/g)!.join(':')
  return [`[${new SocketAddress({ address: groups, family: 'ipv6' }).address}]`, port]
}
