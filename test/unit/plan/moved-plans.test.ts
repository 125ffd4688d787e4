/** The plan of a finding finds its system wherever it is saved, copied or cloned. */
import { cpSync, mkdirSync, realpathSync, renameSync, symlinkSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { findingPlan } from '@shared/plan/templates/finding-plan'
import { withOwnSystem, savedIn } from '../../../src-main/plans/moved-plans'
import { callByCallPlanText, checkedPlan } from '../../../src-main/plans/system-plan'
import { folderWith } from '../../folder'

const descriptionWith = (request: string): string => `system: 1
name: Orders
services: { web: { run: 'node web.js \${pay}' }, pay: { run: node pay.js } }
requests: { "${request}": POST /orders }
`

/** Makes a project with the plan of a finding, as a run has it before it is saved. */
function project(name = 'shop', request = 'order') {
  const root = realpathSync(
    folderWith({ [`${name}/deploy/system.yaml`]: descriptionWith(request), [`${name}/.git/HEAD`]: '' }),
  )
  const system = join(root, name, 'deploy', 'system.yaml')
  const { text } = checkedPlan(callByCallPlanText({ system, set: [] }, root), root)
  const faults = [{ link: 'web->pay', call: 'POST /charges', nth: 1, fault: 'lost-answer' as const }]
  const plan = findingPlan(text, { request, faults, headline: 'It is done twice', condition: 'if it is lost.' })
  return { root, home: join(root, name), system, plan }
}

/** Returns the description that a plan in this folder runs, and what the user is told. */
function opened(plan: string, folder: string, current = '/') {
  mkdirSync(folder, { recursive: true })
  const { text, notes } = withOwnSystem(plan, folder, current)
  return { system: checkedPlan(text, folder).plan.cluster.described!.reference, told: notes.join() }
}

describe.each(['shop', `my  "shop's" #1, {a}: [b] $x \${y} \\ 商店`, 'a long name '.repeat(12).trim()])(
  'in %s',
  (name) => {
    it('a plan inside the project moves with it', () => {
      const { root, home, plan } = project(name)
      const saved = savedIn(join(home, 'out'), plan)
      expect(saved).toContain('"../deploy/system.yaml"')
      cpSync(home, join(root, 'clone'), { recursive: true })
      expect(opened(saved, join(root, 'clone', 'out'))).toEqual({
        system: join(root, 'clone', 'deploy', 'system.yaml'),
        told: '',
      })
    })

    it('a plan outside the project moves alone', () => {
      const { root, system, plan } = project(name)
      expect(opened(savedIn(join(root, 'out'), plan), join(root, 'a', 'b'))).toEqual({ system, told: '' })
    })
  },
)

it.each(['null', 'true', 'No', 'e1', 'a-b_c'])('has the request %s', (request) => {
  const { root, plan } = project('shop', request)
  expect(checkedPlan(plan, root).plan.callByCall!.requests).toEqual([request])
})

it('a plan that is copied to another depth of its project finds the description', () => {
  const { home, system, plan } = project()
  const copied = opened(savedIn(join(home, 'out'), plan), join(home, 'test', 'chaos'))
  expect(copied).toEqual({ system, told: expect.stringContaining(`so the plan uses ${system}`) })
})

it('a plan with a whole path finds a project that has moved, from inside or from the current folder', () => {
  const { root, home, system, plan } = project()
  const moved = join(root, 'moved')
  const results = join(root, 'results')
  mkdirSync(results)
  cpSync(system, join(results, 'system.yaml'))
  writeFileSync(join(results, 'report.json'), '{}')
  renameSync(home, moved)
  expect(opened(plan, join(moved, 'test')).system).toBe(join(moved, 'deploy', 'system.yaml'))
  expect(opened(plan, results, moved).system).toBe(join(moved, 'deploy', 'system.yaml'))
  expect(() => opened(plan, results)).toThrow(system)
})

it('takes no description without its request', () => {
  const { root, home, system, plan } = project()
  writeFileSync(system, descriptionWith('other'))
  renameSync(home, join(root, 'moved'))
  expect(() => opened(plan, join(root, 'moved'))).toThrow(system)
})

it('takes no description from above its project', () => {
  const { root, home, system, plan } = project()
  renameSync(system, join(root, 'system.yaml'))
  for (const folder of [join(home, 'test'), join(root, 'results')])
    expect(() => opened(plan, folder, folder)).toThrow(system)
})

it('prefers the description whose path is most alike to a nearer one', () => {
  const { root, home, system, plan } = project()
  const moved = join(root, 'moved')
  cpSync(system, join(home, 'test', 'system.yaml'))
  renameSync(home, moved)
  expect(opened(plan, join(moved, 'test')).system).toBe(join(moved, 'deploy', 'system.yaml'))
})

it('warns if a plan in one clone tests another one', () => {
  const { root, home, system, plan } = project()
  cpSync(home, join(root, 'clone'), { recursive: true })
  expect(opened(plan, join(root, 'clone', 'test'))).toEqual({ system, told: expect.stringContaining('relative path') })
})

it('knows the project behind a symbolic link', () => {
  const { root, system, plan } = project()
  symlinkSync(dirname(system), join(root, 'link'))
  expect(savedIn(join(root, 'link'), plan)).toContain('"./system.yaml"')
})
