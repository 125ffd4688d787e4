/** Each plan of a gate has a folder of its own. */
import { mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { expect, it } from 'vitest'
import { gatePlan } from '@shared/run/studies/gate'
import { LIST_FILE } from '../../../src-main/files/ownership'
import { areWritable } from '../../../src-main/files/write'
import { GATE_FILES, saveGate } from '../../../src-main/report/save-gate'
import { newFolder } from '../../folder'
import { repeated, runOf } from './repeated'

/** @returns the folder of each plan */
async function save(dir: string, ...titles: string[]): Promise<string[]> {
  const models = titles.map((title) => {
    const model = repeated([runOf(1, 200)])
    return { ...model, result: { ...model.result, title, repeat: '20260105-100000-k3f9' } }
  })
  const plans = models.map(({ result }) => gatePlan('plan.yaml', result, null))
  const paths = await saveGate({ answer: 'passed', summary: '', seconds: 1, plans }, models, dir)
  return paths.filter((path) => path.endsWith('report.html')).map((path) => basename(dirname(path)))
}

it('titles that differ in a sign get a folder each, and the same one in the next gate', async () => {
  const dir = newFolder()
  const titles = ['Latency +50 ms', 'Latency -50 ms', 'Latency 50 ms 2']
  const folders = ['Latency-50-ms', 'Latency-50-ms-2', 'Latency-50-ms-2-2']
  expect(await save(dir, ...titles)).toEqual(folders)
  expect(await save(dir, ...titles.toReversed())).toEqual(folders.toReversed())
  for (const [i, title] of titles.entries())
    expect(JSON.parse(readFileSync(join(dir, folders[i]!, 'repeat.json'), 'utf8'))).toMatchObject({ title })
})

it('a copy of the folder without its hidden files can be used again', async () => {
  const dir = newFolder()
  await save(dir, 'Crash')
  for (const folder of [dir, join(dir, 'Crash')]) rmSync(join(folder, LIST_FILE))
  expect(areWritable(dir, 'gate', GATE_FILES)).toBe(true)
  expect(await save(dir, 'Crash')).toEqual(['Crash'])
})

it('a file or a report of the user with the name of a plan stays', async () => {
  const dir = newFolder()
  mkdirSync(join(dir, 'docs'))
  for (const name of ['Makefile', 'docs/report.html']) writeFileSync(join(dir, name), 'mine')
  expect(await save(dir, 'Makefile', 'docs')).toEqual(['Makefile-2', 'docs-2'])
  expect(readFileSync(join(dir, 'docs', 'report.html'), 'utf8')).toBe('mine')
})
