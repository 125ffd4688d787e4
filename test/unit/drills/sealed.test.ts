/** Sealed drill files. */
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { drillIn, DrillLibrary, drillOfText, planOfDrillIn, sealed } from '../../../src-main/drills/library'
import { readSealed } from '../../../src-main/drills/sealed'
import { folderWith } from '../../folder'

const unsealed = (text: string) => readSealed(text)?.plan ?? null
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
  const { text, taken, missing } = planOfDrillIn(join(folder, 'a.drill'))
  expect([text.includes(folder), taken, missing?.name]).toEqual([false, [], 'Shop'])
})

it('finds its system above the file, around the current folder, and among the opened ones', () => {
  const file = sealedElsewhere()
  const clone = folderWith({ 'deploy/system.yaml': SHOP, 'docs/drills/a.drill': file })
  const [own, download] = [join(clone, 'deploy/system.yaml'), join(folderWith({ 'a.drill': file }), 'a.drill')]
  expect(planOfDrillIn(join(clone, 'docs/drills/a.drill')).taken).toEqual([own])
  expect(planOfDrillIn(download, undefined, { folder: join(clone, 'docs') }).taken).toEqual([own])
  expect(planOfDrillIn(download, undefined, { opened: ['/gone/system.yaml', own] }).taken).toEqual([own])
})

it('takes a named system that has changed, but doesn’t tell the fault if it doesn’t fit', () => {
  const folder = folderWith({
    'newer.yaml': SHOP.replace('home', 'cart'),
    'other.yaml': SHOP.replace('web', 'api'),
    'a.drill': sealedElsewhere(),
  })
  const withSystem = (name: string) => drillIn(join(folder, 'a.drill'), undefined, { named: join(folder, name) })
  expect(withSystem('newer.yaml').text).toContain(join(folder, 'newer.yaml'))
  expect(() => withSystem('other.yaml')).toThrow(/other.yaml doesn’t describe the system that this drill needs\.$/)
  expect(() => withSystem('absent.yaml')).toThrow('absent.yaml')
})

it('keeps its author’s id in another clone, also when it is sealed again for the engine', () => {
  const library = new DrillLibrary(null!)
  const plan = 'faultline: 1\ntitle: Calm\ncluster: { system: ./system.yaml }\n'
  const [home, clone] = [folderWith({ 'system.yaml': SHOP, 'plan.yaml': plan }), folderWith({ 'system.yaml': SHOP })]
  const { id } = library.add(drillIn(join(home, 'plan.yaml')))
  writeFileSync(join(clone, 'a.drill'), library.seal({ drill: id }, () => []).content)
  rmSync(join(home, 'system.yaml'))
  expect(library.open(join(clone, 'a.drill'), {})).toMatchObject({ brief: { id } })
  const started = drillOfText(library.seal({ drill: id }, () => []).content)
  expect([started.brief.id, started.text.includes(clone)]).toEqual([id, true])
})
