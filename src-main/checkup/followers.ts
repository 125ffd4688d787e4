/** Passes a finding of a group on to its followers: the members that its run has pointed at. */
import { message } from '@shared/languages/message'
import { needOf } from './confirmation'
import { countsOf, type FollowingRun, isConfirmed, isFresh, missedMetrics } from './findings'
import { noticedIn } from './sentences'
import type { RowProgress } from './variants'

/**
 * A follower that shows the same on a fresh system has confirmed it, and names the cause. So the group keeps its finding,
 * and gets a second run, only if no follower has one, or if it has blamed members that don't follow.
 */
export const withFollowers = (rows: readonly RowProgress[]): RowProgress[] => {
  const borneOut = rows.map((row) => asFollower(row, rows))
  return borneOut.map((row) => asGroup(row, borneOut))
}

const follows = (row: RowProgress, group: RowProgress): boolean =>
  !row.experiment.onlyIfNamed && row.skipped === null && row.experiment.group?.id === group.id

function asFollower(row: RowProgress, rows: readonly RowProgress[]): RowProgress {
  const group = rows.find((one) => follows(row, one))
  if (group === undefined) return row
  // It runs at once and on a fresh system, so that one run is enough. What the records show needs no fresh one.
  const isOpen = countsOf(group.runs).some((count) => !isConfirmed(count))
  if (row.runs.length === 0) return isOpen && row.need === 'first' ? { ...row, need: 'follow-up' } : row
  const missedByGroup = group.runs.flatMap(missedMetrics)
  const runs = row.runs.map((run): FollowingRun => (isFresh(run) ? { ...run, missedByGroup } : run))
  return { ...row, runs, need: needOf(runs) && row.need }
}

function asGroup(row: RowProgress, rows: readonly RowProgress[]): RowProgress {
  const [worst] = row.experiment.members ? countsOf(row.runs) : []
  if (worst === undefined || row.experiment.blamesMembers) return row
  const followers = rows.filter((one) => follows(one, row))
  const [found, open] = [
    followers.filter(({ runs }) => countsOf(runs).length > 0),
    followers.filter(({ need }) => need),
  ]
  if (found.length === 0 && open.length === 0) return row
  const { causeIn, causeOpen } = message.linkExperiments
  const cause = found.length > 0 ? causeIn(found.map(({ id }) => id)) : causeOpen(open.map(({ id }) => id))
  const why = message.grammar.sentences([noticedIn(worst.seen[0]!, worst.finding, row.basis), cause])
  const state = found.length > 0 ? 'nothing-new' : 'unknown'
  return { ...row, runs: [], need: null, skipped: { state, why, runs: row.runs } }
}
