/** Both implementations give the same answers about real processes and sockets. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, realpathSync, writeFileSync } from 'node:fs'
import { createServer, type Socket } from 'node:net'
import { join } from 'node:path'
import { describe, expect, it, onTestFinished } from 'vitest'
import { listening } from '../../../src-main/lab/processes/ports'
import { linux, macos } from '../../../src-main/lab/platform'
import { endsHere, isLoopback } from '../../../src-main/lab/platform/addresses'
import type { Platform } from '../../../src-main/lab/platform/platform'
import { asMacos } from '../../as-macos'
import { newFolder } from '../../folder'
import { until } from '../../until'

const isLinux = process.platform === 'linux'
const fakes = isLinux ? asMacos() : null
if (fakes) process.env['PATH'] = fakes.env['PATH']

/** Runs a script until the test ends, and returns the first line that it writes. */
async function start(script: string, cwd?: string): Promise<{ child: ChildProcess; pid: number; line: string }> {
  const child = spawn(process.execPath, ['-e', `${script}; setTimeout(() => {}, 180_000)`], {
    cwd,
    detached: true,
    env: { MARK: 'm-1' },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  onTestFinished(() => void child.kill('SIGKILL'))
  const [data] = (await once(child.stdout, 'data')) as [Buffer]
  return { child, pid: child.pid!, line: data.toString().trim() }
}

const LISTEN = 'const s = net.createServer().listen(0, "127.0.0.1", () => console.log(s.address().port))'
const dialing = (port: number | string): string => `net.connect(${port}, "127.0.0.1", () => console.log("open"))`

function agreesWithTheKernel(platform: Platform): void {
  it('follows a process from its start over a pause to its end', async () => {
    const { child, pid } = await start('console.log("up")')
    const state = () => platform.statesOf([process.pid, pid]).get(pid)
    const { startTime } = state()!
    expect(state()).toMatchObject({ isStopped: false, parent: process.pid, session: pid, hasTerminal: false })
    expect(platform.commandOf(pid)).toContain(`${process.execPath} -e console.log`)
    child.kill('SIGSTOP')
    await expect.poll(state).toMatchObject({ isStopped: true, startTime })
    child.kill('SIGKILL')
    while (state() !== undefined); // this process can't reap it meanwhile, so it is a zombie
    await once(child, 'exit')
    expect([platform.statesOf([pid]).size, platform.usageOf([pid]).size, platform.commandOf(pid)]).toEqual([0, 0, null])
  })

  it('lists a process with its variables and its folder', async () => {
    const folder = join(realpathSync(newFolder()), '数据 n1')
    mkdirSync(folder)
    const { pid } = await start('console.log("up")', folder)
    for (const table of [platform.table(), await platform.tableSoon()]) {
      expect(table.pids).toContain(pid)
      expect(table.stateOf(pid)!.startTime).toBe(platform.statesOf([pid]).get(pid)!.startTime)
      expect(table.variableOf(pid, 'MARK')).toEqual({ value: 'm-1' })
      expect(table.variableOf(pid, 'ARK')?.value ?? null).toBeNull()
      expect(table.folderOf(pid)).toBe(folder)
    }
    expect(platform.variableOf(pid, 'MARK')).toEqual({ value: 'm-1' })
  })

  it('measures the CPU time and the memory that a process has used', async () => {
    const { child, pid } = await start(`process.on("SIGUSR2", () => {
      globalThis.kept = Buffer.alloc(100e6, 1)
      const usedMs = () => (process.cpuUsage().user + process.cpuUsage().system) / 1000
      for (const untilMs = usedMs() + 200; usedMs() < untilMs; );
      console.log(usedMs())
    }); console.log("up")`)
    const usage = () => platform.usageOf([pid]).get(pid)!
    expect(usage().rssBytes).toBeLessThan(100e6)
    child.kill('SIGUSR2')
    const ownMs = Number(String(await once(child.stdout!, 'data')))
    await until('it is measured again', () => usage().cpuMs > ownMs - 30)
    expect(usage().cpuMs).toBeLessThan(ownMs + 100)
    expect(usage().rssBytes).toBeGreaterThan(100e6)
  })

  it('finds listeners, connections and UDP sockets', async () => {
    const server = await start(LISTEN)
    const port = Number(server.line)
    const client = await start(dialing(port))
    const udp = await start(
      'const s = dgram.createSocket("udp4").bind(0, "127.0.0.1", () => console.log(s.address().port))',
    )

    const [connection, ...others] = await platform.socketsOf([client.pid, udp.pid], 'tcp')
    expect([connection, others]).toMatchObject([{ pid: client.pid, remoteAddress: '127.0.0.1', remotePort: port }, []])
    expect([isLoopback(connection!.address), endsHere(connection!)]).toEqual([true, true])
    expect(await platform.socketsOf([udp.pid], 'udp')).toMatchObject([{ port: Number(udp.line), remotePort: 0 }])
    expect(await platform.socketsOf([], 'tcp')).toEqual([])
    expect(await platform.listenersOn([port, connection!.port])).toMatchObject([{ pid: server.pid, port }])
    expect(await platform.isListening(server.pid, port)).toBe(true)
    expect(await platform.isListening(client.pid, port)).toBe(false)
  })

  it('finds who has dialed several ports, and asks for more candidates only while one is missing', async () => {
    const accepted: Socket[] = []
    const pids: number[] = []
    for (const count of [1, 2]) {
      const server = createServer((socket) => accepted.push(socket.on('error', () => undefined)))
      onTestFinished(() => void server.close())
      pids.push((await start(dialing(await listening(server)))).pid)
      await until('it is accepted', () => accepted.length === count)
    }
    let asked = 0
    async function* candidates(): AsyncGenerator<number[]> {
      for (const group of [[], [process.pid, pids[0]!], [pids[1]!]]) {
        asked++
        yield group
      }
    }
    expect(await platform.dialersOf(accepted.slice(0, 1), candidates())).toEqual([pids[0]])
    expect(asked).toBe(2)
    const gone = { localPort: accepted[0]!.localPort, remotePort: 1 }
    expect(await platform.dialersOf([...accepted, gone], candidates())).toEqual([...pids, null])
  })

  it('knows the computer', () => {
    expect(platform.bootId()).toMatch(/[\da-f-]{36}$/i)
    expect(platform.ephemeralStart()).toBeGreaterThan(1_000)
    expect(platform.availableBytes()).toBeGreaterThan(1e6)
  })
}

describe.runIf(isLinux)('Linux', () => agreesWithTheKernel(linux))
describe('macOS', () => agreesWithTheKernel(macos))

it('a container in a virtual machine shows no sockets, even if a process of this computer has its pid', async () => {
  const container = { id: 'f'.repeat(64), pid: process.pid }
  expect([await linux.connectingSockets(container), await macos.connectingSockets(container)]).toEqual([null, null])
})

it.runIf(fakes)('macOS: a gap is sleep only if the computer woke in it', () => {
  const stall = (): unknown => Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 600)
  const sleptMsOver = (halfway: () => void): number => {
    const beforeMs = macos.countedSleepMs()
    stall()
    halfway()
    stall()
    return macos.countedSleepMs() - beforeMs
  }
  expect(sleptMsOver(() => writeFileSync(join(fakes!.tools, 'woke'), 'now'))).toBeGreaterThan(1_100)
  expect(sleptMsOver(() => undefined)).toBe(0)
})
