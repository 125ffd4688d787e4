/** Ports that open and close: the gate, and the router's public port, which is a gate that follows a node's own port. */
import { createSocket } from 'node:dgram'
import { once } from 'node:events'
import { createServer, Server } from 'node:net'
import { describe, expect, it, onTestFinished, vi } from 'vitest'
import { freePorts } from '../../../src-main/lab/processes/ports'
import { Gate } from '../../../src-main/tap/relay/gate'
import { PublicPort } from '../../../src-main/applications/links/public-port'
import { until } from '../../until'
import { attempt, served } from './tapped'

const opens = (port: number) => until('an open port', async () => (await attempt(port)) === 'open')
const refuses = (port: number) => until('a refusal', async () => (await attempt(port)) === 'ECONNREFUSED')

describe('a gate', () => {
  async function gated() {
    const [port] = (await freePorts(1)) as [number]
    const lostPorts: number[] = []
    const gate = new Gate(port, { holder: null, lostPort: (lost) => lostPorts.push(lost) }, (socket) => socket.end())
    onTestFinished(() => gate.close())
    return { gate, port, lostPorts }
  }

  it('fails to open a port that it never had', async () => {
    const { gate, port } = await gated()
    await served(createServer(), port)
    await expect(gate.set('open')).rejects.toMatchObject({ code: 'EADDRINUSE' })
  })

  it('keeps trying to get its port back, whatever error a retry meets', async () => {
    const { gate, port, lostPorts } = await gated()
    await gate.set('refusing')
    const other = await served(createServer(), port)
    await gate.set('open')
    const listen = vi.spyOn(Server.prototype, 'listen').mockImplementation(() => {
      throw Object.assign(new Error('too many open files'), { code: 'EMFILE' })
    })
    onTestFinished(() => listen.mockRestore())
    other.kill()
    await until('the report', () => lostPorts.length > 0)
    listen.mockRestore()
    await opens(port)
    expect(lostPorts).toEqual([port])
  })
})

describe('a public port', () => {
  async function followed() {
    const [own, port] = (await freePorts(2)) as [number, number]
    const lostPorts: number[] = []
    const publicPort = new PublicPort(
      { own, public: port },
      (socket) => socket.destroy(),
      (lost) => lostPorts.push(lost),
    )
    onTestFinished(() => publicPort.close())
    await publicPort.follow()
    return { publicPort, own, port, lostPorts }
  }

  it('listens only while the own port does, and not after the exit of its process', async () => {
    const { publicPort, own, port } = await followed()
    expect(await attempt(port)).toBe('ECONNREFUSED')
    const first = await served(createServer(), own)
    await opens(port)
    first.kill()
    publicPort.refused()
    await refuses(port)
    await served(createServer(), own)
    await opens(port)
    await publicPort.close()
    publicPort.refused()
    expect(await attempt(port)).toBe('ECONNREFUSED')
  })

  it('reports that another program has taken it', async () => {
    const { own, port, lostPorts } = await followed()
    await served(createServer(), port)
    await served(createServer(), own)
    await until('the report', () => lostPorts.length > 0)
    expect(lostPorts).toEqual([port])
  })

  it('leaves the UDP port with its number to the node', async () => {
    const { port } = await followed()
    await refuses(port)
    const socket = createSocket('udp4').bind(port, '127.0.0.1')
    onTestFinished(() => void socket.close())
    await once(socket, 'listening')
  })
})
