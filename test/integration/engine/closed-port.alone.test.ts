/** A server that dies under a parent which goes on running, with real processes. */
import { expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { emptySandbox } from './command-line'

const sandbox = emptySandbox()

/** It exits when its connection to the store closes. On SIGTERM it closes its port, and takes its time to exit. */
const SERVER = `import { createServer } from 'node:http'
import { connect } from 'node:net'
const server = createServer((_, answer) => answer.end('ok')).listen(process.env.PORT, '127.0.0.1')
process.on('SIGTERM', () => server.close() && setTimeout(process.exit, 1500))
if (process.env.STORE) {
  const link = connect(new URL(process.env.STORE).port, '127.0.0.1').resume()
  link.on('error', () => {}).on('close', () => process.exit(1))
  setInterval(() => link.write('GET / HTTP/1.1\\r\\nhost: store\\r\\n\\r\\n'), 200)
}`

it('a port that closes is a death, unless the lab has stopped its service', async () => {
  sandbox.file('server.mjs', SERVER)
  sandbox.file(
    'ours.yaml',
    `system: 1
name: Ours
requests: { home: { to: web, http: GET / }, about: { to: other, http: GET / } }
services:
  store: { run: node server.mjs }
  other: { run: node server.mjs }
  web: { run: "sh -c 'node server.mjs; sleep 600'", env: { STORE: "\${store.url}" } }`,
  )
  const plan = sandbox.file(
    'plan.yaml',
    `faultline: 1\ntitle: t\ncluster: { system: ./ours.yaml }\nload: { rate: 20/s }
phases: { warmup: 1s, baseline: 1s, faults: 3s, recovery: 2s }
timeline:
  - { id: down, at: 0s, for: 1s, fault: crash, target: store }
  - { id: drain, at: 0s, fault: restart, target: other }
expect: [{ metric: exits.final, fault: down, is: "== 0" }]`,
  )
  const { stdout, stderr } = await sandbox.run('run', plan, '--trust', '--json')
  expect(stdout, stderr).toContain('"COMPLETED"')
  const report = JSON.parse(stdout) as Report
  const exits = report.service_facts!.flatMap(({ facts }) => facts.filter((fact) => fact.kind === 'exited'))
  expect(exits.filter(({ by_lab }) => !by_lab)).toMatchObject([{ service: 'web', port_closed: true, back_ms: null }])
  expect(report.expectations[0]).toMatchObject({ held: false, places: ['web'] })
  expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
})
