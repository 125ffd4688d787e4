/** An error in a 200 reaches the users of a real service, and the result says so. */
import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { emptySandbox } from './command-line'

const sandbox = emptySandbox()

const SYSTEM = `system: 1
name: Tide board
services:
  board: { run: node trusting.mjs, env: { GAUGE: "http://\${gauge}" } }
  gauge:
    answers:
      POST /rpc level: { json: { result: { metres: 1.4 } } }
      POST /rpc wind: { json: { result: { knots: 12 } } }
requests: { raw: GET /raw, picked: GET /picked, wind: GET /wind }
`

const PLAN = `faultline: 1
title: The gauge garbles one operation
cluster: { system: ./system.yaml }
load: { rate: 45/s }
phases: { warmup: 1s, baseline: 1s, faults: 2s, recovery: 1s }
timeline: [{ id: garbled, at: 0s, for: 2s, fault: lost-answer, as: 200, target: board->gauge, route: POST /rpc level }]
expect:
  - { metric: wrong_answers, op: raw, is: "== 0" }
  - { metric: wrong_answers, op: picked, is: "== 0" }
  - { metric: wrong_answers, op: wind, is: "== 0" }
`

it('an error that is passed on is a wrong answer, a missing field is not judged, and other answers are good', async () => {
  copyFileSync(inRoot('test', 'services', 'trusting.mjs'), join(sandbox.dir, 'trusting.mjs'))
  sandbox.file('system.yaml', SYSTEM)
  const { stdout, stderr } = await sandbox.run('run', sandbox.file('plan.yaml', PLAN), '--trust', '--json')
  expect(stdout, stderr).not.toBe('')
  const { expectations, blind_spots } = JSON.parse(stdout) as Report
  expect(expectations.map(({ observed }) => Number(observed) > 0)).toEqual([true, false, false])
  expect(blind_spots).toMatchObject([{ kind: 'unjudged-content', names: ['picked'] }])
})
