/** The control: callers get the same answers and errors with and without the lab. Then the ambassadors themselves. */
import { createHash } from 'node:crypto'
import { once } from 'node:events'
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { z } from 'zod'
import { findEngine } from '../../src-main/lab/containers/engine'
import { labelsOf } from '../../src-main/lab/containers/labels'
import { startAmbassadors } from '../../src-main/applications/compose/ambassadors'
import { type RunningCommand, Sandbox } from '../integration/engine/command-line'
import { callerInLab, startPlain } from '../services/callers/lab-and-plain.mjs'
import { until } from '../until'
import { newLabId } from './things'

const FOLDER = fileURLToPath(new URL('../services/callers', import.meta.url))

type Ask = (path: string) => Promise<{ status: number; body: string }>

const engine = await findEngine()
const sandbox = new Sandbox()
let plain: Awaited<ReturnType<typeof startPlain>> | undefined
let up: RunningCommand
let labId: string
const web = {} as { plain: Ask; lab: Ask }

beforeAll(async () => {
  const plan = `faultline: 1\ntitle: Control\ncluster: { system: ${JSON.stringify(`${FOLDER}/system.yaml`)} }\n`
  plain = await startPlain(engine, FOLDER)
  up = (await sandbox.up('--plan', sandbox.file('plan.yaml', plan), '--trust')).going
  labId = sandbox.labFolders()[0]!
  Object.assign(web, { plain: await plain.callerIn('web'), lab: await callerInLab(engine, labId, 'web') })
})
afterAll(async () => {
  up?.child.kill('SIGTERM')
  await Promise.all([plain?.remove(), up?.ended])
  await sandbox.close()
})

const shortened = (body: string): string => (body.length > 100 ? createHash('sha1').update(body).digest('hex') : body)
async function seenBy(ask: Ask, path: string): Promise<string> {
  const { status, body } = await ask(path)
  return `${status} ${shortened(body)}`
}
const inspectAmbassador = (service: string) =>
  engine.call('GET', `/containers/faultline-${labId}-ambassador-${service}/json`, { schema: z.any() })

describe('a caller sees the same with and without the lab', () => {
  it.each([
    ['an answer', '/new/api:80/ok', /^200 ok$/],
    ['an answer on a kept connection', '/kept/api:80/ok', /^200 ok$/],
    ['an error of the service', '/new/api:80/nothing', /^404/],
    ['a large answer', '/new/api:80/big', /^200 \w{40}$/],
    ['a reset', '/new/api:80/reset', /ECONNRESET/],
    ['a close without an answer', '/new/api:80/close', /ECONNRESET/],
    ['an answer after its half-close', '/half/api:7000', /^200 5 bytes$/],
    ['answers on thousands of connections at once', '/half/api:7000/2000', /^200 5 bytes$/],
    ['a declared port on which nothing listens', '/new/api:7001/ok', /ECONNREFUSED/],
    ['any other port', '/new/api:81/ok', /ECONNREFUSED/],
    ['an alias', '/new/shared.example:80/ok', /^200 ok$/],
    ['its own service', '/new/web:80/ok', /^200 ok$/],
    ['a service on another network', '/new/vault:80/ok', /^525/],
    ['that service through one on both networks', '/new/other:80/new/vault:80/ok', /^200 ok$/],
  ])('%s', async (_, path, expected) => {
    const without = await seenBy(web.plain, path)
    expect(without).toMatch(expected)
    expect(await seenBy(web.lab, path)).toBe(without)
  })

  it('a listener that restarts by itself refuses for a while', async () => {
    const restart = async (ask: Ask): Promise<void> => {
      await ask('/new/shared:80/relisten')
      for (const seen of ['521 ECONNREFUSED', '200 ok'])
        await until(seen, async () => (await seenBy(ask, '/new/shared:80/ok')) === seen)
    }
    await Promise.all([restart(web.plain), restart(web.lab)])
  })
})

describe('under the lab', () => {
  it('calls reach both replicas', async () => {
    const hosts = [await web.lab('/new/api:80/host'), await web.lab('/new/api:80/host')]
    expect(hosts[0]!.body).not.toBe(hosts[1]!.body)
  })

  it('a service that listens gets no empty connections', async () => {
    const count = () => seenBy(web.lab, '/new/other:80/new/vault:80/empty')
    const before = await count()
    for (let calls = 0; calls < 100; calls++) await web.lab('/new/other:80/new/vault:80/close')
    expect(await count()).toBe(before)
  })

  it('a link that the survey has missed is reported, and stored for later plans', async () => {
    await until('the report', () => up.stderr().includes('web connected to other on port 80'))
    expect(up.stderr()).not.toContain('web connected to web')
    const [file] = readdirSync(join(sandbox.data, 'surveys'))
    const { services } = JSON.parse(readFileSync(join(sandbox.data, 'surveys', file!), 'utf8'))
    expect(services.web.calls).toContain('other')
  })
})

describe('an ambassador', () => {
  it('has no privileges and no mounts, and is published on 127.0.0.1 only', async () => {
    const { HostConfig, Mounts, NetworkSettings, Config } = await inspectAmbassador('vault')
    expect([HostConfig.ReadonlyRootfs, Config.User, Mounts]).toEqual([true, '65534:65534', []])
    expect(HostConfig.CapDrop).not.toEqual([])
    expect(`${HostConfig.SecurityOpt}`).not.toContain('no-new-privileges') // Ubuntu's snap would not start it
    expect(Object.values(NetworkSettings.Ports).flat()).toMatchObject([{ HostIp: '127.0.0.1' }])
  })

  it('answers only the token, and ends when that connection does', async () => {
    const id = newLabId(engine)
    const project = { engine, labels: labelsOf(id), networksOf: () => [] }
    const { token, ambassadors } = await startAmbassadors(project, id, [{ name: 'alone', ports: [] }])
    const [ambassador] = ambassadors
    const sent = async (first: string) => {
      const socket = await engine.dial(ambassador.id, ambassador.controlPort).catch(() => null)
      socket?.on('error', () => undefined).write(first)
      const events = socket ? ['data', 'close'].map((event) => once(socket, event).then(() => event, String)) : ['none']
      return { socket, answer: await Promise.race(events) }
    }
    const check = [
      'node',
      '-e',
      `net.connect(${ambassador.controlPort}, () => { console.log('open'); process.exit() })`,
    ]
    await until('it listens', async () => (await text(await engine.exec(ambassador.id, check))).endsWith('open\n'))
    expect((await sent('x'.repeat(token.length))).answer).not.toBe('data')
    const { socket, answer } = await sent(token)
    expect(answer).toBe('data')
    socket!.destroy()
    expect(await ambassador.exit(AbortSignal.timeout(60_000))).toBe(0)
  })

  it('has closed its control port, once the bridge has connected', async () => {
    expect(await seenBy(web.lab, '/half/api:64999')).toBe('521 ECONNREFUSED')
  })

  it('that dies ends the lab with a sentence about it', async () => {
    await engine.call('POST', `/containers/${(await inspectAmbassador('vault')).Id}/kill`)
    const { code, stderr } = await up.ended
    expect(stderr).toMatch(/ambassador for vault, .* exited with code 137/)
    expect(code).not.toBe(0)
    expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
  })
})
