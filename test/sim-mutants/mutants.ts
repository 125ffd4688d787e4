/**
 * Mistakes, each as a small change to the source: the eleven classic ones in Raft, former bugs of this core and its
 * nodes, and mistakes in log, snapshot store and transport. The simulator must find every one of them. If it misses a
 * mutant, its faults or invariants are too weak.
 */

export interface Edit {
  /** Path below src-main. */
  file: string
  /** Text that occurs exactly once in the file. When the source changes, update it. */
  find: string
  replace: string
}

export interface Mutant {
  id: string
  /** Number in the list of classic mistakes, or where the mistake is. */
  mistake: number | 'elections' | 'membership' | 'replication' | 'requests' | 'log' | 'snapshots' | 'transport'
  what: string
  edits: readonly Edit[]
  /** The mutant must be found within this many seeds. */
  seedsMax: number
  /** Where the search begins, for mistakes that only show in rare plans; default: seed 1. */
  firstSeed?: number
}

const edit = (file: string, find: string, replace: string): Edit => ({ file, find, replace })

export const mutants: readonly Mutant[] = [
  {
    id: 'timer-on-refused-vote',
    mistake: 1,
    what: 'a refused vote restarts the election timer',
    edits: [edit('raft/core/election.ts', '  if (granted) {\n', '  restartElectionTimer(core)\n  if (granted) {\n')],
    seedsMax: 20,
  },
  {
    id: 'vote-kept-in-new-term',
    mistake: 2,
    what: 'a higher term is adopted, and the vote of the old one kept',
    edits: [edit('raft/core/core.ts', '    core.vote = null\n', '')],
    seedsMax: 50,
  },
  {
    id: 'stale-vote-counted',
    mistake: 3,
    what: 'a vote of an earlier term counts in this one',
    edits: [
      edit(
        'raft/core/raft.ts',
        'return message.term < core.term ? onLateVote(core, message) : onVoteReply(core, message)',
        'return onVoteReply(core, message)',
      ),
    ],
    seedsMax: 600,
  },
  {
    id: 'stale-append-reply',
    mistake: 3,
    what: 'an answer to an append of an earlier term counts in this one',
    edits: [
      edit(
        'raft/core/raft.ts',
        'return message.term < core.term ? undefined : onAppendReply(core, message)',
        'return onAppendReply(core, message)',
      ),
    ],
    seedsMax: 500,
  },
  {
    id: 'match-from-next',
    mistake: 4,
    what: 'matchIndex is taken from nextIndex − 1',
    edits: [edit('raft/core/replication.ts', 'follower.onAccepted(match)', 'follower.onAccepted(follower.next - 1)')],
    seedsMax: 20,
  },
  {
    id: 'truncate-always',
    mistake: 5,
    what: 'the log is cut without a conflict',
    edits: [
      edit('raft/core/follower.ts', '  while (known < entries.length && log.term(', '  while (false && log.term('),
    ],
    seedsMax: 20,
  },
  {
    id: 'heartbeat-unchecked',
    mistake: 5,
    what: 'heartbeats skip the check of the entry before',
    edits: [
      edit(
        'raft/core/follower.ts',
        'if (core.log.term(prevIndex) !== prevTerm) {',
        'if (entries.length > 0 && core.log.term(prevIndex) !== prevTerm) {',
      ),
    ],
    seedsMax: 50,
  },
  {
    id: 'commit-as-told',
    mistake: 6,
    what: 'commitIndex follows the leader past the last new entry',
    edits: [
      edit('raft/core/follower.ts', 'Math.min(message.commit, lastNew)', 'Math.min(message.commit, core.log.last)'),
    ],
    seedsMax: 100,
  },
  {
    id: 'commit-older-terms',
    mistake: 7,
    what: 'entries of earlier terms are committed by counting',
    edits: [edit('raft/core/replication.ts', ' || log.term(index) !== core.term) return', ') return')],
    seedsMax: 500,
  },
  {
    id: 'longer-log-wins',
    mistake: 8,
    what: 'logs are compared by index before term',
    edits: [
      edit(
        'raft/core/election.ts',
        'return lastTerm > log.lastTerm || (lastTerm === log.lastTerm && lastIndex >= log.last)',
        'return lastIndex > log.last || (lastIndex === log.last && lastTerm >= log.lastTerm)',
      ),
    ],
    seedsMax: 600,
  },
  {
    id: 'no-deduplication',
    mistake: 9,
    what: 'a retried write is executed again',
    edits: [edit('raft/node/state/machine.ts', 'if (session === null) return', 'if (session !== undefined) return')],
    seedsMax: 50,
  },
  {
    id: 'sessions-not-in-snapshot',
    mistake: 9,
    what: 'client sessions are missing from the snapshot',
    edits: [edit('raft/node/state/machine.ts', 'this.sessions.load(capture.sessions)', '')],
    seedsMax: 50,
  },
  {
    id: 'ack-before-durable',
    mistake: 10,
    what: 'a follower confirms entries before they are on disk',
    edits: [
      edit(
        'raft/core/follower.ts',
        'if (message.entries.length > 0) core.outbox.sendAfterPersist.push(reply)',
        'if (message.entries.length > 0) core.outbox.sendNow.push(reply)',
      ),
    ],
    seedsMax: 20,
  },
  {
    id: 'vote-before-durable',
    mistake: 10,
    what: 'a vote leaves before it is on disk',
    edits: [
      edit(
        'raft/core/election.ts',
        'core.outbox.sendAfterPersist.push(voteReply(core, from, core.term, false, granted))',
        'core.outbox.sendNow.push(voteReply(core, from, core.term, false, granted))',
      ),
    ],
    seedsMax: 20,
  },
  {
    id: 'own-entries-before-durable',
    mistake: 10,
    what: 'a leader counts its own entries before they are on disk',
    edits: [edit('raft/core/replication.ts', 'id === config.id ? log.durable', 'id === config.id ? log.last')],
    seedsMax: 50,
  },
  {
    id: 'prevote-deaf',
    mistake: 10,
    what: 'a PreVote is granted while the leader is heard',
    edits: [edit('raft/core/election.ts', ' && !hasRecentLeader(core)\n', '\n')],
    seedsMax: 100,
  },
  {
    id: 'lease-broken-in-same-term',
    mistake: 10,
    what: 'a voter that a lease relies on votes for another node in the term it is in',
    edits: [edit('raft/core/election.ts', ' && !ignoresVote(core, message)\n', '\n')],
    seedsMax: 100,
  },
  {
    id: 'no-no-op',
    mistake: 11,
    what: 'a new leader appends nothing of its own term',
    edits: [edit('raft/core/leader.ts', "appendToLog(core, leader, 'noop', [NOTHING])", '')],
    seedsMax: 20,
  },
  {
    id: 'read-before-own-entry',
    mistake: 11,
    what: 'ReadIndex is served before an entry of the own term is committed',
    edits: [
      edit('raft/core/leader.ts', 'if (core.commit < leader.noopIndex) return\n', ''),
      edit('raft/core/leader.ts', 'Math.max(core.commit, leader.noopIndex)', 'core.commit'),
    ],
    seedsMax: 200,
  },
  {
    id: 'votes-not-awaited',
    mistake: 'elections',
    what: 'a node does not wait for votes that slow disks delay',
    edits: [
      edit('raft/core/election.ts', '  if (slowestMs <= timeoutsMs[0]) return 0\n', '  if (slowestMs > 0) return 0\n'),
    ],
    seedsMax: 230,
    firstSeed: 210,
  },
  {
    id: 'old-slow-write',
    mistake: 'elections',
    what: 'an old slow write delays the suspicion of a silent leader',
    edits: [
      edit(
        'raft/core/core.ts',
        'core.electionDeadlineMs = core.nowMs + core.electionTimeoutMs',
        'core.electionDeadlineMs = core.nowMs + core.electionTimeoutMs + core.persistence.lastWriteMs',
      ),
    ],
    seedsMax: 20,
  },
  {
    id: 'given-up-transfer',
    mistake: 'elections',
    what: 'a transfer is reported as given up although the target may still take over',
    edits: [
      edit('raft/core/transfer.ts', "stage: state.successors.has(to) ? 'unknown' : 'given-up'", "stage: 'given-up'"),
    ],
    seedsMax: 100,
  },
  {
    id: 'given-up-again',
    mistake: 'elections',
    what: 'the same for a repeated transfer, whose target was told to take over by the earlier one',
    edits: [
      edit(
        'raft/core/transfer.ts',
        'const { to, deadlineMs } = state.transfer',
        'const { to, deadlineMs, hasSentTimeoutNow } = state.transfer',
      ),
      edit('raft/core/transfer.ts', 'state.successors.has(to) ?', 'hasSentTimeoutNow ?'),
    ],
    seedsMax: 69061,
    firstSeed: 69061,
  },
  {
    id: 'late-votes-ignored',
    mistake: 'elections',
    what: 'votes that come too late from distant nodes change nothing, so adaptive timers never elect a leader',
    edits: [
      edit('raft/core/election.ts', 'if (campaign) voteStorage.lateMs = nowMs - campaign.sinceMs', ''),
      edit(
        'raft/core/timers.ts',
        'return slowest && slowest.range[0] > configured[0] ? slowest : { range',
        'return { range',
      ),
    ],
    seedsMax: 735,
    firstSeed: 720,
  },
  {
    id: 'yields-to-slow-disks',
    mistake: 'elections',
    what: 'a leader yields again and again to a preferred node whose disk is slow',
    edits: [
      edit('raft/core/transfer.ts', '.filter(({ lagMs }) => lagMs < core.timeoutsMs[0])', ''),
      edit(
        'raft/core/priority.ts',
        'return since > 2 * before ? YIELD_PAUSE_TIMEOUTS : Math.min(YIELD_PAUSE_TIMEOUTS_MAX, 2 * before)',
        'return YIELD_PAUSE_TIMEOUTS',
      ),
    ],
    seedsMax: 260,
    firstSeed: 185,
  },
  {
    id: 'forced-in-next-term',
    mistake: 'membership',
    what: 'forced members continue in the next term, in which the lost nodes may have a leader',
    edits: [edit('raft/node/start-state.ts', 'before?.term ?? 0) + MISSED_TERMS_MAX', 'before?.term ?? 0) + 1')],
    seedsMax: 33349,
    firstSeed: 33349,
  },
  {
    id: 'lost-addition-not-told',
    mistake: 'membership',
    what: 'a node whose addition was lost with its leader never learns that it is no member',
    edits: [
      edit(
        'raft/core/membership/history.ts',
        '  learn(configuration: Configuration): boolean {\n',
        '  committed(commit: LogIndex): Configuration {\n    return this.learned ?? this.#configurations.findLast(({ index }) => index <= commit)!\n  }\n\n  learn(configuration: Configuration): boolean {\n',
      ),
      edit(
        'raft/core/membership/effect.ts',
        'return members.learned ?? { index: commit, term: log.term(commit) ?? 0, membership: members.at(commit) }',
        'return members.committed(commit)',
      ),
    ],
    seedsMax: 140,
    firstSeed: 60,
  },
  {
    id: 'entries-in-transit-sent-again',
    mistake: 'replication',
    what: 'a follower that is silent on a narrow link gets entries again that are in transit',
    edits: [
      edit(
        'raft/core/leader.ts',
        'follower.isSilent = !isActive(core, follower)',
        'if (!isActive(core, follower)) follower.onSilence(core.log.first)',
      ),
      edit(
        'raft/core/progress.ts',
        '  /** The leader has committed up to `commit`, or this follower has stored more. */\n',
        `  onSilence(first: LogIndex): void {
    if (this.mode !== 'replicate') return
    this.mode = 'probe'
    this.next = Math.max(this.match + 1, first)
    this.#clearInflight()
    this.#isProbeInflight = true
  }
`,
      ),
    ],
    seedsMax: 20,
  },
  {
    id: 'pause-blamed-on-disk',
    mistake: 'log',
    what: 'a process that did not run takes that time for a slow disk',
    edits: [edit('raft/node/pauses.ts', '      this.onPause(pauseMs)\n', '')],
    seedsMax: 50,
  },
  {
    id: 'age-of-the-message',
    mistake: 'requests',
    what: 'the age of a local read counts from the last message, not from what is applied',
    edits: [
      edit(
        'raft/node/local-age.ts',
        'if (awaited === null || applied < awaited.index || appliedTerm < awaited.term) return',
        'if (awaited === null || applied < 0 || appliedTerm < 0) return',
      ),
    ],
    seedsMax: 50,
  },
  {
    id: 'age-under-a-former-leader',
    mistake: 'requests',
    what: 'a follower of a deposed leader reports current local reads',
    edits: [edit('raft/node/driver.ts', 'atMs: nowMs - transitMs - quorumAgeMs', 'atMs: nowMs - transitMs')],
    seedsMax: 100,
  },
  {
    id: 'common-deadline',
    mistake: 'requests',
    what: 'writes that were proposed together end when the oldest does',
    edits: [
      edit(
        'raft/node/pending-writes.ts',
        'const end = countUntil(proposed.arrivedMs, arrivedUntilMs)',
        'const end = proposed.settles.length',
      ),
    ],
    seedsMax: 50,
  },
  {
    id: 'deadline-wakes-nobody',
    mistake: 'requests',
    what: 'requests that have expired are refused only when something else wakes the node',
    edits: [
      edit('raft/node/driver.ts', '      this.writes.nextDeadlineMs(),\n      this.reads.nextDeadlineMs(),\n', ''),
    ],
    seedsMax: 20,
  },
  {
    id: 'log-counted-in-entries',
    mistake: 'log',
    what: 'the log has a limit for its number of entries only, not for their size',
    edits: [edit('raft/node/snapshots/snapshotter.ts', 'if (machine().size.logBytes >= ', 'if (Infinity < ')],
    seedsMax: 20,
  },
  {
    id: 'values-keep-frames',
    mistake: 'log',
    what: 'a small value keeps the whole frame in memory with which it arrived',
    edits: [
      edit(
        'raft/node/state/own-memory.ts',
        'if (2 * bytes >= value.buffer.byteLength) return value',
        'if (bytes >= 0) return value',
      ),
    ],
    seedsMax: 20,
  },
  {
    id: 'segment-removed-early',
    mistake: 'log',
    what: 'a segment is removed although no snapshot covers its last entries',
    edits: [
      edit(
        'raft/node/storage/wal.ts',
        'this.segments[1]!.previousIndex <= index',
        'this.segments[1]!.previousIndex <= index + 5',
      ),
    ],
    seedsMax: 50,
  },
  {
    id: 'damaged-snapshot-kept',
    mistake: 'snapshots',
    what: 'a leader sends a damaged snapshot for ever, instead of replacing it',
    edits: [edit('raft/node/snapshots/streams.ts', 'repair().then(() => onGivenUp(to), onFailure)', 'onGivenUp(to)')],
    seedsMax: 300,
    firstSeed: 270,
  },
  {
    id: 'manifest-not-synced',
    mistake: 'snapshots',
    what: 'a manifest gets its name before its content is durable',
    edits: [edit('raft/node/storage/disk.ts', 'writeFile(content)\n    await handle.sync()\n', 'writeFile(content)\n')],
    seedsMax: 50,
  },
  {
    id: 'chain-under-other-snapshot',
    mistake: 'snapshots',
    what: 'changes since an own snapshot continue the one that the leader sent meanwhile',
    edits: [
      edit(
        'raft/node/snapshots/store.ts',
        "capture.kind === 'changes' ? this.manifest !== base : meta",
        "capture.kind === 'full' && meta",
      ),
    ],
    seedsMax: 69_808,
    firstSeed: 69_808,
  },
  {
    id: 'replaced-entries-promised',
    mistake: 'log',
    what: 'an older leader is promised entries that a newer one replaced before they were written',
    edits: [
      edit(
        'raft/node/driver.ts',
        "if (message.type !== 'appendReply' || message.term >= leaderTerm) send(message)",
        'send(message)',
      ),
    ],
    seedsMax: 2_410,
    firstSeed: 2_390,
  },
  {
    id: 'frame-numbers-go-on',
    mistake: 'transport',
    what: 'frames are not numbered from the start on a new connection',
    edits: [edit('raft/node/peers/outgoing.ts', '      this.writer = new FrameWriter()\n', '')],
    seedsMax: 20,
  },
]
