/**
 * The marks of the processes that a lab starts for its nodes. They identify a daemon that has left its parent and has
 * overwritten its environment, as nginx and Redis do. The digits of a mark name the lab, the node, and the command.
 */
import { createHash } from 'node:crypto'
import { platform } from '../platform'

/** Returns the start of the marks of a lab. Its first digit keeps a mark between 10^18 and 2^63. */
const labMark = (token: string): string => String(100_000_000 + (numberOf(token) % 800_000_000))

/** Returns the start of the marks of a node. */
export const nodeMark = (token: string, node: string): string => labMark(token) + digitsOf(node, 6)

/** @param name that of the command in `run` */
export const commandMark = (token: string, node: string, name: string): string =>
  nodeMark(token, node) + digitsOf(name, 4)

/** Returns the pids of all processes with a mark of this lab. */
export function markedPids(token: string): number[] {
  if (!platform.canMark()) return []
  const [table, start] = [platform.table(), labMark(token)]
  return table.pids.filter((pid) => table.markOf(pid)?.startsWith(start))
}

const numberOf = (text: string): number => createHash('sha256').update(text).digest().readUIntBE(0, 6)

const digitsOf = (text: string, count: number): string => String(numberOf(text) % 10 ** count).padStart(count, '0')
