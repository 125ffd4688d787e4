/** What `system try` and a run make of descriptions that don't work, or work only in part. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import type { TrialStep } from '@shared/descriptions/trial'
import { emptySandbox } from './command-line'

const sandbox = emptySandbox()

/**
 * Keeps its values in the folder STORE. It greets PEER with the address CALL_ME, and is called back there. Its health
 * is that of DEPENDENCY.
 */
const SERVER = `
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { connect } from 'node:net'
import { text } from 'node:stream/consumers'
const { PORT, STORE = '.', PEER, CALL_ME, DEPENDENCY } = process.env
const isServed = (url, init) => fetch('http://' + url, { signal: AbortSignal.timeout(500), ...init }).then(() => true, () => false)
createServer(async (request, response) => {
  const [body, file] = [await text(request), STORE + request.url]
  if (request.url === '/health') response.writeHead(!DEPENDENCY || (await isServed(DEPENDENCY + '/health')) ? 200 : 503)
  else if (request.url === '/greet') connect(body.split(':')[1], '127.0.0.1').on('error', () => {})
  else if (request.method === 'PUT') writeFileSync(file, body)
  else if (existsSync(file)) response.write(readFileSync(file))
  else response.writeHead(404)
  response.end()
}).listen(PORT, '127.0.0.1', async () => {
  if (PEER && existsSync('started')) await isServed(PEER + '/greet', { method: 'POST', body: CALL_ME })
  writeFileSync('started', '')
})
`

function describe(env: string, run = '"node ${home}/server.mjs"', readyWithin = '300s'): string {
  sandbox.file('server.mjs', SERVER)
  return sandbox.file(
    'ours.yaml',
    `system: 1
name: Ours
nodes: 2
ports: [http]
env: { PORT: "\${http.port}", ${env} }
run: { server: ${run} }
readyWithin: ${readyWithin}
ready: [{ http: GET /health, ok: "^200" }]
client:
  write: { http: "PUT /\${key}", body: "\${value}", ok: "^200" }
  read: { http: "GET /\${key}", ok: "^200 (.*)$", absent: "^404" }
`,
  )
}
const SHARED = 'STORE: "${home}"'

async function tried(file: string): Promise<{ code: number | null; steps: TrialStep[]; notOk: TrialStep[] }> {
  const { code, stdout } = await sandbox.run('system', 'try', file, '--trust', '--json')
  const { steps } = JSON.parse(stdout) as { steps: TrialStep[] }
  expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
  return { code, steps, notOk: steps.filter(({ ok, warning }) => !ok || warning) }
}

const planWith = (timeline: string): string =>
  sandbox.file(
    'plan.yaml',
    `faultline: 1
title: Ours
cluster: { system: ./ours.yaml }
blastRadius: { allowQuorumLoss: true }
load: { rate: 10/s }
phases: { warmup: 1s, baseline: 1s, faults: 5s, recovery: 3s, hold: 1s }
timeline: [${timeline}]
expect: [{ metric: availability, is: ">= 1%" }]
`,
  )

it('reads the value through a second node, and restarts the first', async () => {
  const { code, steps, notOk } = await tried(
    describe(`${SHARED}, PEER: { n1: "\${n2.http.public}" }, CALL_ME: "\${http.public}"`),
  )
  expect({ code, notOk }).toEqual({ code: 0, notOk: [] })
  expect(steps.slice(-2)).toMatchObject([
    { step: 'read', node: 'n2', answer: '200 tried1' },
    { step: 'restart', node: 'n1' },
  ])
})

it("fails nodes that don't share their data", async () => {
  expect(await tried(describe(''))).toMatchObject({
    code: 99,
    notOk: [{ step: 'read', node: 'n2', warning: false, remedy: expect.stringContaining('form one cluster') }],
  })
})

it('warns of a peer that calls a restarted node back past the proxy', async () => {
  expect(await tried(describe(`${SHARED}, PEER: { n1: "\${n2.http.public}" }, CALL_ME: "\${http}"`))).toMatchObject({
    code: 0,
    notOk: [
      { step: 'links', ok: false, warning: true, remedy: expect.stringMatching(/advertises.*\$\{http\.public\}/) },
    ],
  })
})

it('warns of a node that starts only once', async () => {
  expect(await tried(describe(SHARED, '"sh -c \'mkdir data && exec node ${home}/server.mjs\'"'))).toMatchObject({
    code: 0,
    notOk: [{ step: 'restart', warning: true, remedy: expect.stringMatching(/exit code 1.*mkdir/) }],
  })
})

it('ends a run as soon as a process has died, shows its error, and keeps the start and the end of a long log', async () => {
  const dying = 'echo first words; yes filler | head -c 50000000; sleep 1; echo Error: no licence; exit 7'
  describe('', `{ n1: "sleep 1000", n2: "sh -c '${dying}'" }`, '600s') // longer than the test may take
  const { stdout } = await sandbox.run('run', planWith(''), '--trust', '--json')
  const report = JSON.parse(stdout) as Report
  expect(report).toMatchObject({ end: 'ERRORED', stopped_by: expect.stringMatching(/n2.*Error: no licence/) })
  const log = readFileSync(join(sandbox.data, 'runs', report.run, 'logs', 'n2.log'), 'utf8')
  expect(log.slice(0, 12)).toBe('first words\n')
  expect(log.slice(-18)).toBe('Error: no licence\n')
  expect(log.match(/^\[Faultline cut about .* MB.*/gm)).toHaveLength(1)
  const { stdout: shown } = await sandbox.run('show', report.run)
  expect(shown).not.toMatch(/run the plan again/i)
})

it('asks `ready` only at the start, so a partition takes effect although the health check depends on the link', async () => {
  describe(`${SHARED}, DEPENDENCY: { n1: "\${n2.http.public}" }`)
  const plan = planWith('{ id: cut, at: 0s, for: 4s, fault: partition, mode: drop, target: n1<->n2 }')
  const { stdout } = await sandbox.run('run', plan, '--trust', '--json')
  const { end, faults } = JSON.parse(stdout) as Report
  expect(end).toBe('COMPLETED')
  expect(faults).toMatchObject([{ effective_ms: expect.any(Number), undone_ms: expect.any(Number) }])
  expect(faults[0]).not.toHaveProperty('not_shown')
})

it('shows a restarted leader as the leader, although it does not pass `ready` again', async () => {
  const file = describe(SHARED, '"sh -c \'test -f started && rm ${home}/mark; exec node ${home}/server.mjs\'"')
  const status = 'status: { http: "GET /role-${id}", leader: "^200", follower: "^404" }\n'
  sandbox.file('ours.yaml', readFileSync(file, 'utf8').replace('GET /health', 'GET /mark') + status)
  for (const name of ['mark', 'role-n1']) sandbox.file(name, '')
  const plan = planWith('{ id: crash, at: 0s, for: 1s, fault: crash, target: leader }')
  const { stderr } = await sandbox.run('run', plan, '--trust', '--json', '--verbose')
  const afterKill = stderr.slice(stderr.indexOf('SIGKILL'))
  expect(afterKill).toMatch(/n1 .*leader\./)
  expect(afterKill).not.toMatch(/n1 is ready/)
})
