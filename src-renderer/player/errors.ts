/**
 * The bad requests round the moment or in the span, grouped by reason, and those that violate a check. A group opens to
 * show examples.
 */
import type { Film, FilmViolations } from '@shared/film/film'
import { badRequestsIn, type Counted, inWholeBins, type Interval, violationsIn } from '@shared/film/view'
import { markup, type Markup } from '@shared/markup'
import { count, duration, seconds } from '@shared/result/words/numbers'
import type { BadRequest } from '@shared/run/figures/bad-requests'
import { setContent, intervalText, findElement, timeButton, worded } from './parts'

export const errorsMarkup = ({ words }: Film): Markup =>
  markup`<div class="errors box" data-part="errors" role="group" tabindex="0" aria-label="${words.errors}"></div>`

export class Errors {
  private readonly box: HTMLElement
  /** keys of the groups that a person has opened */
  private readonly opened = new Set<string>()
  private shown = ''

  constructor(
    root: HTMLElement,
    private readonly film: Film,
  ) {
    this.box = findElement(root, 'errors')
    const remember = ({ target }: Event): void => {
      const { open, dataset } = target as HTMLDetailsElement
      this.opened[open ? 'add' : 'delete'](dataset['key']!)
    }
    this.box.addEventListener('toggle', remember, { capture: true })
  }

  show(focus: Interval): void {
    const { film } = this
    const interval = inWholeBins(film, focus)
    const key = JSON.stringify(interval)
    if (key === this.shown) return
    this.shown = key
    const groups = [
      ...violationsIn(film, interval).map((one) => this.violations(one)),
      ...badRequestsIn(film, interval).map((group) => this.group(group)),
    ]
    const none = markup`<p class="remark">${film.notes.badRequests || film.words.noErrors}</p>`
    setContent(
      this.box,
      markup`<p class="heading">${film.words.errors} <span>${intervalText(film, interval)}</span></p>${groups.length > 0 ? groups : none}`,
    )
  }

  private violations({ check, count: all, examples }: FilmViolations): Markup {
    const key = `check ${check}`
    const { words } = this.film
    return markup`<details class="violated" data-key="${key}" ${this.opened.has(key) ? 'open' : ''}>
<summary><b>✗</b> <span><b>${check}</b> ${words.violated} <i>${worded(words.inWholeRun, { count: count(all) })}</i></span></summary>
${examples.map(({ atMs, text }) => markup`<p>${timeButton(atMs, seconds(atMs, 2))} ${text}</p>`)}
</details>`
  }

  private group({ op, outcome, reason, requests, examples }: Counted): Markup {
    const key = `${op} ${outcome} ${reason}`
    return markup`<details data-key="${key}" ${this.opened.has(key) ? 'open' : ''}>
<summary><b>${count(requests)}×</b> <span><b>${op}</b> ${reason} <i>${this.film.words.outcomes[outcome]}</i></span></summary>
${examples.map((example) => this.example(example))}
</details>`
  }

  private example({ atMs, client, node, attempts, waitedMs }: BadRequest): Markup {
    const { words } = this.film
    const facts = [
      waitedMs === null ? client : worded(words.example, { client, time: duration(waitedMs) }),
      ...(node === null ? [] : [worded(words.via, { node })]),
      ...(attempts > 1 ? [worded(words.attempts, { count: attempts })] : []),
    ]
    return markup`<p>${timeButton(atMs, seconds(atMs, 2))} ${facts.join(' · ')}</p>`
  }
}
