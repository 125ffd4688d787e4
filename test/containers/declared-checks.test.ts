/** Checks beside a compose project, whose worker, links and Redis nobody has declared. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { inRoot } from '../../src-main/setup/places.mjs'
import { Sandbox } from '../integration/engine/command-line'

const sandbox = new Sandbox()
afterAll(() => sandbox.close())

it('reads the queue of a worker that was killed, so that its fault counts as exercised', async () => {
  // Only the survey finds the port of this Redis, as for a database that is built from a Dockerfile.
  const project = inRoot('test', 'services', 'compose')
  const compose = readFileSync(join(project, 'compose.yaml'), 'utf8').replace('    expose: [6379]\n', '')
  const description = {
    system: 1,
    compose: sandbox.file('compose.yaml', compose.replaceAll('build: .', `build: ${project}`)),
    requests: { order: { to: 'web', http: 'POST /' } },
    checks: {
      drained: { finally: { redis: 'LLEN jobs', in: 'redis', is: 0 }, within: '1m', by: 'worker' },
      // It holds for the few requests of the survey, and not for those of the load.
      'few-views': { finally: { redis: 'GET views', in: 'redis', is: '<= 6' }, within: '0s' },
    },
  }
  sandbox.file('shop.yaml', JSON.stringify(description))
  const plan = `faultline: 1
title: t
cluster: { system: ./shop.yaml }
load: { rate: 4/s }
phases: { warmup: 0s, baseline: 1s, faults: 2s, recovery: 1s }
timeline: [{ id: killed, at: 0s, for: 1s, fault: crash, target: worker }]
expect: [{ metric: check, check: drained, is: ok }]
`
  const { stdout, stderr } = await sandbox.run('run', sandbox.file('plan.yaml', plan), '--trust', '--json')
  expect(stdout, stderr).toContain('"COMPLETED"')
  const { checks, faults } = JSON.parse(stdout) as Report
  expect(checks).toMatchObject([{ verdict: 'ok' }, { verdict: 'violated' }])
  expect(faults[0]!.unexercised, String(faults[0]!.not_shown)).toBeUndefined()
}, 240_000)
