/** Fixed ports stay open between runs, and a run borrows them with their connections. */
import { createServer } from 'node:net'
import { afterEach, beforeEach, expect, it, onTestFinished, vi } from 'vitest'
import { BorrowedPorts } from '../../../src-main/cluster/borrowed-ports'
import { freePorts } from '../../../src-main/lab/processes/ports'
import { HeldPorts } from '../../../src-main/tap/relay/held-ports'
import { NO_EFFECTS, type TapAddress, type TapReport } from '../../../src-main/tap/messages'
import { holderOf } from '../../../src-main/lab/janitor/port-holders'
import { newFolder } from '../../folder'
import { until } from '../../until'
import { addressOf, attempt, caller, served } from './tapped'

beforeEach(() => void vi.stubEnv('XDG_RUNTIME_DIR', newFolder()))
afterEach(() => void vi.unstubAllEnvs())

const echo = () => createServer((socket) => socket.pipe(socket))

async function held(address: TapAddress) {
  const lent: boolean[] = []
  const ports = new HeldPorts([address], null, { lent: (isLent) => lent.push(isLent), failed: () => undefined })
  onTestFinished(() => ports.close())
  await ports.open()
  return { ports, lent }
}

async function borrowed(address: TapAddress, token = holderOf(address.port)!.token) {
  const [reports, broken]: [TapReport[], unknown[]] = [[], []]
  const run = new BorrowedPorts(
    { ...holderOf(address.port)!, token },
    { report: (report) => reports.push(report), stalled: () => undefined, broken: (what) => broken.push(what) },
  )
  onTestFinished(() => run.giveBack())
  await run.borrow({ originNs: String(process.hrtime.bigint()), addresses: [address] })
  return { run, reports, broken }
}

const echoAddress = async () => addressOf((await freePorts(1))[0]!, [(await served(echo())).port], 'tcp')

it('a connection from before a run is recorded during it, and outlives it', async () => {
  const address = await echoAddress()
  const { lent } = await held(address)
  const { socket, reads } = await caller(address.port)
  socket.write('before')
  await reads(/before/)
  const { run, reports } = await borrowed(address)
  socket.write('during')
  await reads(/during/)
  await run.order({ type: 'finish' })
  run.giveBack()
  await until('the way back', () => lent.length === 2)
  socket.write('after')
  await reads(/after/)
  expect(reports.flatMap(({ traffic }) => traffic).reduce((sum, one) => sum + one.sentBytes, 0)).toBe('during'.length)
})

it('a fault ends when its run disappears without undoing it', async () => {
  const address = await echoAddress()
  const { lent } = await held(address)
  const { run } = await borrowed(address)
  await run.order({ type: 'effects', proxy: 'web-pay1', effects: { ...NO_EFFECTS, isRefusing: true } })
  expect(await attempt(address.port)).toBe('ECONNREFUSED')
  run.giveBack()
  await until('the way back', () => lent.length === 2)
  expect(await attempt(address.port)).toBe('open')
})

it('a port to a service that only runs start refuses connections in between', async () => {
  const address = await echoAddress()
  const { lent } = await held({ ...address, routes: [] })
  expect(await attempt(address.port)).toBe('ECONNREFUSED')
  const { run } = await borrowed(address)
  expect(await attempt(address.port)).toBe('open')
  run.giveBack()
  await until('the way back', () => lent.length === 2)
  expect(await attempt(address.port)).toBe('ECONNREFUSED')
})

it('only one run at a time gets the ports, and none without the token', async () => {
  const address = await echoAddress()
  const { ports, lent } = await held(address)
  await expect(borrowed(address, 'x'.repeat(32))).rejects.toThrow(/did not hand it over/)
  expect(lent).toEqual([])
  const { broken } = await borrowed(address)
  await expect(borrowed(address)).rejects.toThrow(/Another run/)
  await ports.close()
  await until('the news', () => broken.length === 1)
  expect([String(broken[0]), holderOf(address.port)]).toEqual([expect.stringMatching(/ended while the run/), null])
})

it('a port that is taken is named, with who has it', async () => {
  const address = await echoAddress()
  const other = await served(echo(), address.port)
  await expect(held(address)).rejects.toThrow(
    `Port ${address.port} for the link web->pay is in use by another program.`,
  )
  other.kill()
  await held(address)
  await expect(held(address)).rejects.toThrow(`already held by "faultline system links" (pid ${process.pid})`)
})
