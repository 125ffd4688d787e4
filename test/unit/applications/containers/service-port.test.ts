/** Whether the port of an ambassador accepts, refuses or drops, and where its connections go. */
import { once } from 'node:events'
import { createServer } from 'node:net'
import { text } from 'node:stream/consumers'
import { setTimeout as delay } from 'node:timers/promises'
import { expect, it, onTestFinished } from 'vitest'
import { listening } from '../../../../src-main/lab/processes/ports'
import type { GateState } from '../../../../src-main/tap/relay/gate'
import { AddressBook } from '../../../../src-main/applications/compose/bridge/addresses'
import { LocalReplica } from '../../../../src-main/applications/compose/bridge/replicas'
import { ConnectionCounts } from '../../../../src-main/applications/compose/bridge/seen'
import { ServicePort } from '../../../../src-main/applications/compose/bridge/service-port'
import { TunnelChannel } from '../../../../src-main/applications/compose/bridge/tunnel'
import { until } from '../../../until'

/** @param callers a name that begins with `migrate` is a step @param replicas by node: whether it listens */
function stateOf(callers: string[], replicas: Record<string, boolean>, faults: Record<string, GateState>): GateState {
  const links = callers.map((from) => ({ from, port: 0, isStep: from.startsWith('migrate') }))
  const nodes = Object.entries(replicas).map(([node, isListening]) => ({ address: { node }, isListening }))
  return new ServicePort('db', { number: 5432, replicas: [], links }, nodes, {
    routes: new Map(Object.entries(faults)),
  }).stateAt(null)
}

it.each([
  ['follows its service without any link', [], { db: false }, {}, 'refusing'],
  ['is open while one replica listens', ['web'], { db1: false, db2: true }, {}, 'open'],
  ['refuses if its only link does', ['web'], { db: true }, { 'web-db': 'refusing' }, 'refusing'],
  ['stays open for another caller', ['web', 'jobs'], { db: true }, { 'web-db': 'refusing' }, 'open'],
  ['stays open for another replica', ['web'], { db1: true, db2: true }, { 'web-db1': 'dropping' }, 'open'],
  ['does not stay open for a step', ['web', 'migrate'], { db: true }, { 'web-db': 'dropping' }, 'dropping'],
  ['hides behind a drop that its service is down', ['web'], { db: false }, { 'web-db': 'dropping' }, 'dropping'],
  ['ignores a fault on the link of a local process', ['web'], { db: true }, { 'front-db': 'refusing' }, 'open'],
])('the port of an ambassador %s', (_, callers, replicas, faults, state) => {
  expect(stateOf(callers, replicas, faults)).toBe(state)
})

const containerOf = (node: string) => ({ node, service: node, id: node, isStep: node === 'migrate' })

/** The port of `db`, to which only `web` and the `served` have a link. A caller's address is its name. */
async function portOfDb({ isLocal = false, fault = 'open', served = [] } = {}) {
  const server = createServer((socket) => socket.on('error', () => undefined).destroy())
  const address = { node: 'db', host: '127.0.0.1', port: await listening(server) }
  const replica = isLocal ? new LocalReplica(address, () => undefined) : { address, isListening: true }
  onTestFinished(() => {
    replica.end?.()
    server.close()
  })
  await until('it listens', () => replica.isListening)
  const [reports, routes, changes] = [[], new Map([['web-db', fault]]), []]
  const addresses = new AddressBook(async () => [], [])
  addresses.containerAt = async (name) => (name === 'nobody' ? null : containerOf(name))
  const config = {
    number: 5432,
    replicas: [],
    links: ['web', ...served].map((from) => ({ from, port: address.port, isStep: false })),
  }
  const traffic = { routes, addresses, seen: new ConnectionCounts((report) => reports.push(report)) }
  const port = new ServicePort('db', config, [replica], traffic, () => changes.push(port.stateAt(null)), served)
  return { port, server, reports, routes, changes, addresses }
}

const [DATA, END] = [2, 4]
function newChannel() {
  const state = { isOver: false }
  const channel = new TunnelChannel(
    () => undefined,
    () => (state.isOver = true),
    () => false,
  )
  return Object.assign(state, { channel })
}

