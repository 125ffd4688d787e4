/** `faultline system links` keeps the links of a service that already runs, before, during and after runs. */
import { once } from 'node:events'
import { createServer as createHttpServer } from 'node:http'
import { connect, createServer } from 'node:net'
import { afterAll, expect, it, onTestFinished } from 'vitest'
import { freePorts, isAccepting, listening } from '../../../src-main/lab/processes/ports'
import { until } from '../../until'
import { recordedRun } from '../faults/run-plan'
import { Sandbox } from './command-line'

const sandbox = new Sandbox()
afterAll(() => sandbox.close())

const planWith = (fault: string): string => `
faultline: 1
title: Already running
cluster: { system: ./system.yaml }
load: { rate: 10/s }
phases: { warmup: 0s, baseline: 1s, faults: 4s, recovery: 6s }
blastRadius: { nodes: 2, allowQuorumLoss: true }
timeline: [{ id: fault, at: 0s, target: api->db, ${fault} }]
expect: [{ metric: availability, is: ">= 0%" }]
`

it('a connection outlives a run with a fault on it, and the port opens again when an engine is killed during a cut', async () => {
  const [port] = (await freePorts(1)) as [number]
  const db = createServer((socket) => socket.on('error', () => undefined).pipe(socket))
  /** The API sends one byte for each request over its only connection, and answers when the byte is back. */
  const waiting: (() => void)[] = []
  const ask = (): Promise<void> =>
    new Promise((resolve) => waiting.push(resolve) && pooled.writable && pooled.write('?'))
  const api = createHttpServer((_, response) => void ask().then(() => response.end()))
  onTestFinished(() => [db, api].forEach((server) => server.close()))
  const file = sandbox.file(
    'system.yaml',
    `system: 1
name: From the IDE
services:
  api: { at: "127.0.0.1:${await listening(api)}", calls: { db: ${port} } }
  db: { at: "127.0.0.1:${await listening(db)}" }
requests: { view: GET / }
`,
  )
  const slow = sandbox.file('slow.yaml', planWith('for: 3s, fault: latency, latency: 200ms'))

  const squatter = createServer()
  await listening(squatter, port)
  const taken = expect.stringContaining(`Port ${port} for the link api->db is in use by another program`)
  expect(await sandbox.run('system', 'links', file, '--trust')).toMatchObject({ code: 3, stderr: taken })
  expect(await sandbox.run('run', slow, '--trust')).toMatchObject({ code: 98, stdout: taken })
  await once(squatter.close(), 'close')

  const holder = sandbox.start(['system', 'links', file, '--trust'])
  await until('the ports are held', () => holder.stdout().includes('Press Ctrl-C'))
  const pooled = connect(port, '127.0.0.1').on('data', (bytes) =>
    waiting.splice(0, bytes.length).forEach((done) => done()),
  )
  pooled.on('error', () => undefined)
  await ask()

  const run = recordedRun(sandbox, await sandbox.run('run', slow, '--json', '--trust'))
  expect(run.stages('fault')).toContain('observed')
  expect(run.event('fault', 'undone').unexercised).toBeUndefined()
  expect(run.report.cleanup.done).toBe(run.report.cleanup.of)
  await ask()

  const refusing = sandbox.file(
    'cut.yaml',
    planWith('fault: partition, mode: refuse').replace('faults: 4s', 'faults: 60s'),
  )
  const killed = sandbox.start(['run', refusing, '--trust'])
  await until('the cut', () => pooled.destroyed)
  expect(await isAccepting(port)).toBe(false)
  killed.child.kill('SIGKILL')
  await until('the ports are back', () => holder.stdout().match(/The run has ended/g)?.length === 2)
  const fresh = connect(port, '127.0.0.1').end('after')
  expect(String((await once(fresh, 'data'))[0])).toBe('after')

  holder.child.kill('SIGINT')
  expect(await holder.ended).toMatchObject({ code: 0 })
  await until('nothing is left', () => sandbox.processes().length === 0)
})
