/** The script in a film's file. It puts the player into the page, and connects it to the time axis and the address. */
import type { Film } from '@shared/film/film'
import { fragmentOf, fragmentOfSpan, momentOf, spanOf } from '@shared/film/playback'
import { type View, within } from '@shared/film/view'
import { seconds } from '@shared/result/words/numbers'
import { findElement } from './parts'
import { Player } from './player'
import style from './player.css?inline'

const ARROW_MS = 1_000
const DRAG_PX_MIN = 6

const film = JSON.parse(document.querySelector('#film-data')!.textContent) as Film
const { words } = film
document.head.append(Object.assign(document.createElement('style'), { textContent: style }))
document.body.prepend((document.querySelector('#film') as HTMLTemplateElement).content)
document.body.classList.add('has-film')

const root = document.querySelector<HTMLElement>('.film')!
const [copy, cursor, brush, chart] = ['copy', 'cursor', 'brush', 'chart'].map((name) => findElement(root, name)) as [
  HTMLElement,
  HTMLElement,
  HTMLElement,
  HTMLElement,
]
const time = findElement<HTMLInputElement>(root, 'time')
const player = new Player(findElement(root, 'player'), film, { actions: copy, onMove: showOnAxis })

const percentOf = (ms: number): string => `${(100 * ms) / (film.toMs - film.fromMs)}%`

function showOnAxis({ atMs, span }: View, isPlaying = false): void {
  cursor.style.left = percentOf(player.atMs - film.fromMs)
  time.value = String(player.atMs)
  time.setAttribute('aria-valuetext', `${seconds(player.atMs, 2)} ${findElement(root, 'leader').textContent}`)
  brush.hidden = span === null
  if (span)
    brush.style.cssText = `left: ${percentOf(span.fromMs - film.fromMs)}; width: ${percentOf(span.toMs - span.fromMs)}`
  // The address follows without a new entry in the browser's history. A film in a frame has none.
  if (!isPlaying && !drag && location.protocol !== 'about:' && (span || atMs !== null))
    history.replaceState(null, '', span ? fragmentOfSpan(span) : fragmentOf(player.atMs))
}

function choose(view: View): void {
  player.pause()
  player.show(view)
  showOnAxis(view)
}

/** Returns what the address names; null = nothing, or a section of the report. */
function addressed(): View | null {
  const [atMs, span] = [momentOf(location.hash), spanOf(location.hash)]
  const [fromMs, toMs] = [within(span?.fromMs ?? 0, film), within(span?.toMs ?? 0, film)]
  if (fromMs < toMs) return { atMs: null, span: { fromMs, toMs } }
  return atMs === null ? null : { atMs: within(atMs, film), span: null }
}

const seekKeys: Record<string, () => void> = {
  ArrowLeft: () => player.seek(player.atMs - ARROW_MS),
  ArrowRight: () => player.seek(player.atMs + ARROW_MS),
  Home: () => player.seek(film.fromMs),
  End: () => player.seek(film.toMs),
  Escape: () => choose({ atMs: player.atMs, span: null }),
}

/** Keys belong to the film while it is in view, and to a focused control if that uses them. */
document.addEventListener('keydown', (event) => {
  if (root.getBoundingClientRect().bottom < innerHeight / 3) return
  player.press(event)
  const isTaken =
    event.ctrlKey || event.metaKey || event.altKey || root.querySelector(':is(select, [type=search]):focus')
  if (isTaken || !Object.hasOwn(seekKeys, event.key)) return
  event.preventDefault()
  seekKeys[event.key]!()
})

time.addEventListener('input', () => player.seek(Number(time.value)))
copy.addEventListener('click', async () => {
  player.pause()
  // A page without HTTPS has no clipboard, and a browser may refuse access to it.
  const clipboard = navigator.clipboard as Clipboard | undefined
  const isCopied = await clipboard?.writeText(location.href).then(
    () => true,
    () => false,
  )
  copy.textContent = isCopied ? words.copied : words.notCopied
  setTimeout(() => (copy.textContent = words.copy), 2_000)
})

/** where the pointer was pressed */
let drag: PointerEvent | null = null

function msAt({ clientX }: PointerEvent): number {
  const { left, width } = chart.getBoundingClientRect()
  return within(film.fromMs + ((clientX - left) / width) * (film.toMs - film.fromMs), film)
}

/** A click chooses a moment, and a drag a span. */
function point(from: PointerEvent, to: PointerEvent): void {
  const [fromMs, toMs] = [Math.min(msAt(from), msAt(to)), Math.max(msAt(from), msAt(to))]
  if (Math.abs(to.clientX - from.clientX) < DRAG_PX_MIN || fromMs === toMs) player.seek(fromMs)
  else choose({ atMs: null, span: { fromMs, toMs } })
}

chart.addEventListener('pointerdown', (event) => {
  if (event.button !== 0) return
  chart.setPointerCapture(event.pointerId)
  drag = event
})
chart.addEventListener('pointermove', (event) => drag && point(drag, event))
chart.addEventListener('pointercancel', () => (drag = null))
chart.addEventListener('pointerup', (event) => {
  const from = drag
  drag = null
  if (from) point(from, event)
})
addEventListener('hashchange', () => {
  const view = addressed()
  if (view) choose(view)
})
choose(addressed() ?? { atMs: null, span: null })
