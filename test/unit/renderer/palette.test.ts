/** Colours that mean different things must look different, also with a colour vision deficiency. */
import { readFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { look } from '../../../src-main/report/look'

type Rgb = readonly [number, number, number]
type Matrix = readonly [Rgb, Rgb, Rgb]

/** Machado et al. 2009, severity 1, for linear RGB. */
const VISIONS: Record<string, Matrix> = {
  normal: [
    [1, 0, 0],
    [0, 1, 0],
    [0, 0, 1],
  ],
  protan: [
    [0.152286, 1.052583, -0.204868],
    [0.114503, 0.786281, 0.099216],
    [-0.003882, -0.048116, 1.051998],
  ],
  deutan: [
    [0.367322, 0.860646, -0.227968],
    [0.280085, 0.672501, 0.047413],
    [-0.01182, 0.04294, 0.968881],
  ],
  tritan: [
    [1.255528, -0.076749, -0.178779],
    [-0.078411, 0.930809, 0.147602],
    [0.004733, 0.691367, 0.3039],
  ],
}
const SRGB_TO_XYZ: Matrix = [
  [0.4124564, 0.3575761, 0.1804375],
  [0.2126729, 0.7151522, 0.072175],
  [0.0193339, 0.119192, 0.9503041],
]
const WHITE: Rgb = [0.95047, 1, 1.08883]

const times = (matrix: Matrix, [a, b, c]: Rgb): Rgb =>
  matrix.map((row) => row[0] * a + row[1] * b + row[2] * c) as unknown as Rgb

function labOf(hex: string, vision: Matrix): Rgb {
  const linear = [1, 3, 5]
    .map((at) => Number.parseInt(hex.slice(at, at + 2), 16) / 255)
    .map((c) => (c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4))
  const shown = times(vision, linear as unknown as Rgb).map((c) => Math.min(1, Math.max(0, c))) as unknown as Rgb
  const [x, y, z] = times(SRGB_TO_XYZ, shown).map((c, i) => Math.cbrt(c / WHITE[i]!)) as unknown as Rgb
  return [116 * y - 16, 500 * (x - y), 200 * (y - z)]
}

/** Least distance in CIELAB over all visions; about 2 can just be told apart side by side. */
function distance(a: string, b: string): number {
  return Math.min(
    ...Object.values(VISIONS).map((vision) =>
      Math.hypot(...labOf(a, vision).map((value, i) => value - labOf(b, vision)[i]!)),
    ),
  )
}

const css = readFileSync(new URL('../../../src-renderer/theme/tokens.css', import.meta.url), 'utf8')
const colour = (theme: 'light' | 'dark', name: string): string =>
  new RegExp(`--${name}: light-dark\\((?<light>#[0-9a-f]{6}), (?<dark>#[0-9a-f]{6})\\);`).exec(css)!.groups![theme]!

describe('the palette', () => {
  it.each(['dark', 'light'] as const)(
    'keeps failed requests apart from every role, the other outcomes and the panel: %s',
    (theme) => {
      for (const other of ['role-leader', 'role-candidate', 'role-follower', 'series-ok', 'series-unknown', 'panel']) {
        expect(distance(colour(theme, 'series-fail'), colour(theme, other)), other).toBeGreaterThan(25)
      }
    },
  )

  const series = ['ok', 'late', 'fail', 'unknown', 'p50', 'p99', 'max']

  it.each(['dark', 'light'] as const)(
    'gives late and failed requests colours that no other series has: %s',
    (theme) => {
      for (const own of ['late', 'fail']) {
        for (const other of series.filter((name) => name !== own)) {
          const apart = distance(colour(theme, `series-${own}`), colour(theme, `series-${other}`))
          expect(apart, `${own} and ${other}`).toBeGreaterThan(20)
        }
      }
    },
  )

  it('has the same colours of series in reports', () => {
    for (const name of series) {
      const inReports = [...look.matchAll(new RegExp(`--${name}:(#\\w{6})`, 'g'))].map(([, hex]) => hex)
      expect(inReports, name).toEqual([colour('light', `series-${name}`), colour('dark', `series-${name}`)])
    }
  })
})
