/** Prints the state of nodes and their logs, in the style of the paper's figures. */
import { decodeMembership, type Status } from '../../../src-main/raft/core/types'
import { entryAt } from '../world/disk'
import type { ScriptedNode } from '../world/node'
import { printMembership } from './messages'

/** Prints the role, the term and the known commit index in one line. */
export function statusLine({ id, raft, isPaused }: ScriptedNode): string {
  if (!raft) return `${id}  crashed`
  const status = raft.status()
  const words = [roleOf(status), `term ${status.term}`]
  if (status.vote !== null) words.push(`voted ${status.vote}`)
  words.push(`commit ${status.commit} of ${status.last}`)
  if (isPaused) words.push('paused')
  return `${id}  ${words.join(', ')}`
}

function roleOf({ id, role, leader, membership: { voters, outgoing, learners } }: Status): string {
  if (role !== 'follower') return role
  if (learners.includes(id)) return leader === null ? 'learner' : `learns from ${leader}`
  if (!voters.includes(id) && !outgoing.includes(id)) return 'no member'
  return leader === null ? 'follower' : `follows ${leader}`
}

/**
 * Prints the terms of the entries in order. `|` follows the last one that the node knows to be committed. Entries in
 * brackets are not on its disk yet. `..5` means that the log is compacted up to 5.
 */
export function logLine({ id, raft, log, disk }: ScriptedNode): string {
  const commit = raft?.status().commit ?? disk.snapshot?.meta.index ?? 0
  const cut = log.length > 0 ? log[0]!.index - 1 : (disk.snapshot?.meta.index ?? 0)
  const words: string[] = cut > 0 ? [`..${cut}`] : []
  if (commit <= cut) words.push('|')
  for (const { index, term } of log) {
    const isDurable = entryAt(disk.entries, index)?.term === term
    words.push(isDurable ? `${term}` : `(${term})`)
    if (index === commit) words.push('|')
  }
  return `${id}  ${words.join(' ')}`
}

/** Prints the entries themselves. */
export function entriesLine({ id, log }: ScriptedNode): string {
  const decode = new TextDecoder()
  const words = log.map(({ index, term, type, data }) => {
    if (type === 'config') return `${index}/${term} [${printMembership(decodeMembership(data))}]`
    return `${index}/${term} ${type === 'noop' ? 'no-op' : decode.decode(data)}`
  })
  return `${id}  ${words.join(', ')}`
}

/** Prints the contents of the state machine. */
export function stateLine({ id, state }: ScriptedNode): string {
  const pairs = [...state].map(([key, value]) => `${key}=${value}`)
  return `${id}  ${pairs.length > 0 ? pairs.join(' ') : 'empty'}`
}

/** Prints the membership as this node knows it. */
export function membersLine({ id, raft }: ScriptedNode): string {
  if (!raft) return `${id}  crashed`
  const { membership, membershipIndex, commit } = raft.status()
  return `${id}  ${printMembership(membership)}${membershipIndex > commit ? ', not committed' : ''}`
}

/** Prints what a leader knows about its followers. */
export function progressLines({ alive }: ScriptedNode): string[] {
  const { role, progress } = alive.status()
  if (role !== 'leader') return ['not a leader']
  return Object.entries(progress).map(
    ([id, { match, next, mode }]) => `${id}  ${mode}, has ${match}, gets ${next} next`,
  )
}
