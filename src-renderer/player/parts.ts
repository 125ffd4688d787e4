/** Finds and fills the elements of the player. All content is markup, in which every value is escaped. */
import type { Film } from '@shared/film/film'
import type { Interval } from '@shared/film/view'
import { markup, type Markup } from '@shared/markup'
import { seconds } from '@shared/result/words/numbers'

export const findElement = <E extends HTMLElement>(root: HTMLElement, name: string): E =>
  root.querySelector<E>(`[data-part="${name}"]`)!

const drawn = new WeakMap<HTMLElement, string>()

/** Changes the element only if its content differs, so that tooltips and selections survive. */
export function setContent(element: HTMLElement, { text }: Markup): void {
  if (drawn.get(element) === text) return
  drawn.set(element, text)
  element.innerHTML = text
}

/** Fills the values into a text such as `{node} leads`. */
export const worded = (text: string, values: Readonly<Record<string, string | number>>): string =>
  text.replace(/\{(\w+)\}/g, (_, name: string) => String(values[name]))

export const intervalText = ({ words, ...film }: Film, { fromMs, toMs }: Interval): string =>
  fromMs <= film.fromMs && toMs >= film.toMs
    ? words.wholeRun
    : worded(words.interval, { from: seconds(fromMs), to: seconds(toMs) })

/** The player moves to the time of such a button. */
export const timeButton = (atMs: number, text: string, title = ''): Markup =>
  markup`<button type="button" class="when" data-at="${atMs}" title="${title}">${text}</button>`
