/**
 * The player of a run, for the window and for a film's file. It shows the system, the bad requests and the logs at a
 * moment or in a span, and moves through time. Whoever uses it draws the time axis.
 */
import type { Film } from '@shared/film/film'
import { faultStarts, type FilmMoves, moveOf, speedFrom, speeds, stepFrom } from '@shared/film/playback'
import { focusOf, type Interval, withSpanEnd, type View, within } from '@shared/film/view'
import { markup, type Markup } from '@shared/markup'
import { seconds } from '@shared/result/words/numbers'
import { Errors, errorsMarkup } from './errors'
import { Lines, linesMarkup } from './lines'
import { findElement } from './parts'
import { Scene, sceneMarkup } from './scene'

export interface PlayerOptions {
  /** stand at the end of the row of controls */
  actions: HTMLElement
  /** called when the player itself has moved, not for `show` */
  onMove(view: View, isPlaying: boolean): void
}

export class Player {
  private view: View = { atMs: null, span: null }
  /** null = paused */
  private lastFrameMs: number | null = null
  private frame = 0
  private readonly speed: HTMLSelectElement
  private readonly scene: Scene
  private readonly errors: Errors
  private readonly lines: Lines
  private readonly sizes: ResizeObserver
  private readonly moves: FilmMoves = {
    play: () => this.setPlaying(!this.isPlaying),
    event: (direction) =>
      this.step(
        [...this.film.events, ...this.film.violations.map(({ examples }) => examples[0]!)]
          .map(({ atMs }) => atMs)
          .sort((a, b) => a - b),
        direction,
      ),
    fault: (direction) => this.step(faultStarts(this.film.faults), direction),
    speed: (direction) => void (this.speed.value = String(speedFrom(Number(this.speed.value), direction))),
    mark: (end) => this.move(withSpanEnd(this.film, this.view, end)),
    search: () => this.lines.search.focus(),
  }

  constructor(
    private readonly root: HTMLElement,
    private readonly film: Film,
    private readonly options: PlayerOptions,
  ) {
    root.innerHTML = markup`<div class="player">
<div class="stage"><div class="system">${sceneMarkup(film)}${errorsMarkup(film)}</div>${linesMarkup(film)}</div>
${controls(film)}
</div>`.text
    findElement(root, 'controls').append(options.actions)
    this.speed = findElement(root, 'speed')
    this.scene = new Scene(root, film)
    this.errors = new Errors(root, film)
    this.lines = new Lines(root, film)
    findElement(root, 'play').addEventListener('click', this.moves.play)
    findElement(root, 'previous').addEventListener('click', () => this.moves.event(-1))
    findElement(root, 'next').addEventListener('click', () => this.moves.event(1))
    findElement(root, 'whole').addEventListener('click', () => this.move({ ...this.view, span: null }))
    root.firstElementChild!.addEventListener('click', ({ target }) => {
      const atMs = (target as HTMLElement).dataset['at']
      if (atMs === undefined) return
      this.pause()
      this.seek(Number(atMs))
    })
    this.sizes = new ResizeObserver(() => {
      this.draw()
      this.lines.recentre()
    })
    this.sizes.observe(root)
    this.sizes.observe(findElement(root, 'rows'))
  }

  get atMs(): number {
    return within(this.view.atMs ?? -Infinity, this.bounds)
  }

  show(view: View): void {
    this.view = view
    this.draw()
  }

  /** Moves to a moment. A moment outside the span ends the span. */
  seek(toMs: number): void {
    const atMs = within(toMs, this.film)
    this.move({ atMs, span: within(atMs, this.bounds) === atMs ? this.view.span : null })
  }

  pause(): void {
    this.setPlaying(false)
  }

  /** Follows a key, unless a focused control uses it. */
  press(event: KeyboardEvent): void {
    const act = event.defaultPrevented ? null : moveOf(event)
    if (!act) return
    event.preventDefault()
    act(this.moves)
  }

  end(): void {
    cancelAnimationFrame(this.frame)
    this.sizes.disconnect()
  }

  private get isPlaying(): boolean {
    return this.lastFrameMs !== null
  }

  private get bounds(): Interval {
    return this.view.span ?? this.film
  }

  private move(view: View): void {
    this.show(view)
    this.options.onMove(view, this.isPlaying)
  }

  private draw(): void {
    const { root, film, view, atMs, isPlaying } = this
    const focus = focusOf(film, view)
    findElement(root, 'clock').textContent = seconds(atMs, isPlaying ? 1 : 2)
    findElement(root, 'play').setAttribute('aria-label', isPlaying ? film.words.pause : film.words.play)
    findElement(root, 'play').classList.toggle('playing', isPlaying)
    findElement(root, 'whole').hidden = view.span === null
    this.scene.show(atMs, isPlaying)
    this.errors.show(focus)
    this.lines.show(atMs, view.span, focus)
  }

  private setPlaying(isPlaying: boolean): void {
    if (isPlaying === this.isPlaying) return
    this.lastFrameMs = isPlaying ? performance.now() : null
    cancelAnimationFrame(this.frame)
    this.seek(isPlaying && this.atMs >= this.bounds.toMs ? this.bounds.fromMs : this.atMs)
    if (isPlaying) this.frame = requestAnimationFrame(this.advance)
  }

  private readonly advance = (nowMs: number): void => {
    const passedMs = Math.max(0, nowMs - this.lastFrameMs!) * Number(this.speed.value)
    this.lastFrameMs = nowMs
    this.seek(within(this.atMs + passedMs, this.bounds))
    if (this.atMs >= this.bounds.toMs) this.pause()
    else this.frame = requestAnimationFrame(this.advance)
  }

  private step(times: readonly number[], direction: 1 | -1): void {
    this.pause()
    this.seek(within(stepFrom(times, this.atMs, direction, this.bounds), this.bounds))
  }
}

function controls({ words }: Film): Markup {
  const button = (part: string, name: string, title: string, label: string): Markup =>
    markup`<button type="button" data-part="${part}" aria-label="${name}" title="${title}">${label}</button>`
  const options = speeds.map(
    (speed) => markup`<option value="${speed}" ${speed === 1 ? 'selected' : ''}>${speed}×</option>`,
  )
  return markup`<div class="controls" data-part="controls">
${button('play', words.play, words.keys, '')}
${button('previous', words.previous, `${words.previous} (,)`, '‹')}
${button('next', words.next, `${words.next} (.)`, '›')}
<span class="clock" data-part="clock"></span>
<select data-part="speed" aria-label="${words.speed}">${options}</select>
<button type="button" data-part="whole">${words.clearSpan}</button>
<span class="keys" title="${words.keys}">${words.keys}</span>
</div>`
}
