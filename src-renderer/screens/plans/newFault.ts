/**
 * A fault that is dragged from the list onto the timeline. The list moves it, the timeline shows where it will begin.
 */
import { shallowRef } from 'vue'
import type { NewFault } from '@shared/plan/editing/timeline-edit'

/** the fault at the pointer; null = none is dragged */
export const dragged = shallowRef<{ fault: NewFault['fault']; clientX: number; clientY: number } | null>(null)

/** where it would begin, in ms since load start; null = the pointer is not over the timeline */
export const dropMs = shallowRef<number | null>(null)

export const STEP_MS = 100
const SNAP_PX = 6

/**
 * Returns the time for a place on the timeline: a whole step, or the border of a phase or another bar if one is near.
 * @param snaps these borders
 */
export function snapped(ms: number, snaps: readonly number[], msPerPx: number): number {
  const near = snaps.filter((at) => Math.abs(at - ms) < SNAP_PX * msPerPx)
  return near.toSorted((a, b) => Math.abs(a - ms) - Math.abs(b - ms))[0] ?? Math.round(ms / STEP_MS) * STEP_MS
}
