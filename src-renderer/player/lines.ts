/**
 * The log of all processes and the events of the run, with a search. Lines that are new since the baseline come first,
 * once for each pattern. Of the others, one page round the moment is in the document, however many there are.
 */
import type { Film } from '@shared/film/film'
import { type Interval, matcherOf } from '@shared/film/view'
import { markup, type Markup } from '@shared/markup'
import { count, seconds } from '@shared/result/words/numbers'
import { novelties, type ProcessLine, readsAsTrouble } from '@shared/run/records/logs'
import { setContent, intervalText, findElement, timeButton, worded } from './parts'

const PAGE_LINES = 200
const NOVELTIES_MAX = 50

type Tab = 'log' | 'events'

export function linesMarkup({ words, lines }: Film): Markup {
  const processes = [...new Set(lines.map(({ process }) => process))].sort()
  return markup`<div class="lines box">
<div class="tools">
<button type="button" data-part="log" data-tab="log">${words.log} <span data-part="count"></span></button>
<button type="button" data-part="events" data-tab="events">${words.events}</button>
<input type="search" data-part="search" maxlength="200" placeholder="${words.search}" aria-label="${words.search}">
<select data-part="process" aria-label="${words.process}"><option value="">${words.allProcesses}</option>${processes.map((name) => markup`<option>${name}</option>`)}</select>
</div>
<div class="novel" data-part="novel" role="group" tabindex="0" aria-label="${words.novel}"></div>
<p class="heading" data-part="all"></p>
<div class="rows" data-part="rows" role="group" tabindex="0" aria-label="${words.allLines}"></div>
<p class="remark" data-part="remark"></p>
</div>`
}

export class Lines {
  readonly search: HTMLInputElement
  private readonly process: HTMLSelectElement
  private readonly rows: HTMLElement
  private readonly events: ProcessLine[]
  private tab: Tab
  private at: { atMs: number; span: Interval | null; focus: Interval }
  /** the lines of the tab that match the search and lie in the span */
  private found: ProcessLine[] = []
  /** index of the first line of the page, and of the last line up to the moment */
  private first = 0
  private current: number | null = null
  private shown = { span: '', focus: '' }

  constructor(
    private readonly root: HTMLElement,
    private readonly film: Film,
  ) {
    this.search = findElement(root, 'search')
    this.process = findElement(root, 'process')
    this.rows = findElement(root, 'rows')
    this.events = film.events.map(({ atMs, source, text }) => ({ atMs, process: source, text }))
    this.at = { atMs: film.fromMs, span: null, focus: film }
    // The events tell the story of a cluster. Services report theirs only in their logs.
    this.tab = film.services && film.lines.length > 0 ? 'log' : 'events'
    for (const tab of ['log', 'events'] as const)
      findElement(root, tab).addEventListener('click', () => this.refresh(tab))
    for (const field of [this.search, this.process]) field.addEventListener('input', () => this.refresh())
    this.rows.addEventListener('click', ({ target }) => {
      const direction = Number((target as HTMLElement).dataset['turn'])
      if (direction) this.turn(direction)
    })
  }

  show(atMs: number, span: Interval | null, focus: Interval): void {
    this.at = { atMs, span, focus }
    const [before, now] = [this.shown, { span: JSON.stringify(span), focus: JSON.stringify(focus) }]
    this.shown = now
    if (now.span !== before.span) return this.refresh()
    if (now.focus !== before.focus) this.showNovelties()
    this.follow()
  }

  /** Scrolls to the moment again, as after a change of size. */
  recentre(): void {
    this.current = null
    this.follow()
  }

  private refresh(tab = this.tab): void {
    const { film, root } = this
    const { span } = this.at
    const isLog = (this.tab = tab) === 'log'
    for (const one of ['log', 'events']) findElement(root, one).setAttribute('aria-pressed', String(one === tab))
    this.process.hidden = !isLog || film.lines.length === 0
    const [matches, process] = [matcherOf(this.search.value), isLog ? this.process.value : '']
    this.found = (isLog ? film.lines : this.events).filter(
      (line) =>
        (!span || isIn(span, line)) &&
        (process === '' || line.process === process) &&
        matches(`${line.process} ${line.text}`),
    )
    const arrivals = film.lines.some(({ isArrival }) => isArrival) ? film.words.arrivals : ''
    findElement(root, 'remark').textContent = isLog ? `${film.notes.lines} ${arrivals}`.trim() : ''
    const where = `${intervalText(film, span ?? film)} · ${count(this.found.length)}`
    const isEmpty = isLog && film.lines.length === 0
    setContent(findElement(root, 'all'), isEmpty ? markup`` : markup`${film.words.allLines} <span>${where}</span>`)
    this.showNovelties()
    this.first = -Infinity
    this.recentre()
  }

