/** A run that goes call by call on a compose project, whose links and protocols nobody has declared. */
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { postgresqlFolders } from '../../src-main/setup/environment.mjs'
import { inRoot } from '../../src-main/setup/places.mjs'
import { openStore } from '../../src-main/store/store'
import { BASE_IMAGE } from '../container-engine/images.mjs'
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

/** The tests reach no registry, so the container runs the server of this computer. */
const postgresql = postgresqlFolders().find(
  (folder) => folder.startsWith('/usr/') && existsSync(join(folder, 'initdb')),
)

it.skipIf(postgresql === undefined)(
  'finds a row that is missing in the PostgreSQL of a project',
  async () => {
    const setUp = `export PATH=${postgresql}:$PATH; initdb -U postgres -A trust -N; echo host all all all trust >>$PGDATA/pg_hba.conf; exec "$@"`
    sandbox.file('postgres.sh', setUp)
    const db = {
      image: BASE_IMAGE,
      user: 'node',
      entrypoint: ['/bin/sh', '/postgres.sh'],
      command: ['postgres', '-h', '*', '-k', '/tmp', '-F'],
      environment: { PGDATA: '/tmp/data' },
      volumes: ['/usr:/usr:ro', './postgres.sh:/postgres.sh:ro'],
      expose: [5432],
      healthcheck: { test: `${postgresql}/pg_isready -h 127.0.0.1`, interval: '500ms', retries: 120 },
    }
    const notes = {
      image: BASE_IMAGE,
      command: ['node', '/app/notes.mjs'],
      environment: { DATABASE_URL: 'postgres://postgres@db/postgres', HOST: '0.0.0.0', PORT: 8080 },
      volumes: [
        `${inRoot('test', 'services', 'notes', 'notes.mjs')}:/app/notes.mjs:ro`,
        `${inRoot('node_modules')}:/node_modules:ro`,
      ],
      expose: [8080],
      depends_on: { db: { condition: 'service_healthy' } },
    }
    sandbox.file('compose.yaml', JSON.stringify({ services: { notes, db } }))
    const headers = { Authorization: 'Bearer ${token}', 'Idempotency-Key': '${uuid}' }
    const requests = {
      login: { to: 'notes', http: 'POST /login', setup: true, keep: 'token' },
      add: { to: 'notes', http: 'POST /notes', headers },
    }
    sandbox.file('notes.yaml', JSON.stringify({ system: 1, compose: './compose.yaml', requests }))
    const plan = `faultline: 1
title: t
cluster: { system: ./notes.yaml }
callByCall: { requests: [add], settle: 300ms, faults: [{ link: notes->db, call: "INSERT INTO tags VALUES (?)", fault: lost-call }] }
expect: [{ metric: effects.findings, is: "== 0" }]
`
    const { stdout, stderr } = await sandbox.run('run', sandbox.file('plan.yaml', plan), '--trust', '--json')
    expect(stdout, stderr).toContain('"COMPLETED"')
    expect(JSON.parse(stdout)).toMatchObject({
      verdict: 'NOT_HELD',
      effects: { findings: [{ kind: 'half-done', differences: [{ at: 'db', name: 'tags', count: 0, expected: 1 }] }] },
    })
    expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
  },
  240_000,
)
