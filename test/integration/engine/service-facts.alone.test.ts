/** Holds the facts about services against what the services wrote down themselves. */
import { copyFileSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { emptySandbox } from './command-line'

const sandbox = emptySandbox()

const SYSTEM = `system: 1
name: Diaries
services:
  back: { run: node diarist.mjs back back, env: { DIARY: diary }, ready: GET /health }
${Object.entries({ eager: ['breaker', 0], late: ['breaker', 4_500], never: ['breaker', 1e6], quitter: ['quitter', 0] })
  .map(
    ([name, [part, openMs]]) =>
      `  ${name}: { run: node diarist.mjs ${name} ${part}, ready: GET /health, env: { DIARY: diary, BACK: "http://\${back}", OPEN_MS: "${openMs}" } }`,
  )
  .join('\n')}
requests:
  a: { to: eager, http: GET /a }
  b: { to: late, http: GET /b }
  c: { to: never, http: GET /c }
  d: { to: quitter, http: GET /d }
`
const PLAN = `faultline: 1
title: t
cluster: { system: ./diaries.yaml }
load: { rate: 120/s }
phases: { warmup: 1s, baseline: 2s, faults: 1s, recovery: 6s, hold: 1s }
timeline: [{ id: down, at: 0s, for: 500ms, fault: crash, target: back }]
`

it('exits and silences are told as the services wrote them down, and nothing of a caller that went on', async () => {
  copyFileSync(inRoot('test', 'services', 'diarist.mjs'), join(sandbox.dir, 'diarist.mjs'))
  sandbox.file('diaries.yaml', SYSTEM)
  const { stdout } = await sandbox.run('run', sandbox.file('plan.yaml', PLAN), '--trust', '--json')
  const report = JSON.parse(stdout) as Report
  const diary = readFileSync(join(sandbox.dir, 'diary'), 'utf8')
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line) as { name: string; did: string; at: number })
  const timesOf = (name: string, did: string): number[] =>
    diary.filter((one) => one.name === name && one.did === did).map(({ at }) => at - Date.parse(report.load_start!))
  /** Within 500 ms: the lab notices a start or an exit a moment after the service. */
  const near = (ms: number | undefined): unknown => expect.closeTo(ms!, -3)
  const backMs = timesOf('back', 'listen')[1]!
  const facts = report.service_facts!.flatMap((group) => group.facts)
  const ofKind = (kind: string) =>
    facts.filter((fact) => fact.kind === kind).toSorted((a, b) => a.service.localeCompare(b.service))

  expect(ofKind('exited')).toMatchObject([
    { node: 'back', signal: 'SIGKILL', by_lab: true, back_ms: near(backMs) },
    { node: 'quitter', at_ms: near(timesOf('quitter', 'exit')[0]), code: 3, by_lab: false, back_ms: null },
  ])
  expect(timesOf('never', 'call').filter((ms) => ms > backMs)).toEqual([])
  expect(ofKind('stopped-calling')).toMatchObject([
    { service: 'late', at_ms: near(backMs), again_ms: near(timesOf('late', 'call').find((ms) => ms > backMs)) },
    { service: 'never', at_ms: near(backMs), again_ms: null },
  ])
})