  private showNovelties(): void {
    const { film, root } = this
    const { focus } = this.at
    const isLog = this.tab === 'log'
    const patterns = novelties((isLog ? this.found : film.lines).filter((line) => isIn(focus, line)))
    findElement(root, 'count').textContent =
      patterns.length > 0 ? worded(film.words.novelCount, { count: patterns.length }) : ''
    const rows = patterns
      .toSorted((a, b) => Number(readsAsTrouble(b[0]!)) - Number(readsAsTrouble(a[0]!)))
      .slice(0, NOVELTIES_MAX)
      .map((same) => this.row(same[0]!, same.length))
    const heading = markup`<p class="heading">${film.words.novel} <span>${intervalText(film, focus)}</span></p>`
    setContent(findElement(root, 'novel'), isLog && rows.length > 0 ? markup`${heading}<ol>${rows}</ol>` : markup``)
  }

  /** Marks the last line up to the moment, and scrolls the list (never the page) to it. */
  private follow(): void {
    const last = this.found.findLastIndex(({ atMs }) => atMs <= this.at.atMs + 0.5) // links have whole milliseconds
    if (last === this.current) return
    this.current = last
    const index = Math.max(0, last)
    if (index < this.first || index >= this.first + PAGE_LINES) this.showPage(index - PAGE_LINES / 2)
    const item = this.markRows()[index - this.first]
    if (item) this.rows.scrollTop = item.offsetTop - (this.rows.clientHeight - item.offsetHeight) / 2
  }

  private turn(direction: number): void {
    const edge = direction > 0 ? this.first + PAGE_LINES : this.first
    this.showPage(edge - PAGE_LINES / 2)
    const item = this.markRows()[edge - this.first]
    this.rows.scrollTop = (item?.offsetTop ?? 0) - this.rows.clientHeight / 2
    this.rows.focus({ preventScroll: true })
  }

  private showPage(wanted: number): void {
    const { found, film } = this
    const { words } = film
    const first = (this.first = Math.max(0, Math.min(wanted, found.length - PAGE_LINES)))
    const turn = (direction: number, text: string): Markup =>
      markup`<button type="button" class="turn" data-turn="${direction}">${text}</button>`
    const page = markup`${first > 0 ? turn(-1, words.earlier) : null}
<ol>${found.slice(first, first + PAGE_LINES).map((line) => this.row(line))}</ol>
${first + PAGE_LINES < found.length ? turn(1, words.later) : null}`
    const why = this.search.value.trim() === '' ? words.noLines : words.noMatch
    const none = this.tab === 'log' && film.lines.length === 0 ? markup`` : markup`<p class="remark">${why}</p>`
    setContent(this.rows, found.length > 0 ? page : none)
  }

  private markRows(): HTMLLIElement[] {
    const items = [...this.rows.querySelectorAll('li')]
    for (const [i, item] of items.entries()) {
      item.classList.toggle('current', this.first + i === this.current)
      item.classList.toggle('coming', this.first + i > this.current!)
    }
    return items
  }

  /** @param times how often its pattern occurs, if it stands for all of them */
  private row({ atMs, process, text, isArrival, novelty }: ProcessLine, times = 1): Markup {
    const { words } = this.film
    const time =
      this.tab === 'events'
        ? timeButton(atMs, seconds(atMs, 2))
        : timeButton(atMs, `${isArrival ? '~' : ''}${seconds(atMs, 3)}`, isArrival ? words.arrived : words.written)
    const repeats = times > 1 ? markup` <i>${count(times)}×</i>` : null
    return markup`<li class="${this.tab}${novelty === undefined ? '' : ' new'}">${time}<b title="${process}">${process}</b><span>${text}${repeats}</span></li>`
  }
}

const isIn = ({ fromMs, toMs }: Interval, { atMs }: ProcessLine): boolean => atMs >= fromMs && atMs <= toMs
