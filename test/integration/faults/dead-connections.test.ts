/** `dead-connections` between two real services: an open connection stays silent for good, and new ones work. */
import { expect, it, onTestFinished } from 'vitest'
import { Sandbox } from '../engine/command-line'
import { expectNothingLeft, recordedRun } from './run-plan'

const ECHO = `
require('node:net').createServer((socket) => socket.on('error', () => {}).pipe(socket)).listen(process.env.PORT, '127.0.0.1')
`

/** `/old` asks the echo on a connection that is never replaced, and `/new` on a new one. Both wait for a second. */
const WEB = `
const { hostname, port } = new URL(process.env.ECHO)
const dial = () => require('node:net').connect(port, hostname).setMaxListeners(0).on('error', () => {})
let old
require('node:http').createServer(({ url }, response) => {
  const socket = url === '/old' ? (old ??= dial()) : dial()
  const send = (status) => response.headersSent || response.writeHead(status).end()
  socket.once('data', () => send(200) && socket !== old && socket.end()).write('?')
  setTimeout(() => send(socket.readyState === 'open' ? 504 : 502), 1000)
}).listen(process.env.PORT, '127.0.0.1')
`

const SYSTEM = `system: 1
name: Echo
services:
  web: { run: node web.cjs, env: { ECHO: "tcp://\${echo}" } }
  echo: { run: node echo.cjs, speaks: tcp }
requests:
  old: GET /old
  new: GET /new
`

const PLAN = `
faultline: 1
title: Dead connections
cluster: { system: ./system.yaml }
load: { rate: 20/s, arrivals: constant, client: { readTimeout: 5s } }
phases: { warmup: 0s, baseline: 2s, faults: 1s, recovery: 2s }
timeline:
  - { id: dead, at: 0s, for: 1s, fault: dead-connections, target: web->echo }
`

it('an open connection stays silent after the fault has ended, while new ones work', async () => {
  const sandbox = new Sandbox()
  onTestFinished(() => sandbox.close())
  for (const [name, text] of Object.entries({ 'echo.cjs': ECHO, 'web.cjs': WEB, 'system.yaml': SYSTEM }))
    sandbox.file(name, text)
  const run = recordedRun(sandbox, await sandbox.run('run', sandbox.file('plan.yaml', PLAN), '--json', '--trust'))
  const at = (stage: 'requested' | 'acknowledged' | 'undone'): number => run.event('dead', stage).atNs
  const statusesOf = (name: string, fromNs: number, untilNs = Infinity) => [
    ...new Set(
      run.operations
        .filter(({ op, sentNs, settledNs }) => op === name && sentNs > fromNs && settledNs < untilNs)
        .map(({ outcome, status }) => (outcome === 'ok' ? 200 : status)),
    ),
  ]

  expect(statusesOf('old', 0, at('requested'))).toEqual([200])
  expect(statusesOf('old', at('acknowledged'))).toEqual([504])
  expect(statusesOf('old', at('undone'))).toEqual([504])
  expect(statusesOf('new', at('acknowledged'))).toEqual([200])
  expect(String(run.event('dead', 'observed').detail)).toMatch(/^web->echo: \d open connections? fell silent$/)
  expect(run.event('dead', 'undone').unexercised).toBeUndefined()
  expectNothingLeft({ ...run, sandbox })
})
