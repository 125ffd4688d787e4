/** Draws the fault schedule of a seed: what fails when, and what an operator does in between. */
import { drawIndex } from '@shared/stats/random'

export type SimulatedFaultKind =
  | 'crash'
  | 'kill'
  | 'stop'
  | 'crash-while-writing'
  | 'crash-before-cut'
  | 'pause'
  | 'partition'
  | 'partition-in'
  | 'partition-out'
  | 'link'
  | 'clog'
  | 'narrow'
  | 'storm'
  | 'disk-slow'
  | 'disk-full'
  | 'disk-error'
  | 'disk-hang'
  | 'bit-flip'
  | 'snapshot-damage'

export type OperatorAction = 'transfer' | 'snapshot' | 'add' | 'add-and-crash' | 'remove' | 'force-members'

/** A fault or an operator's action. `target` is a node's number, or whichever node leads at that time. */
export interface SimulatedFault {
  /** Position in the seed's schedule, from 1. `sim --keep` refers to it. */
  id: number
  kind: SimulatedFaultKind | OperatorAction
  atMs: number
  forMs: number
  target: number | 'leader'
  /** Random numbers from 0 to 1 for the details: sides of a partition, the other end of a link, strength. */
  draws: readonly [number, number, number]
}

export const FAULTS_UNTIL_MS = 50_000

const FAULTS: readonly (readonly [SimulatedFaultKind, number])[] = [
  ['crash', 3],
  ['kill', 1],
  ['stop', 1],
  ['crash-while-writing', 4],
  ['crash-before-cut', 1],
  ['pause', 2],
  ['partition', 4],
  ['partition-in', 1.5],
  ['partition-out', 1.5],
  ['link', 3],
  ['clog', 2],
  ['narrow', 2],
  ['storm', 3],
  ['disk-slow', 2],
  ['disk-full', 1],
  ['disk-error', 1],
  ['disk-hang', 1],
  ['bit-flip', 0.5],
  ['snapshot-damage', 1],
]
const OPERATIONS: readonly (readonly [OperatorAction, number])[] = [
  ['transfer', 3],
  ['snapshot', 6],
  ['add', 2],
  ['add-and-crash', 1],
  ['remove', 2],
]

export function drawFaultSchedule(random: () => number, nodes: number, electionMinMs: number): SimulatedFault[] {
  const faultSchedule: Omit<SimulatedFault, 'id'>[] = []
  const add = (kind: SimulatedFault['kind'], atMs: number): void => {
    faultSchedule.push({
      kind,
      atMs,
      forMs: electionMinMs * (0.3 + random() * random() * 8),
      target: random() < 0.5 ? 'leader' : drawIndex(random, nodes),
      draws: [random(), random(), random()],
    })
  }
  const everyMs = electionMinMs * (1 + random() * 5)
  // Every simulation has a crash during a write and two network faults.
  add('crash-while-writing', 2000 + random() * 20_000)
  add('partition', 2000 + random() * 40_000)
  add(random() < 0.5 ? 'link' : 'clog', 2000 + random() * 40_000)
  for (let atMs = 1500 + random() * everyMs; atMs < FAULTS_UNTIL_MS - 2000; atMs += 2 * everyMs * random())
    add(draw(random, FAULTS), atMs)
  if (random() < 0.75) {
    for (let atMs = 3000 + random() * 5000; atMs < FAULTS_UNTIL_MS; atMs += 8000 * random())
      add(draw(random, OPERATIONS), atMs)
  }
  if (random() < 0.08) add('force-members', FAULTS_UNTIL_MS * (0.4 + 0.5 * random()))
  return faultSchedule.sort((a, b) => a.atMs - b.atMs).map((fault, i) => ({ id: i + 1, ...fault }))
}

function draw<T>(random: () => number, weighted: readonly (readonly [T, number])[]): T {
  let left = random() * weighted.reduce((sum, [, weight]) => sum + weight, 0)
  for (const [value, weight] of weighted) {
    left -= weight
    if (left < 0) return value
  }
  return weighted[0]![0]
}
