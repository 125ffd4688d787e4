/**
 * Leader election: PreVote, votes and their replies (Raft §5.2 and §5.4.1, dissertation §9.6). Voters ignore candidates
 * while they hear a leader (dissertation §4.2.3).
 */
import {
  becomeFollower,
  type Candidate,
  type Core,
  drawElectionTimeout,
  raiseCommit,
  reportRole,
  restartElectionTimer,
} from './core'
import { becomeLeader } from './leader'
import { allVoters, isVoter } from './membership/membership'
import { quorumBallot } from './quorum'
import { forgetLeaderLink } from './timers'
import type { LogIndex, Message, NodeId, Term } from './types'

type Vote = Extract<Message, { type: 'vote' }>
type VoteReply = Extract<Message, { type: 'voteReply' }>

/** A vote for an older campaign is too late to say how long votes take now. */
const CAMPAIGNS_KEPT = 100

/** The election timer has expired. A node that may not campaign restarts it. */
export function onElectionTimeout(core: Core): void {
  if (!mayCampaign(core)) {
    // A learner can't be elected. But if it was removed, a node that knows this replies to its PreVote.
    if (core.members.newest.learners.includes(core.config.id)) requestVotes(core, true, false)
    return drawElectionTimeout(core)
  }
  if (core.leader !== null) {
    const { term, leader, nowMs, leaderContactMs } = core
    core.outbox.events.push({ kind: 'suspected', term, leader, silentMs: nowMs - leaderContactMs })
    forgetLeaderLink(core, leader)
  }
  campaign(core, core.config.preVote, false)
}

function mayCampaign(core: Core): boolean {
  const { isDiskStalled, persistence, term, vote } = core
  // The last vote, for this node or another one, is not durable yet. A new term would have to wait for the same write.
  const isVotePending = vote !== null && (persistence.durable.term !== term || persistence.durable.vote !== vote)
  return !isDiskStalled && !isVotePending && canLead(core)
}

/**
 * Returns whether this node may become leader.
 *
 * Voters may. So may a node that was removed by an entry which it does not know to be committed. It may be the only
 * node with this entry, and the others could not win against its log (dissertation §4.2.2). Its own vote does not
 * count.
 */
function canLead({ members, commit, config }: Core): boolean {
  if (members.newest !== members.current) return false // its log lacks a committed entry
  return isVoter(members.current, config.id) || (commit < members.index && isVoter(members.at(commit), config.id))
}

/** Another node reports the committed membership, because this node has no vote in it. */
export function onMembers(core: Core, { index, entryTerm, membership }: Extract<Message, { type: 'members' }>): void {
  const { log, members, state, term } = core
  if (index <= core.commit || state.role === 'leader') return // a leader learns this by committing an entry of its own
  if (log.term(index) === entryTerm) {
    raiseCommit(core, index)
  } else if (members.learn({ index, term: entryTerm, membership })) {
    core.outbox.events.push({ kind: 'membership', term, index, membership, stage: 'final' })
  }
  if (state.role === 'candidate' && !canLead(core)) becomeFollower(core, term, null)
}

/**
 * The leader of this term wants this node to take over (dissertation §3.10). It skips PreVote, which voters refuse
 * while they hear the leader.
 */
export function onTimeoutNow(core: Core, from: NodeId): void {
  if (core.leader !== from || core.state.role !== 'follower' || core.isDiskStalled) return
  if (!isVoter(core.members.current, core.config.id)) return
  campaign(core, false, true)
}

/**
 * Returns whether a leader is alive, as far as this node can tell. A node that only lost its own link to the leader
 * must not depose it.
 */
export function hasRecentLeader(core: Core): boolean {
  if (core.state.role === 'leader') return true
  // A lease relies on this node even after its term changed, and after a restart made it forget the leader.
  if (core.config.lease && core.nowMs - core.leaderContactMs < core.timeoutsMs[0]) return true
  return core.leader !== null && core.nowMs - core.leaderContactMs < core.timeoutsMs[0]
}

/**
 * Returns whether a vote request is ignored because a leader is alive (dissertation §4.2.3).
 *
 * This includes requests of the current term, which the voter may have adopted from a refused PreVote. A campaign that
 * the leader asked for is never ignored.
 */
export function ignoresVote(core: Core, message: Vote): boolean {
  return core.config.checkQuorum && !message.transfer && hasRecentLeader(core)
}

export function onVote(core: Core, message: Vote): void {
  const { from, term, pre } = message
  if (pre) {
    const granted = term > core.term && isUpToDate(core, message.lastTerm, message.lastIndex) && !hasRecentLeader(core)
    // A grant carries the requested term. A refusal carries this node's term, so that an outdated candidate catches up.
    core.outbox.sendNow.push(voteReply(core, from, granted ? term : core.term, true, granted))
    return
  }
  const isFree = core.vote === null || core.vote === from
  const granted =
    term === core.term && isFree && isUpToDate(core, message.lastTerm, message.lastIndex) && !ignoresVote(core, message)
  if (granted) {
    core.vote = from
    if (core.state.role === 'candidate') becomeFollower(core, core.term, null) // gives up its own PreVote round
    restartElectionTimer(core)
  }
  core.outbox.sendAfterPersist.push(voteReply(core, from, core.term, false, granted))
}

