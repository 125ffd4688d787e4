/** Named requests from the command line: in a run, and with `load` and `judge`, on a service that speaks HTTPS. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import type { AnyOperation } from '@shared/run/records/operation'
import { certificateFor } from '../../certificate'
import { until } from '../../until'
import { freePort } from '../workload/servers'
import { emptySandbox } from './command-line'

const sandbox = emptySandbox()
const SHOP = fileURLToPath(new URL('../../services/secure-shop.mjs', import.meta.url))
const ENV = { SHOP_KEY: 'key-of-the-test' }

function writeFiles(): { plan: string; pem: string } {
  const { key, cert } = certificateFor('localhost')
  sandbox.file('items.csv', '\uFEFFname;price\r\n"Tea; green";3,50\r\nKäse;4\r\n\r\n')
  sandbox.file(
    'shop.yaml',
    `system: 1
name: Shop
services:
  web:
    run: node ${JSON.stringify(SHOP)}
    env: { API_KEY: "\${env.SHOP_KEY}", CERT_FILE: shop.pem }
    ready: GET /health
client: { https: true, ca: shop.pem, headers: { Authorization: "Bearer \${token}" } }
lists: { item: items.csv }
requests:
  login: { http: POST /login, json: { key: "\${env.SHOP_KEY}" }, keep: token, setup: true }
  order: { http: POST /orders, json: { item: "\${item.name}" }, ok: 201, has: { status: paid }, keep: id }
  view: { http: "GET /orders/\${id}", has: { item: "\${item.name}" } }
  careless: POST /careless
`,
  )
  const plan = `faultline: 1
title: Named requests
seed: 1
cluster: { system: ./shop.yaml }
load: { rate: 30/s, client: { connectTimeout: 20s, readTimeout: 20s } }
phases: { warmup: 2s, baseline: 2s, faults: 1s, recovery: 0s }
expect:
  - { metric: availability, op: view, is: "== 100%" }
  - { metric: response.max, op: careless, is: "< 20s" }
`
  return { plan: sandbox.file('plan.yaml', plan), pem: sandbox.file('shop.pem', key + cert) }
}

function expectHistoryIn(file: string): void {
  const lines = readFileSync(file, 'utf8').trim().split('\n')
  const operations = lines.map((line) => JSON.parse(line) as AnyOperation)
  const kinds = operations.map(({ op, outcome, status, error }) => `${op} ${outcome} ${error ?? status}`)
  expect([...new Set(kinds)].toSorted()).toEqual([
    'careless unknown 500 ${env.SHOP_KEY} failed for Bearer ${token}',
    'login ok 200',
    'order ok 201',
    'view ok 200',
  ])
}

it('a run logs in, orders and views, and no file that it writes has the secret or the token', async () => {
  const { plan } = writeFiles()
  const out = join(sandbox.dir, 'out')
  const missing = await sandbox.run('run', plan, '--trust')
  expect(missing).toMatchObject({ code: 3, stderr: expect.stringContaining('SHOP_KEY') })

  const { stdout, stderr } = await sandbox.start(['run', plan, '--trust', '--json', '--out', out], ENV).ended
  expect(JSON.parse(stdout), stderr).toMatchObject({ end: 'COMPLETED' })
  expectHistoryIn(join(out, 'history.jsonl'))
  const files = readdirSync(sandbox.dir, { recursive: true, withFileTypes: true }).filter((entry) => entry.isFile())
  const telling = files.filter(({ parentPath, name }) =>
    /-of-the-test/.test(readFileSync(join(parentPath, name), 'latin1')),
  )
  expect(telling.map(({ name }) => name)).toEqual([])
  expect(stdout + stderr).not.toContain('-of-the-test')
})

it('load sends them to an address, and judge reads their history', async () => {
  const { plan, pem } = writeFiles()
  const [port, history] = [await freePort(), join(sandbox.dir, 'history.jsonl')]
  const shop = sandbox.launch(process.execPath, [SHOP], { PORT: String(port), API_KEY: ENV.SHOP_KEY, CERT_FILE: pem })
  await until('the shop listens', () => shop.stdout() !== '')
  const load = (to: string) => sandbox.start(['load', '--plan', plan, '--to', to, '--out', history], ENV).ended
  expect(await load(`db=https://127.0.0.1:${port}`)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('web=URL'),
  })
  expect(await load(`https://127.0.0.1:${port}`)).toMatchObject({ code: 0 })
  expectHistoryIn(history)

  const journal = sandbox.file('journal.json', JSON.stringify({ run: [] }))
  const judged = await sandbox.run('judge', '--plan', plan, '--history', history, '--journal', journal, '--json')
  expect(JSON.parse(judged.stdout), judged.stdout).toMatchObject({ expectations: [{ held: true }, { held: true }] })
})
