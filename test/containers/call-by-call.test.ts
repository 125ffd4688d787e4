/** A run that goes call by call on a compose project, whose links and protocols nobody has declared. */
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { inRoot } from '../../src-main/setup/places.mjs'
import { openStore } from '../../src-main/store/store'
import { Sandbox } from '../integration/engine/command-line'

const sandbox = new Sandbox()
afterAll(() => sandbox.close())

it('kills a container just after its call, and repeats the request when it is back', async () => {
  const compose = inRoot('test', 'services', 'compose', 'compose.yaml')
  sandbox.file('shop.yaml', JSON.stringify({ system: 1, compose, requests: { order: { to: 'web', http: 'POST /' } } }))
  const plan = `faultline: 1
title: t
cluster: { system: ./shop.yaml }
callByCall: { settle: 1s, faults: [{ link: api->pay, call: GET /pay, fault: kill-caller }] }
expect: [{ metric: effects.findings, is: "== 0" }]
`
  const { stdout, stderr } = await sandbox.run('run', sandbox.file('plan.yaml', plan), '--trust', '--json')
  expect(stdout, stderr).toContain('"COMPLETED"')
  const report = JSON.parse(stdout) as Report
  const store = openStore(join(sandbox.data, 'faultline.db'))
  const attempts = store.loadRecords(report.run).attempts!.filter((attempt) => attempt.kind === 'request')
  store.close()

  const broken = attempts.find(({ faults }) => faults.length > 0)!
  expect(broken).toMatchObject({
    faults: [{ isHit: true, killed: ['api'] }],
    first: { answer: { status: 502 }, isQuiet: true },
    again: { answer: { status: 200 } },
    crashed: [],
  })
  expect(broken.first!.calls.find(({ hitBy }) => hitBy === 0)).toMatchObject({ link: 'api->pay', call: 'GET /pay' })
  expect(report.valid, String(report.invalid)).toBe(true)
  expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
}, 240_000)
