/** The colours and the font of the charts, which need plain values. They follow the system between dark and light. */
import { readonly, shallowRef, type ShallowRef } from 'vue'

const TOKENS = {
  text: '--text',
  textSoft: '--text-soft',
  line: '--line',
  grid: '--grid',
  panel: '--panel',
  ok: '--series-ok',
  late: '--series-late',
  fail: '--series-fail',
  unknown: '--series-unknown',
  p50: '--series-p50',
  p99: '--series-p99',
  max: '--series-max',
  availability: '--series-availability',
  leader: '--role-leader',
  resource: '--fault-resource',
  traffic: '--fault-traffic',
  font: '--font',
} as const

export type Palette = { readonly [K in keyof typeof TOKENS]: string }

const dark = window.matchMedia('(prefers-color-scheme: dark)')
const current = shallowRef<Palette>(read())
dark.addEventListener('change', () => (current.value = read()))

export function usePalette(): Readonly<ShallowRef<Palette>> {
  return readonly(current) as Readonly<ShallowRef<Palette>>
}

function read(): Palette {
  const style = getComputedStyle(document.documentElement)
  const plain = (token: string): string =>
    style
      .getPropertyValue(token)
      .trim()
      .replace(/^light-dark\((.+), ?(.+)\)$/, dark.matches ? '$2' : '$1')
  return Object.fromEntries(Object.entries(TOKENS).map(([name, token]) => [name, plain(token)])) as Palette
}
