/** Sealed drill files. */
import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { drillIn, drillOfText, planOfDrillIn, sealed, unsealed } from '../../../src-main/engine/drills/library'
import { folderWith } from '../../folder'

const plan = 'faultline: 1\ntitle: The disk of the leader is slow\n# Grüße 🐢\n'

it('opens to the same plan, and tells nothing before', () => {
  const file = sealed(plan)
  expect(unsealed(file)).toBe(plan)
  expect(file + Buffer.from(JSON.parse(file).plan, 'base64').toString('latin1')).not.toMatch(/disk|leader|title/)
  expect(sealed(plan)).not.toBe(file)
})

it('leaves other files alone', () => {
  expect(unsealed(plan)).toBeNull()
  expect(unsealed('{ "faultline": 1 }')).toBeNull()
  expect(unsealed('{')).toBeNull()
})

it.each([
  ['damaged', (file: Record<string, unknown>) => ({ ...file, plan: 'AAAA' }), /damaged/],
  ['newer', (file: Record<string, unknown>) => ({ ...file, faultlineDrill: 2 }), /newer version/],
])('refuses a %s file', (_what, change, message) => {
  expect(() => unsealed(JSON.stringify(change(JSON.parse(sealed(plan)))))).toThrow(message)
})

it('carries the measured references to the trainee, who can’t read them either', () => {
  const reference = { seed: 1, unattended: 123_456, byTheBook: 300, visibleMs: 500, pageMs: null }
  const file = sealed(plan, [reference])
  expect(file).not.toMatch(/123456|unattended/)
  expect(drillOfText(file).references).toEqual([reference])
  expect(drillOfText(file).brief).toEqual(drillOfText(sealed(plan)).brief)
})

const SHOP = 'system: 1\nname: Shop\nservices: { web: { run: ./web } }\nrequests: { home: GET / }\n'

/** Returns a drill that was sealed in a folder that is gone. */
function sealedElsewhere() {
  const home = folderWith({ 'deploy/system.yaml': SHOP })
  const file = sealed(
    [
      'faultline: 1',
      'title: Down',
      `cluster: { system: ${home}/deploy/system.yaml }`,
      'timeline: [{ id: down, at: 1s, for: 5s, fault: crash, target: web }]',
    ].join('\n'),
  )
  rmSync(join(home, 'deploy'), { recursive: true })
  return file
}

it('finds its system in another clone, and stays the same drill', () => {
  const files = { 'deploy/system.yaml': SHOP, 'system.yaml': SHOP, 'a.drill': sealedElsewhere() }
  const [one, other] = [folderWith(files), folderWith(files)]
  const drill = drillIn(join(one, 'a.drill'))
  for (const { text } of [drill, planOfDrillIn(join(one, 'a.drill'))])
    expect(text).toContain(join(one, 'deploy/system.yaml'))
  expect(planOfDrillIn(join(one, 'a.drill')).taken).toEqual([join(one, 'deploy/system.yaml')])
  expect(drillIn(join(other, 'a.drill')).brief.id).toBe(drill.brief.id)
})

it.each([
  ['Shop', 'Bank'],
  ['web', 'api'],
  ['home', 'cart'],
])('takes no description in which %s is %s', (own, other) => {
  const folder = folderWith({ 'system.yaml': SHOP.replace(own, other), 'a.drill': sealedElsewhere() })
  const { text, taken } = planOfDrillIn(join(folder, 'a.drill'))
  expect([text.includes(folder), taken]).toEqual([false, []])
})
