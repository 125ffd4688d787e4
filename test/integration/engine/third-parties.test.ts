/** An unchanged service that calls a provider by name over HTTPS: a real host behind its link, or canned answers. */
import { readFileSync } from 'node:fs'
import { createServer } from 'node:https'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import type { Report } from '@shared/run/report'
import type { TrialStep } from '@shared/descriptions/trial'
import { listening } from '../../../src-main/lab/processes/ports'
import { certificatesFor } from '../../../src-main/applications/third-parties/certificates'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { emptySandbox } from './command-line'

const sandbox = emptySandbox()
const NOTHING = { processes: [], labs: [] }
const running = (file: string): string => JSON.stringify(`'${process.execPath}' '${inRoot('test', 'services', file)}'`)

const CANNED = `system: 1
name: Checkout
settings: { payDelay: 20ms }
services:
  web: { run: ${running('checkout.mjs')} }
  pay:
    host: api.provider.example
    answers:
      POST /charges:
        status: 201
        headers: { Location: "/charges/\${counter}" }
        json: { id: "ch_\${uuid}", number: "\${counter}", wait: "\${payDelay.ms}" }
        delay: \${payDelay}
      GET /charges/:id: { json: { id: "\${id}" } }
requests:
  charge: { http: POST /charges, ok: 201, has: { wait: 20 } }
  view: { http: GET /charges/caf%C3%A9, has: { id: café } }
`

async function tried(text: string, env: Record<string, string> = {}) {
  const file = sandbox.file('ours.yaml', text)
  const { code, stdout } = await sandbox.start(['system', 'try', file, '--trust', '--json'], env).ended
  return { code, steps: (JSON.parse(stdout) as { steps: TrialStep[] }).steps }
}

it('answers in place of a host, and names the calls without an answer and the hosts that it refused', async () => {
  const { code, steps } = await tried(
    `${CANNED}  refund: { http: POST /refunds, ok: 501 }\n  other: { http: GET /elsewhere, ok: 502 }\n`,
    { NO_PROXY: '.example' },
  )
  expect(steps).toContainEqual(
    expect.objectContaining({ request: 'web->pay', answer: expect.stringMatching(/^3 calls/) }),
  )
  expect(steps.filter(({ warning }) => warning).map(({ answer }) => answer)).toEqual([
    'web called https://other.example, and Faultline refused the call.',
    'pay has no canned answer for POST /refunds, and answered 501.',
  ])
  expect([code, sandbox.leftovers()]).toEqual([0, NOTHING])
})

it('performs faults on single calls and crashes on a stand-in, which gives no number twice', async () => {
  sandbox.file('ours.yaml', CANNED)
  const plan = sandbox.file(
    'plan.yaml',
    `faultline: 1
title: t
cluster: { system: ./ours.yaml }
load: { rate: 20/s }
phases: { warmup: 0s, baseline: 1s, faults: 4s, recovery: until recovered }
timeline:
  - { id: busy, at: 0s, for: 2s, fault: http-error, target: web->pay, status: 429 }
  - { id: gone, at: 3s, for: 1s, fault: crash, target: pay }
`,
  )
  const report = JSON.parse((await sandbox.run('run', plan, '--trust', '--json')).stdout) as Report
  expect(report.end).toBe('COMPLETED')
  expect(report.faults.map(({ effective_ms }) => typeof effective_ms)).toEqual(['number', 'number'])
  const log = readFileSync(join(sandbox.data, 'runs', report.run, 'logs', 'web.log'), 'utf8')
  expect(log).toMatch(/429 .*injected by Faultline/)
  const numbers = [...log.matchAll(/201 \/charges\/(\d+) {"id":"ch_[\w-]{36}","number":\1,/g)].map(([, n]) => Number(n))
  expect([new Set(numbers).size, numbers.at(-1)! > 1_000]).toEqual([numbers.length, true])
  expect(sandbox.leftovers()).toEqual(NOTHING)
})

it('warns once in a study of a stand-in without calls and of a refused host', async () => {
  sandbox.file('ours.yaml', CANNED.replace(/requests:.*/s, 'requests: { other: { http: GET /elsewhere, ok: 502 } }\n'))
  const plan = sandbox.file(
    'plan.yaml',
    `faultline: 1
title: t
cluster: { system: ./ours.yaml }
load: { rate: 20/s }
phases: { warmup: 0s, baseline: 3s, faults: 1s, recovery: 1s }
`,
  )
  const { stderr } = await sandbox.run('run', plan, '--trust', '--repeat', '2')
  expect(stderr.match(/pay has had no call from web|Faultline refused the call/g)).toEqual([
    'Faultline refused the call',
    'pay has had no call from web',
  ])
})

it('lets a caller verify the certificate of a real host through its link, and says which edit that takes', async () => {
  const certificates = await certificatesFor(['localhost'])
  const api = createServer(certificates, (_, response) => response.end('{}'))
  onTestFinished(() => void api.close().closeAllConnections())
  const ca = sandbox.file('ca.pem', certificates.authority)
  const port = await listening(api)
  const calling = (url: string): string => `system: 1
name: Real
services:
  web: { run: ${running('checkout.mjs')}, env: { PROVIDER: "\${api.${url}}", NODE_EXTRA_CA_CERTS: "${ca}" } }
  api: { at: "https://localhost:${port}" }
requests: { view: GET /charges }
`
  const before = await tried(calling('url'))
  expect(before.code).toBe(99)
  expect(before.steps.at(-1)).toMatchObject({ remedy: expect.stringContaining('${api.origin} instead of ${api.url}') })
  const after = await tried(calling('origin'))
  expect([after.code, after.steps.at(-1)]).toMatchObject([0, { request: 'web->api', ok: true, remedy: null }])
})
