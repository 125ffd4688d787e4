/** A system under the lab behaves as it does without it. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { isAccepting } from '../../../src-main/lab/processes/ports'
import { until } from '../../until'
import { emptySandbox, kill, request } from './command-line'

const sandbox = emptySandbox()

/** Notes each start in its config file, and listens only once the file `go` is beside the script. */
const SERVER = `
import { appendFileSync, existsSync, readFileSync } from 'node:fs'
import { createServer } from 'node:http'
appendFileSync('server.conf', 'started\\n')
while (!existsSync(new URL('go', import.meta.url))) await new Promise((resolve) => setTimeout(resolve, 20))
createServer((_, response) => response.end(readFileSync('server.conf'))).listen(Number(process.argv[2]), '127.0.0.1')
`

const descriptionWith = (more: string): string => `
system: 1
name: Two servers
nodes: 2
ports: [http]
files: { server.conf: "public \${http.public.port}\\n" }
run: { server: "node \${home}/server.mjs \${http.port}" }
client: { write: { http: "PUT /\${key}", ok: "^200" } }
${more}`

const PLAN = `
faultline: 1
title: Two servers
cluster: { system: ./ours.yaml }
load: { rate: 10/s, mix: { put: 1 } }
`

function planOn(description: string): string {
  sandbox.file('server.mjs', SERVER)
  sandbox.file('ours.yaml', description)
  return sandbox.file('plan.yaml', PLAN)
}

const portOf = (url: string): number => Number(new URL(url).port)
const untilRefused = (port: number) => until(`port ${port} refuses`, async () => !(await isAccepting(port)))
const untilAccepted = (port: number) => until(`port ${port} accepts`, () => isAccepting(port))

it('a node that is down refuses connections on its client path, until it is back', async () => {
  const { line } = await sandbox.up('--nodes', '1')
  const { pid, client } = line.nodes[0]!
  kill(pid, 'SIGKILL')
  await untilRefused(portOf(client))
  await request('POST', `${line.admin}/nodes/n1/start`, undefined, { authorization: `Bearer ${line.token}` })
  await untilAccepted(portOf(client))
  await until('it serves', async () => (await request('PUT', `${client}/kv/k`, 'v')).status === 200)
})

it('a described node refuses connections on its public port while it is down, and keeps its files', async () => {
  sandbox.file('go', '')
  const { line } = await sandbox.up('--plan', planOn(descriptionWith('')), '--trust')
  const config = (): string => readFileSync(join(line.data, 'n1', 'server.conf'), 'utf8')
  const port = Number(/public (\d+)/.exec(config())![1])
  await untilAccepted(port)
  kill(line.nodes[0]!.pid, 'SIGKILL')
  await untilRefused(port)
  await untilRefused(portOf(line.nodes[0]!.client))

  await request('POST', `${line.admin}/nodes/n1/start`, undefined, { authorization: `Bearer ${line.token}` })
  await untilAccepted(port)
  expect(await (await fetch(`http://127.0.0.1:${port}`)).text()).toBe(`public ${port}\nstarted\nstarted\n`)
})

it('a node without `ready` is not ready before it listens, and the message says so', async () => {
  const { code, stderr } = await sandbox.run('up', '--plan', planOn(descriptionWith('readyWithin: 3s')), '--trust')
  expect(code).toBe(3)
  expect(stderr).toMatch(/not ready: n1: nothing listens on port \d+, n2: /)
})

it('a start that takes too long names the check that is unmet', async () => {
  const checked = descriptionWith('readyWithin: 3s\nready: [{ http: GET /health, ok: "^204" }]')
  const { stderr } = await sandbox.run('up', '--plan', planOn(checked), '--trust')
  expect(stderr).toMatch(/n1: the answer to GET \/health should match \^204, but was: .*ECONNREFUSED/)
})