/**
 * A vote for an earlier campaign does not count any more, but it shows how long votes take: on a voter's slow disk, or
 * a slow link. So does a refusal. A candidate that can't win must give the voter's own campaign that time.
 */
export function onLateVote(core: Core, { pre, term }: VoteReply): void {
  const { voteStorage, nowMs } = core
  if (pre) return
  const campaign = voteStorage.campaigns.find((own) => own.term === term)
  if (campaign) voteStorage.lateMs = nowMs - campaign.sinceMs
}

export function onVoteReply(core: Core, message: VoteReply): void {
  const { state } = core
  if (state.role !== 'candidate') return
  if (state.pre !== message.pre) return onLateVote(core, message)
  if (message.pre && message.granted && message.term !== core.term + 1) return // from an older round
  recordVote(core, state, message.from, message.granted)
}

/** A vote of this node has become durable. A candidate counts its own one only now, like every other vote. */
export function onVoteDurable(core: Core): void {
  const { state, persistence, config } = core
  const { term, vote } = persistence.durable
  if (term !== core.term || vote === null || core.leader !== null) return
  core.voteStorage.ownMs = persistence.lastWriteMs
  restartElectionTimer(core)
  core.electionDeadlineMs += slowVotesMs(core)
  if (state.role === 'candidate' && !state.pre && vote === config.id) recordVote(core, state, config.id, true)
}

/**
 * Returns how much longer a node that has voted waits for a leader, because votes are stored slowly; 0 if disks are
 * fast enough.
 *
 * Votes must be stored before they are sent, so the election timeout must exceed the time of a write (Raft §5.6). If it
 * does not, no election succeeds: nodes campaign before their vote requests leave, or before the others' votes arrive.
 * So a node waits for as long as the slowest vote took, and for up to four times longer to spread the candidates.
 *
 * There is no upper limit, because with a limit no leader could be elected on disks that are slower still. But only one
 * write may have been slow, so the wait grows to that length over the first campaigns.
 */
function slowVotesMs({ voteStorage: { ownMs, lateMs, campaigns }, timeoutsMs, config }: Core): number {
  const slowestMs = Math.max(ownMs, lateMs)
  if (slowestMs <= timeoutsMs[0]) return 0
  return Math.min(slowestMs, timeoutsMs[1] * 4 ** campaigns.length) * (1 + 4 * config.random())
}

function campaign(core: Core, pre: boolean, transfer: boolean): void {
  const { config, leader, state } = core
  const former = state.role === 'candidate' ? state.suspect : null
  const suspect = leader === null || transfer ? former : { leader, sinceMs: core.leaderContactMs }
  if (!pre) {
    core.term++
    core.vote = config.id
    const { campaigns } = core.voteStorage
    campaigns.push({ term: core.term, sinceMs: core.nowMs })
    if (campaigns.length > CAMPAIGNS_KEPT) campaigns.shift()
  }
  core.leader = null
  const candidate: Candidate = { role: 'candidate', pre, granted: new Set(), refused: new Set(), suspect }
  core.state = candidate
  drawElectionTimeout(core)
  core.outbox.events.push({ kind: 'campaign', term: pre ? core.term + 1 : core.term, pre })
  reportRole(core)
  requestVotes(core, pre, transfer)
  if (pre) recordVote(core, candidate, config.id, true)
}

function requestVotes(core: Core, pre: boolean, transfer: boolean): void {
  const { config, log } = core
  const term = pre ? core.term + 1 : core.term
  for (const to of allVoters(core.members.current)) {
    if (to === config.id) continue
    const request: Vote = {
      type: 'vote',
      from: config.id,
      to,
      term,
      pre,
      transfer,
      lastIndex: log.last,
      lastTerm: log.lastTerm,
    }
    if (pre) core.outbox.sendNow.push(request)
    else core.outbox.sendAfterPersist.push(request)
  }
}

function recordVote(core: Core, candidate: Candidate, from: NodeId, granted: boolean): void {
  if (granted) candidate.granted.add(from)
  else candidate.refused.add(from)
  const result = quorumBallot(core.members.current, candidate.granted, candidate.refused)
  if (result !== 'open' && candidate.pre && candidate.suspect) {
    const { leader, sinceMs } = candidate.suspect
    core.outbox.events.push({
      kind: 'checked',
      term: core.term,
      leader,
      isGone: result === 'won',
      silentMs: core.nowMs - sinceMs,
    })
  }
  if (result === 'lost') becomeFollower(core, core.term, null)
  else if (result === 'won' && candidate.pre) campaign(core, false, false)
  else if (result === 'won') becomeLeader(core)
}

/**
 * Returns whether a candidate's log is at least as up to date as this one. The later last term wins; if the terms are
 * equal, the longer log wins (Raft §5.4.1).
 */
function isUpToDate(core: Core, lastTerm: Term, lastIndex: LogIndex): boolean {
  const { log } = core
  return lastTerm > log.lastTerm || (lastTerm === log.lastTerm && lastIndex >= log.last)
}

function voteReply(core: Core, to: NodeId, term: Term, pre: boolean, granted: boolean): VoteReply {
  return { type: 'voteReply', from: core.config.id, to, term, pre, granted }
}
