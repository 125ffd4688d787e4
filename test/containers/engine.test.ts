/** The client of the container engine, against a real one. */
import { once } from 'node:events'
import { createServer, connect } from 'node:net'
import { describe, expect, it, onTestFinished } from 'vitest'
import { z } from 'zod'
import { runCompose } from '../../src-main/lab/containers/compose'
import { Engine, findEngine, ignoring } from '../../src-main/lab/containers/engine'
import { labelsOf } from '../../src-main/lab/containers/labels'
import { resolveProject } from '../../src-main/lab/containers/project'
import { framesOf, jsonLinesOf } from '../../src-main/lab/containers/streams'
import { findOnPath } from '../../src-main/setup/run.mjs'
import { BASE_IMAGE } from '../container-engine/images.mjs'
import { folderWith } from '../folder'
import { until } from '../until'
import { namesWith, newLabId, startContainer } from './things'

const engine = await findEngine()

const ECHO = ['node', '-e', `net.createServer((one) => one.pipe(one)).listen(7000, () => console.log('ready'))`]

async function outputOf(container: string): Promise<{ stdout: string; stderr: string }> {
  const output = { stdout: '', stderr: '' }
  const query = { stdout: true, stderr: true }
  for await (const { stream, data } of framesOf(await engine.stream('GET', `/containers/${container}/logs`, { query })))
    output[stream] += data
  return output
}

describe('a call', () => {
  it('that is refused says what the engine said, and has its status', async () => {
    const call = () => engine.call('POST', '/containers/faultline-nobody/start')
    await expect(call()).rejects.toMatchObject({ status: 404, message: expect.stringMatching(/no such container/i) })
    expect(await call().catch(ignoring(404))).toBeNull()
    await expect(call().catch(ignoring(409))).rejects.toThrow('status 404')
  })

  it('whose answer does not fit the schema names the field', async () => {
    const schema = z.object({ Version: z.number() })
    await expect(engine.call('GET', '/version', { schema })).rejects.toThrow('answer to GET /version: Version:')
  })

  it('ends at its time limit or by its signal, also after the answer has begun', async () => {
    const wait = `/containers/${await startContainer(engine, newLabId(engine), ['sleep', '600'])}/wait`
    await expect(engine.call('POST', wait, { withinMs: 200 })).rejects.toThrow('within 0.2 s')
    const signal = AbortSignal.timeout(200)
    await expect(engine.call('POST', wait, { signal })).rejects.toMatchObject({ name: 'TimeoutError' })
  })
})

describe('a stream', () => {
  it('of logs keeps stdout and stderr apart', async () => {
    const container = await startContainer(engine, newLabId(engine), ['sh', '-c', 'seq 20000; echo oh >&2'])
    const numbers = Array.from({ length: 20_000 }, (_, index) => `${index + 1}\n`).join('')
    await engine.call('POST', `/containers/${container}/wait`)
    expect(await outputOf(container)).toEqual({ stdout: numbers, stderr: 'oh\n' })
  })

  it('of events outlasts the time limit for its beginning', async () => {
    const container = await startContainer(engine, newLabId(engine), ['sleep', '3'])
    const query = { filters: { container: [container] } }
    const events = await engine.stream('GET', '/events', { query, withinMs: 2_000 })
    for await (const _ of jsonLinesOf(events, z.object({ Action: z.literal('die') }))) break
    expect(events.destroyed).toBe(true)
  })
})

describe('dial', () => {
  const published = {
    ExposedPorts: { '7000/tcp': {} },
    HostConfig: { PortBindings: { '7000/tcp': [{ HostIp: '127.0.0.1' }] } },
  }

  async function expectEcho(through: Engine, settings: object): Promise<string> {
    const container = await startContainer(engine, newLabId(engine), ECHO, settings)
    await until('it listens', async () => (await outputOf(container)).stdout !== '')
    const connection = await through.dial(container, 7000)
    const sent = Buffer.from(Array.from({ length: 2_000_000 }, (_, index) => index % 251))
    const received: Buffer[] = []
    connection.on('data', (chunk) => received.push(chunk)).write(sent)
    await until('all has come back', () => Buffer.concat(received).length >= sent.length)
    expect(Buffer.concat(received).equals(sent)).toBe(true)
    await once(connection.end(), 'close')
    return container
  }

  it('reaches a published port', () => expectEcho(engine, published))

  it('reaches a port that is not published, and says if nothing listens', async () => {
    const container = await expectEcho(engine, {})
    await expect(engine.dial(container, 7001)).rejects.toThrow('port 7001 of a container: ECONNREFUSED')
  })

  it('works on an engine that listens on TCP', async () => {
    const path = engine.endpoint.replace('unix://', '')
    const server = createServer({ allowHalfOpen: true }, (outer) => {
      const inner = connect({ path, allowHalfOpen: true }).on('error', () => outer.destroy())
      outer
        .on('error', () => inner.destroy())
        .pipe(inner)
        .pipe(outer)
    })
    onTestFinished(() => void server.close())
    await once(server.listen(0, '127.0.0.1'), 'listening')
    await expectEcho(await Engine.at({ endpoint: `tcp://127.0.0.1:${server.address().port}` }), {})
  })

  it.skipIf(!findOnPath('docker'))('works through Docker’s client, as for ssh and TLS', async () => {
    await expectEcho(await Engine.at({ endpoint: 'ssh://unused', variables: { DOCKER_HOST: engine.endpoint } }), {})
    const missing = { endpoint: 'ssh://unused', variables: { DOCKER_HOST: `unix://${folderWith({})}/gone.sock` } }
    await expect(Engine.at(missing)).rejects.toThrow('gone.sock')
  })
})

describe('Compose', () => {
  it('gets each $ back as it was, and acts under the name that it is given', async () => {
    const folder = folderWith({
      '.env': `WORD='a$b$$c\${d}'\nCOMPOSE_PROJECT_NAME=of-the-user`,
      'compose.yaml': `
        services:
          one:
            image: ${BASE_IMAGE}
            profiles: [jobs]
            network_mode: none
            environment: { WORD: "\${WORD}", "KEY$": "$$$$" }
            command: [node, -p, '[process.env.WORD, process.env["KEY$$"]].join(" ")']`,
    })
    const lab = newLabId(engine)
    const { one } = resolveProject([`${folder}/compose.yaml`], ['jobs']).services
    await runCompose(engine, { name: lab, services: { one: { ...one, labels: labelsOf(lab) } } }, ['up'], { folder })
    const [name] = (await namesWith(engine, lab)).containers
    expect(name).toBe(`${lab}-one-1`)
    expect((await outputOf(name)).stdout).toBe('a$b$$c${d} $$\n')
  })

  it('that fails is quoted', async () => {
    const project = { name: 'faultline-invalid', services: { one: { image: BASE_IMAGE, depends_on: ['nobody'] } } }
    await expect(runCompose(engine, project, ['create'])).rejects.toThrow(/compose create` failed:\n.*nobody/)
  })
})
