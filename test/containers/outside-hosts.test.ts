/**
 * What the containers of a copy reach outside. The only outside host is a server of this test, in the network namespace of the
 * private engine. So the test is skipped beside a user's own engine.
 */
import { readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { networkInterfaces } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest'
import { BASE_IMAGE } from '../container-engine/images.mjs'
import { folderWith } from '../folder'
import { Sandbox } from '../integration/engine/command-line'

/** Calls the server in each way before it listens. The path says which way a call took. */
const APP = `
import { readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { Resolver } from 'node:dns/promises'
const { PORT, BY_ADDRESS, NEEDS } = process.env
const own = readFileSync('/etc/hosts', 'utf8').match(/^(\\d+\\.\\d+\\.\\d+)\\.\\d+\\s+[\\da-f]{12}$/m)[1]
const resolver = new Resolver({ timeout: 2500, tries: 1 }) // without the lab's resolver, no name server answers
const asked = await resolver.resolve4('db.shop.test').catch(() => ['db.shop.test'])
const hosts = { name: 'db.shop.test', dns: asked[0], other: 'mail.shop.test', address: BY_ADDRESS, gateway: own + '.1' }
const call = (way, host) => fetch('http://' + host + ':' + PORT + '/' + way, { signal: AbortSignal.timeout(2500) })
await resolver.resolveTxt('_grpc_config.web').catch(() => {}) // as gRPC does; that is no outside host
if (NEEDS) await call('needed', 'packages.shop.invalid')
await Promise.allSettled(Object.entries(hosts).map(([way, host]) => call(way, host)))
createServer((_, response) => response.end('ok')).listen(8080)
`
const PLAN = `faultline: 1
title: outside
cluster: { system: ./system.yaml }
load: { rate: 5/s }
phases: { warmup: 0s, baseline: 1s, faults: 1s, recovery: 1s, hold: 1s }
`

describe.runIf(process.platform === 'linux' && process.getuid!() === 0)('the containers of a copy', () => {
  const sandbox = new Sandbox()
  const reached = new Set<string>()
  const server = createServer((request, response) => {
    reached.add(request.url!.slice(1))
    response.end()
  })
  const address = networkInterfaces()['docker0']?.[0]?.address ?? '172.17.0.1'
  beforeAll(() => new Promise<void>((resolve) => server.listen(0, '0.0.0.0', resolve)))
  beforeEach(() => reached.clear())
  afterAll(() => (server.close(), sandbox.close()))

  function project(allow: string, more: object = {}): string {
    const web = {
      image: BASE_IMAGE,
      command: 'node /app.mjs',
      ports: ['8080:8080'],
      volumes: ['./app.mjs:/app.mjs:ro'],
      extra_hosts: ['db.shop.test:host-gateway', 'mail.shop.test:host-gateway'],
      environment: { PORT: (server.address() as AddressInfo).port, BY_ADDRESS: address, ...more },
    }
    return folderWith({
      'app.mjs': APP,
      'compose.yaml': JSON.stringify({ services: { web } }),
      'system.yaml': `system: 1\nname: shop\ncompose: { files: [compose.yaml], allow: [${allow}] }\n`,
      'plan.yaml': PLAN,
    })
  }

  async function warningsOf(folder: string): Promise<string[]> {
    const { stdout, stderr } = await sandbox.run('system', 'try', join(folder, 'system.yaml'), '--trust', '--json')
    expect(stdout, stderr).not.toBe('')
    return JSON.parse(stdout).steps.flatMap(({ ok, answer, remedy }) => (ok ? [] : `${answer} ${remedy}`))
  }

  it('reach nothing outside, unless an earlier version has asked, and the result names what was stopped', async () => {
    const folder = project('')
    expect((await warningsOf(folder)).toSorted()).toEqual([
      expect.stringContaining(`web has ${address} in BY_ADDRESS`),
      expect.stringMatching(/^web tried to reach db.shop.test,.*allow: \[db.shop.test\]/),
      expect.stringMatching(/^web tried to reach mail.shop.test,/),
    ])
    const { stdout, stderr } = await sandbox.run('run', join(folder, 'plan.yaml'), '--json')
    expect(stdout, stderr).not.toBe('')
    expect(JSON.parse(stdout).blind_spots.flatMap(({ names }) => names)).toContain('db.shop.test')
    expect([...reached]).toEqual([])

    const records = join(sandbox.data, 'trusted-systems')
    for (const record of readdirSync(records).map((name) => join(records, name)))
      writeFileSync(record, `${readFileSync(record, 'utf8').split('\n')[0]}\n`)
    expect(await warningsOf(folder)).toEqual([])
    expect([...reached].toSorted()).toEqual(['address', 'dns', 'gateway', 'name', 'other'])
  })

  it('reach the allowed hosts, and no other name or address of the same computer', async () => {
    expect((await warningsOf(project(`db.shop.test, ${address}`))).toSorted()).toEqual([
      expect.stringContaining('web tried to reach an IP address'),
      expect.stringContaining('web tried to reach mail.shop.test'),
    ])
    expect([...reached].toSorted()).toEqual(['address', 'dns', 'name'])
    expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
  })

  it("that can't start without a host fail with its name, and with the key that allows it", async () => {
    const { stderr } = await sandbox.run('run', join(project('', { NEEDS: 1 }), 'plan.yaml'), '--trust')
    expect(stderr.replaceAll(/\s+/g, ' ')).toMatch(/web tried to reach packages.shop.invalid.*allow: \[.*packages.shop/)
  })
})
