/**
 * Finds confirmed writes that a fault may have lost. A good answer doesn't show that a write has its effect: a service
 * can confirm an order, and drop it when its queue is away. Only a check that looks for each effect shows that. One
 * that holds in the end, such as "the queue is empty", also holds if every order was dropped.
 */
import { message } from '@shared/languages/message'
import { has } from '@shared/plan/capabilities'
import { serviceOf } from '@shared/plan/topology/services'
import type { BlindSpot } from '@shared/run/blind-spots'
import type { DeclaredResult } from '@shared/run/figures/declared-checks'
import { endsOf } from '@shared/vocabulary/links'
import type { FaultResult } from '@shared/run/report'
import { inForce } from '../faults'
import type { Interval } from '../intervals'
import type { Request } from '../requests'
import type { BlindSpotRecords } from './records'
import { type WriteLink, type WritePath, writePaths } from './write-paths'

const say = message.blindSpots

export function unverifiedWrites(records: BlindSpotRecords): BlindSpot[] {
  const { plan, run, faults, checks } = records
  if (!has(plan, 'services')) return []
  const calm = { fromMs: 0, toMs: Math.min(run.horizonMs, ...faults.map((one) => one.requested_ms ?? Infinity)) }
  const paths = writePaths(records, calm)
  // An implied check reads what a request has stored, and knows nothing of the message that it should have sent.
  const declared = checks.filter(({ implied }) => !implied)
  return [...undelivered(paths, declared, calm, records), ...unchecked(paths, records)]
}

const isChecked = ({ request }: WritePath, checks: readonly DeclaredResult[]): boolean =>
  checks.some(({ kind, each, verdict }) => kind === 'effect' && each === request && verdict !== 'unknown')

const namesOf = (paths: readonly WritePath[]): string[] => paths.map(({ request }) => request)

/** A request that waits until a fault has ended, and then succeeds, was not confirmed during it. */
const countConfirmed = (paths: readonly WritePath[], { fromMs, toMs }: Interval): number =>
  paths.flatMap(({ confirmed }) => confirmed.filter((one) => one.sentMs >= fromMs && one.settledMs <= toMs)).length

/** Returns the writes that were confirmed while a link on their path delivered less than they usually need. */
function undelivered(
  paths: readonly WritePath[],
  checks: readonly DeclaredResult[],
  calm: Interval,
  records: BlindSpotRecords,
): BlindSpot[] {
  return [...new Set(paths.flatMap(({ links }) => links))].flatMap((link): BlindSpot[] => {
    const users = paths.filter(({ links }) => links.includes(link))
    const usual = link.delivered(calm) / countConfirmed(users, calm)
    const outages = records.faults
      .filter((fault) => isOn(link, fault, records))
      .flatMap((fault) => inForce(fault, records.run.horizonMs) ?? [])
      .filter((force) => link.fellShort(force, Number.isFinite(usual) ? usual * countConfirmed(users, force) : null))
    const names = namesOf(
      users.filter((path) => !isChecked(path, checks) && outages.some((force) => countConfirmed([path], force) > 0)),
    )
    if (names.length === 0) return []
    return [
      { kind: 'undelivered-writes', names, link: link.link, sentence: say.undelivered(names, ...endsOf(link.link)) },
    ]
  })
}

/** Whether a fault is on a link, or on a node at one of its ends. */
function isOn({ link }: WriteLink, { targets }: FaultResult, { plan }: BlindSpotRecords): boolean {
  const ends: (string | undefined)[] = endsOf(link)
  return targets.some((target) => endsOf(target).every((node) => ends.includes(serviceOf(plan.cluster, node)?.name)))
}

/** Returns the writes that were confirmed before a service went down in which they end. */
function unchecked(paths: readonly WritePath[], { plan, spans, checks }: BlindSpotRecords): BlindSpot[] {
  return plan.cluster.services.flatMap(({ name, nodes }): BlindSpot[] => {
    const downMs = Math.max(
      ...spans.flatMap(({ node, isDown, fromMs }) => (isDown && nodes.includes(node) ? fromMs : [])),
    )
    const isBefore = ({ settledMs }: Request): boolean => settledMs < downMs
    const names = namesOf(
      paths.filter((path) => path.ends.includes(name) && path.confirmed.some(isBefore) && !isChecked(path, checks)),
    )
    return names.length === 0 ? [] : [{ kind: 'unchecked-writes', names, sentence: say.unchecked(names, name) }]
  })
}