it.each([
  ['a container, which it reaches', false],
  ['a local process, which it doesn’t reach', true],
])('an unknown caller is reported once at %s', async (_, isLocal) => {
  const { port, reports } = await portOfDb({ isLocal })
  const [first, second] = [newChannel(), newChannel()]
  await port.accept(first.channel, 'nobody')
  expect(first.isOver).toBe(isLocal)
  await port.accept(second.channel, 'nobody')
  expect(reports).toEqual([{ type: 'stranger', address: 'nobody', service: 'db', port: 5432 }])
})

it('a connection that was accepted during a drop delivers its data and its close when the drop ends', async () => {
  const { port, routes, server } = await portOfDb({ fault: 'dropping' })
  server.removeAllListeners('connection')
  const arrived = once(server, 'connection').then(([socket]) => text(socket))
  const call = newChannel()
  void port.accept(call.channel, 'web')
  call.channel.receive(DATA, Buffer.from('hello'))
  call.channel.receive(END, Buffer.alloc(0))
  port.endSilences()
  expect(await Promise.race([arrived, delay(50, 'nothing')])).toBe('nothing')
  routes.clear()
  port.endSilences()
  expect(await arrived).toBe('hello')
})

it('such a connection delivers nothing if its caller has died during the drop', async () => {
  const { port, routes, addresses } = await portOfDb({ fault: 'dropping' })
  const call = newChannel()
  const accepted = port.accept(call.channel, 'web')
  call.channel.receive(DATA, Buffer.from('hello'))
  await delay(0)
  addresses.exited(containerOf('web'))
  routes.clear()
  port.endSilences()
  await accepted
  expect([call.isOver, call.channel.earlyData().map(String)]).toEqual([true, ['hello']])
})

it('a caller with an ambassador of its own is refused alone, and so is the one at the shared ambassador', async () => {
  const { port, routes } = await portOfDb({ served: ['jobs'] })
  const states = () => [port.stateAt(null), port.stateAt('jobs')]
  routes.set('jobs-db', 'refusing')
  expect(states()).toEqual(['open', 'refusing'])
  routes.set('jobs-db', 'open').set('web-db', 'refusing')
  expect(states()).toEqual(['refusing', 'open'])
  await port.accept(newChannel().channel, 'jobs', 'jobs')
  expect(states()).toEqual(['refusing', 'open'])
  await port.accept(newChannel().channel, 'jobs', null)
  expect(states()).toEqual(['open', 'open'])
})

it('a caller without a link opens the port at once, unless it is a step', async () => {
  const { port, changes } = await portOfDb({ fault: 'refusing' })
  await port.accept(newChannel().channel, 'migrate')
  expect([port.stateAt(null), changes]).toEqual(['refusing', []])
  await port.accept(newChannel().channel, 'jobs')
  expect(changes).toEqual(['open'])
})

it('bytes that arrive before their caller is known are counted', async () => {
  const { port, server, reports } = await portOfDb()
  const { channel } = newChannel()
  const done = Promise.all([port.accept(channel, 'jobs'), once(server, 'connection')])
  channel.receive(DATA, Buffer.from('hello'))
  await done
  await until('the report', () => reports.length > 0)
  expect(reports[0].links).toMatchObject([{ from: 'jobs', bytes: 5 }])
})

it('an address names its latest container, also just after an exit', async () => {
  const [a, b, brief] = ['a', 'b', 'brief'].map(containerOf)
  const running = new Map([[a, ['10.0.0.2']]])
  const addresses = new AddressBook(async (one) => running.get(one) ?? [], [a, b, brief])
  await addresses.started(a)
  running.clear()
  running.set(b, ['10.0.0.2'])
  await addresses.started(b)
  addresses.exited(a)
  expect(await addresses.containerAt('10.0.0.2')).toBe(b)
  running.clear()
  addresses.exited(b)
  expect(await addresses.containerAt('10.0.0.2')).toBe(b)

  const fresh = new AddressBook(async () => [], [brief])
  expect(await fresh.containerAt('10.0.0.3')).toBeNull()
  const caller = fresh.containerAt('10.0.0.3')
  await delay(0)
  fresh.exited(brief)
  expect(await caller).toBe(brief)
})
