/**
 * Faults on one process of a described node, and on its folder. The programs write down their own starts, so the tests
 * don't rely on what the engine reports.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { emptySandbox } from './command-line'

const sandbox = emptySandbox()

/** Notes its start, what its folder had, and each time that it stood still. As `keeper`, it keeps `helper` running. */
const PROGRAM = `
import { spawn } from 'node:child_process'
import { appendFileSync, existsSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
const [name, port] = process.argv.slice(2)
const note = (what) => appendFileSync(new URL('diary', import.meta.url), name + ' ' + what + '\\n')
process.title = name
note('started')
if (name === 'api') {
  note((existsSync('data') ? 'has data' : 'has no data') + ', ' + readFileSync('api.conf'))
  writeFileSync('data', '')
  writeFileSync('api.conf', 'changed')
  createServer((_, response) => response.end()).listen(port, '127.0.0.1')
}
const keep = () => spawn(process.execPath, [process.argv[1], 'helper'], { detached: true }).on('exit', () => setTimeout(keep, 200))
if (name === 'keeper') keep()
process.on('SIGCONT', () => note('resumed'))
setInterval(() => {}, 1000)
`
const DESCRIPTION = `
system: 1
name: Three processes
nodes: 1
ports: [http]
files: { api.conf: original }
run:
  api: node \${home}/program.mjs api \${http.port}
  keeper: node \${home}/program.mjs keeper
children: [helper]
client: { write: { http: "PUT /\${key}", ok: "^200" } }
`

async function run(...faults: string[]): Promise<{ report: Report; diary: string[]; history: string }> {
  sandbox.file('program.mjs', PROGRAM)
  sandbox.file('ours.yaml', DESCRIPTION)
  const plan = `
faultline: 1
title: One process
cluster: { system: ./ours.yaml }
blastRadius: { allowQuorumLoss: true }
load: { rate: 20/s, mix: { put: 1 } }
phases: { warmup: 1s, baseline: 1s, faults: ${5 * faults.length - 2}s, recovery: 7s }
timeline:
${faults.map((fault, index) => `  - { id: f${index}, at: ${5 * index}s, for: 2s, target: n1, ${fault} }`).join('\n')}
`
  const { stdout, stderr } = await sandbox.run('run', sandbox.file('plan.yaml', plan), '--trust', '--json')
  const report = JSON.parse(stdout) as Report
  expect(report.end, stdout + stderr).toBe('COMPLETED')
  expect(report.faults.filter(({ effective_ms }) => effective_ms === null)).toEqual([])
  expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
  const history = readFileSync(join(sandbox.data, 'runs', report.run, 'history.jsonl'), 'utf8')
  return { report, history, diary: readFileSync(join(sandbox.dir, 'diary'), 'utf8').trim().split('\n') }
}

const count = (diary: string[], what: string): number[] =>
  ['api', 'keeper', 'helper'].map((name) => diary.filter((line) => line === `${name} ${what}`).length)

it('kills and restarts only the process that the fault names, and its port refuses connections meanwhile', async () => {
  const { diary, history } = await run('fault: crash, process: api')
  expect(count(diary, 'started')).toEqual([2, 1, 1])
  expect(diary).toContain('api has data, changed')
  const outcomes = history.match(/"outcome":"\w+"/g)!
  expect(outcomes).toContain('"outcome":"fail"')
  expect(outcomes.at(-1)).toBe('"outcome":"ok"')
})

it('tells a program from the process that started it, and leaves its restart to that process', async () => {
  const { diary } = await run('fault: crash, process: helper', 'fault: pause, process: keeper')
  expect(count(diary, 'started')).toEqual([1, 1, 2])
  expect(count(diary, 'resumed')).toEqual([0, 1, 0])
})

it('gives a node with disk: empty nothing but its files as described', async () => {
  const { diary } = await run('fault: crash, disk: empty')
  expect(count(diary, 'started')).toEqual([2, 2, 2])
  expect(diary.filter((line) => line.includes('data'))).toEqual(Array(2).fill('api has no data, original'))
})
