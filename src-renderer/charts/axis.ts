/**
 * The time axis that the rows of a `TimeStack` share, and an axis for moments that are microseconds or seconds apart.
 */
import { inject, onBeforeUnmount, onMounted, ref, type InjectionKey, type Ref } from 'vue'

/** Space left of each plot for title, legend and axis labels, and right of it. */
export const GUTTER_PX = 152
export const RIGHT_PX = 12

/** The time axis that a `TimeStack` provides to its rows. */
export interface TimeAxis {
  readonly fromMs: number
  readonly toMs: number
  readonly plotPx: number
  /** Converts ms since load start to pixels from the left edge of the row. */
  x(ms: number): number
}

export const TIME_AXIS_KEY: InjectionKey<TimeAxis> = Symbol('time axis')

export function useTimeAxis(): TimeAxis {
  const axis = inject(TIME_AXIS_KEY)
  if (!axis) throw new Error('This component must be inside a TimeStack.')
  return axis
}

/** Returns the current size of an element. */
export function useSizePx(
  element: Readonly<Ref<HTMLElement | null | undefined>>,
): Ref<{ width: number; height: number }> {
  const size = ref({ width: 0, height: 0 })
  const observer = new ResizeObserver(([entry]) => {
    if (entry) size.value = { width: Math.floor(entry.contentRect.width), height: Math.floor(entry.contentRect.height) }
  })
  onMounted(() => element.value && observer.observe(element.value))
  onBeforeUnmount(() => observer.disconnect())
  return size
}

/** How much wider a gap becomes if it is ten times as long, as a share of the shortest gap. */
const WIDER_PER_DECADE = 0.6

/**
 * Returns an axis for moments that are microseconds or seconds apart. It keeps their order, and a long gap is only a
 * little wider than a short one.
 *
 * @param momentsMs ascending, without duplicates
 * @returns `at` converts ms to a share of the width from 0 to 1; moments outside are at the edges
 */
export function compressedAxis(momentsMs: readonly number[]): { at(ms: number): number } {
  const gapsMs = momentsMs.slice(1).map((ms, i) => ms - momentsMs[i]!)
  const shortestMs = Math.min(...gapsMs)
  const places = [0]
  for (const gapMs of gapsMs) places.push(places.at(-1)! + 1 + WIDER_PER_DECADE * Math.log10(gapMs / shortestMs))
  const total = places.at(-1)! || 1
  return {
    at(ms) {
      const next = momentsMs.findIndex((moment) => moment > ms)
      if (next === 0) return 0
      if (next < 0) return 1
      const [from, to] = [momentsMs[next - 1]!, momentsMs[next]!]
      return (places[next - 1]! + ((ms - from) / (to - from)) * (places[next]! - places[next - 1]!)) / total
    },
  }
}
