/** The moment and the span that a person has chosen in a player, and what belongs to them. */
import type { BadRequest } from '../run/figures/bad-requests'
import type { Film } from './film'

export interface Interval {
  fromMs: number
  toMs: number
}

/** null = not chosen */
export interface View {
  atMs: number | null
  span: Interval | null
}

/** A moment stands for this much time before and after it. */
const AROUND_MS = 1_000
const EXAMPLES_MAX = 3

export const within = (ms: number, { fromMs, toMs }: Interval): number => Math.min(toMs, Math.max(fromMs, ms))

/** Returns the time that the lists sum up: the span, the time round the moment, or the whole film. */
export function focusOf(film: Film, { atMs, span }: View): Interval {
  if (span || atMs === null) return span ?? { fromMs: film.fromMs, toMs: film.toMs }
  return inWholeBins(film, { fromMs: atMs - AROUND_MS, toMs: atMs + AROUND_MS })
}

/** Requests are counted by bin, so their numbers are those of the bins that an interval touches. */
export function inWholeBins(film: Film, { fromMs, toMs }: Interval): Interval {
  const { widthMs } = film.bins
  const edge = (ms: number, round: (bins: number) => number): number =>
    within(film.fromMs + round((ms - film.fromMs) / widthMs) * widthMs, film)
  return { fromMs: edge(fromMs, Math.floor), toMs: edge(toMs, Math.ceil) }
}

export interface Counted extends Pick<Film['badRequests'][number], 'op' | 'outcome' | 'reason'> {
  requests: number
  /** the nearest ones, oldest first */
  examples: BadRequest[]
}

/** Returns the bad requests that were due in an interval of whole bins, with the largest group first. */
export function badRequestsIn(film: Film, { fromMs, toMs }: Interval): Counted[] {
  const isInside = (ms: number): boolean => ms >= fromMs && ms < toMs
  const distanceMs = ({ atMs }: BadRequest): number => Math.abs(atMs - (fromMs + toMs) / 2)
  return film.badRequests
    .map(({ op, outcome, reason, bins, examples }) => {
      const own = bins.filter(([bin]) => isInside(film.fromMs + bin * film.bins.widthMs))
      const nearest = examples.toSorted((a, b) => distanceMs(a) - distanceMs(b))
      const shown = nearest.filter(({ atMs }, i) => i === 0 || isInside(atMs)).slice(0, EXAMPLES_MAX)
      const requests = own.reduce((sum, [, inBin]) => sum + inBin, 0)
      return { op, outcome, reason, requests, examples: shown.toSorted((a, b) => a.atMs - b.atMs) }
    })
    .filter(({ requests }) => requests > 0)
    .toSorted((a, b) => b.requests - a.requests)
}

/** Returns the violations of declared checks in an interval. A request may be acknowledged after the end of the film. */
export const violationsIn = (film: Film, { fromMs, toMs }: Interval): Film['violations'] =>
  film.violations
    .map((one) => ({
      ...one,
      examples: one.examples.filter(({ atMs }) => atMs >= fromMs && (atMs < toMs || toMs >= film.toMs)),
    }))
    .filter(({ examples }) => examples.length > 0)

/** Returns a test for texts that have all words of a search, in any case. A word after `-` must not occur. */
export function matcherOf(search: string): (text: string) => boolean {
  const words = search.toLowerCase().split(/\s+/).filter(Boolean)
  return (text) => {
    const lower = text.toLowerCase()
    return words.every((word) => (/^-./.test(word) ? !lower.includes(word.slice(1)) : lower.includes(word)))
  }
}

/** Returns the view in which the span begins or ends at the moment. Its other end stays if it can. */
export function withSpanEnd(film: Interval, view: View, end: keyof Interval): View {
  const atMs = view.atMs ?? view.span?.fromMs ?? film.fromMs
  const candidates = [view.span ?? film, film].map(({ fromMs, toMs }) => ({ fromMs, toMs, [end]: atMs }))
  return { atMs, span: candidates.find(({ fromMs, toMs }) => fromMs < toMs) ?? view.span }
}
