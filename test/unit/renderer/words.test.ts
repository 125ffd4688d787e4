/** Number formats, and the texts that the screens use. Types ensure that each text exists in every language. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import { clock, duration, seconds, share } from '@shared/result/numbers'
import { window } from '@shared/languages/en/window'

const ROOT = fileURLToPath(new URL('../../../src-renderer', import.meta.url))

describe('numbers', () => {
  it('show 100 % only for all', () => {
    expect([0.99999, 1, 0.9986, null].map(share)).toEqual(['99.9990 %', '100 %', '99.86 %', '–'])
  })
  it('have about three significant digits, and a dash if there is no value', () => {
    expect([0.42, 9.96, 31.8, 742, 999.7, 1_243, 12_400, 30_000, 125_000, null].map(duration)).toEqual([
      ...['0.42 ms', '9.96 ms', '31.8 ms', '742 ms', '1.00 s', '1.24 s', '12.4 s', '30 s', '2:05 min', '–'],
    ])
    expect([seconds(-600, 2), clock(59_600)]).toEqual(['−0.60 s', '1:00'])
  })
})

it('every text of the window is used', () => {
  const sources = readdirSync(ROOT, { recursive: true, encoding: 'utf8' })
    .filter((name) => /\.(vue|ts)$/.test(name))
    .map((name) => readFileSync(join(ROOT, name), 'utf8'))
    .join('\n')
  const named = new Set([...sources.matchAll(/['`]([a-zA-Z]+\.[\w.-]*)['`$]/g)].map((match) => match[1]!)) // `live.state.` for `live.state.${state}`
  const isUsed = (key: string): boolean =>
    named.has(key) ||
    named.has(key.replace(/[^.]+$/, '')) ||
    sources.includes(`window.${key.split('.').slice(0, -1).join('.')}`)
  const keys = flatten(window, '')
  expect(keys.length).toBeGreaterThan(400)
  expect(keys.filter((key) => !isUsed(key))).toEqual([])
})

function flatten(node: object, path: string): string[] {
  return Object.entries(node).flatMap(([name, value]) =>
    typeof value === 'string' ? [path + name] : flatten(value as object, `${path}${name}.`),
  )
}
