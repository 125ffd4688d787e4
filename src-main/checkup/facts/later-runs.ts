/** Adds to the matrix what the search call by call and the loads have shown, so that it contradicts no weakness. */
import type { Effects } from '@shared/call-by-call/effects'
import { calleeOf, victimOf } from '@shared/call-by-call/settings'
import type { Checkup } from '@shared/checkup/checkup'
import { harmOf, isExpected } from '@shared/checkup/harm'
import type { Matrix, Weakness } from '@shared/checkup/weaknesses'
import type { Reliance } from '@shared/vocabulary/checkup'

/** The first that applies decides. */
const ORDER: readonly Reliance[] = [
  'entry',
  'damages-data',
  'breaks',
  'wrong-answers',
  'hangs',
  'needed',
  'needless',
  'unverified',
  'optional',
  'unused',
  'not-seen',
]

/** @param effects of the search; absent = it has not run */
export function withLaterRuns(
  { services, requests }: Matrix,
  { weaknesses = [], blind_spots: spots = [] }: Pick<Checkup, 'weaknesses' | 'blind_spots'>,
  effects?: Effects,
): Matrix {
  const ofLoads = weaknesses.filter((one) => one.confirmed && !isExpected(one) && one.retest?.kind !== 'call-by-call')
  function cellOf(request: string, service: string, cell: Reliance): Reliance {
    const isTo = (link: string): boolean => calleeOf(link) === service
    const isDoubtful = spots.some(
      ({ kind, names, link }) => kind === 'undelivered-writes' && names.includes(request) && isTo(link!),
    )
    const isUnread = spots.some(({ kind, names }) => kind === 'unread-links' && names.some(isTo))
    const isCleared = cell === 'unverified' && !isUnread && isSearched(request, effects)
    const shown = [
      isDoubtful ? 'unverified' : null,
      isCleared ? 'optional' : cell,
      ...cellsOfSearch(request, service, effects),
      ...ofLoads.map((one) => (one.requests.includes(request) ? cellOfWeakness(one, service) : null)),
    ]
    return ORDER.find((one) => shown.includes(one))!
  }
  const rows = requests.map(({ name, cells }) => ({
    name,
    cells: cells.map((cell, at) => cellOf(name, services[at]!, cell)),
  }))
  return { services, requests: rows }
}

/** Whether the search has compared the data after each of its faults on a request. */
const isSearched = (request: string, effects?: Effects): boolean =>
  effects?.inconclusive === null &&
  effects.requests.some(({ name, footprint, not_tried }) => name === request && footprint !== null && not_tried === 0)

/** One finding can show on several links, and its weakness has only the first. A kill counts for the service that dies. */
function cellsOfSearch(request: string, service: string, effects?: Effects): Reliance[] {
  return (effects?.findings ?? [])
    .filter((one) => [one.request, ...(one.also_in ?? [])].includes(request))
    .filter(({ faults, also }) =>
      [faults, ...also].flat().some((one) => (victimOf(one) ?? calleeOf(one.link)) === service),
    )
    .map(({ kind, certainty, by_repeat: byRepeat }) => {
      if (certainty === 'risk' || byRepeat) return 'unverified'
      return kind === 'wrong-answer' ? 'wrong-answers' : 'damages-data'
    })
}

/** Returns what a weakness says about its requests without a service; null = nothing. */
function cellOfWeakness(weakness: Weakness, service: string): Reliance | null {
  const { id, kind, finding, link } = weakness
  const isOnLink = link !== undefined && calleeOf(link) === service
  // Their `service` is a caller, which the other requests share.
  if (kind === 'spreads' || kind === 'crowds-out') return isOnLink || id === `${kind}:${service}` ? 'needless' : null
  if (link === undefined ? weakness.service !== service : !isOnLink) return null
  if (harmOf(weakness) === 'data') return 'damages-data'
  if (kind === 'died' || finding === 'no-recovery') return 'breaks'
  if (finding === 'wrong-answers' || finding === 'stale-reads') return 'wrong-answers'
  return finding === 'outage' ? 'needless' : null
}
