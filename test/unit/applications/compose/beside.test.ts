/** A compose file stands for a description until it has one beside it, and is never written. */
import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { outlinedPlanOf, parsePlan } from '@shared/plan/parse'
import { noDescriptions } from '@shared/descriptions/in-plan'
import type { DataFolder } from '../../../../src-main/lab/processes/paths'
import { SystemLibrary } from '../../../../src-main/applications/loading/library'
import { composeFileFor, descriptionBeside } from '../../../../src-main/applications/loading/compose-files'
import { WindowProjects } from '../../../../src-main/applications/compose/preparation/window'
import { WindowTrial } from '../../../../src-main/applications/trial/window'
import { folderWith, newFolder } from '../../../folder'

const COMPOSE = 'services:\n  web: { image: nginx }\n'

describe('a folder', () => {
  it('stands for the compose file that Compose prefers', () => {
    const folder = folderWith({ 'docker-compose.yml': COMPOSE, 'compose.yml': COMPOSE })
    expect(composeFileFor(folder)).toBe(join(folder, 'compose.yml'))
  })

  it('is refused if it has none', () => {
    expect(() => composeFileFor(newFolder())).toThrow('is a folder without a compose file')
  })
})

describe('the description beside a compose file', () => {
  it.each([
    ['names it', { 'system.yaml': 'system: 1\ncompose: ./compose.yaml\n' }, 'system.yaml'],
    ['lists it', { 'system.yml': '\uFEFFsystem: 1\r\ncompose: { files: [compose.yaml, b.yaml] }\r\n' }, 'system.yml'],
    ['has a number', { 'system.yaml': '*nothing', 'system-2.yaml': 'compose: compose.yaml\n' }, 'system-2.yaml'],
    ['names another one', { 'system.yaml': 'system: 1\ncompose: ./other.yaml\n' }, null],
    ['is a draft', { 'system.yaml': 'system: 1\nservices: { web: { run: npm start } }\n' }, null],
    ['is empty', { 'system.yaml': '' }, null],
  ])('%s', (_, files, expected) => {
    const folder = folderWith({ 'compose.yaml': COMPOSE, ...files })
    expect(descriptionBeside(join(folder, 'compose.yaml'))).toBe(expected && join(folder, expected))
  })
})

it('the window opens a compose file without writing, and saves its description beside it', () => {
  const folder = folderWith({ 'compose.yaml': COMPOSE, 'system.yaml': 'of the user\n' })
  const library = new SystemLibrary({ root: newFolder() } as DataFolder)
  const opened = library.open(join(folder, 'compose.yaml'))
  expect(opened).toMatchObject({ isComposeFile: true, text: expect.stringContaining('./compose.yaml') })
  expect(readdirSync(folder)).toHaveLength(2)

  const saved = library.save(opened.id, `${opened.text}requests: { home: GET / }\n`, null)
  expect(saved).toMatchObject({ isComposeFile: false, file: join(folder, 'system-2.yaml') })
  expect(readFileSync(join(folder, 'compose.yaml'), 'utf8')).toBe(COMPOSE)
  expect(readFileSync(join(folder, 'system.yaml'), 'utf8')).toBe('of the user\n')
  expect(library.open(join(folder, 'compose.yaml')).id).toBe(saved.id)
  expect(library.list().map(({ id }) => id)).toEqual([saved.id])
})

it.each([
  ['is gone', rmSync],
  ['is empty', (file) => writeFileSync(file, '')],
])('the window does not write to a compose file that %s', (_, change) => {
  const file = join(folderWith({ 'compose.yaml': COMPOSE }), 'compose.yaml')
  const library = new SystemLibrary({ root: newFolder() } as DataFolder)
  const { id, text } = library.open(file)
  change(file)
  expect(library.save(id, text, null).file).toBe(join(dirname(file), 'system.yaml'))
  expect(existsSync(file) ? readFileSync(file, 'utf8') : '').toBe('')
})

it('the window prepares only compose projects, and records only into listed files', async () => {
  const data = { root: newFolder() } as DataFolder
  await expect(new WindowProjects(data).prepare('shop')).rejects.toMatchObject({ code: 'usage' })
  expect(() => new WindowTrial('shop', data, true)).toThrow(expect.objectContaining({ code: 'not-found' }))
})

it('the system of a plan with errors is known, also that of a variant', () => {
  const text = `faultline: 1
cluster: { system: ./a.yaml }
load: { rate: fast }
variants: { other: { cluster.system: ./b.yaml, cluster.settings.cache: on } }
`
  const describedIn = (variant?: string) => outlinedPlanOf(text, noDescriptions, variant)?.cluster.described
  expect(describedIn()).toMatchObject({ reference: './a.yaml' })
  expect(describedIn('other')).toMatchObject({ reference: './b.yaml', settings: { cache: 'on' } })
  expect(describedIn('unknown')).toBeUndefined()
})

it('a plan that names a link which was not seen is told how to get it', () => {
  const common = { replicas: 1, speaks: 'http', calls: [], control: 'signals', isLed: false, isContainer: true }
  const services = ['web', 'pay'].map((name) => ({ name, ...common }))
  const outline = { services, requests: [{ name: 'home', isRead: true, to: 'web' }] }
  const text = `faultline: 1
title: unseen
cluster: { system: ./compose.yaml, outline: ${JSON.stringify(outline)} }
timeline: [{ id: slow, at: 0s, for: 1s, fault: latency, latency: 1s, target: web->pay }]
`
  const [problem] = parsePlan(text, noDescriptions).problems
  expect(`${problem!.message}`).toMatch(/web was not seen to call pay.*faultline record.*calls: \[pay\]/)
})
