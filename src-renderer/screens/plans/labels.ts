/** Measures the labels of the timeline, so that each can be placed where it has room. */
const KEPT_MAX = 1_000
const widths = new Map<string, number>()

/**
 * Measures in the page, because a canvas ignores the font's features, such as tabular figures.
 * @param size the name of a CSS variable
 */
export function textPx(text: string, size: '--text-tiny' | '--text-small', weight = 400): number {
  const key = `${size} ${weight} ${text}`
  const known = widths.get(key)
  if (known !== undefined) return known
  const probe = document.body.appendChild(document.createElement('span'))
  Object.assign(probe.style, { position: 'fixed', whiteSpace: 'nowrap', fontSize: `var(${size})`, fontWeight: weight })
  probe.textContent = text
  const widthPx = Math.ceil(probe.getBoundingClientRect().width)
  probe.remove()
  if (widths.size >= KEPT_MAX) widths.clear()
  widths.set(key, widthPx)
  return widthPx
}
