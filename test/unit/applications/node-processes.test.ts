/** Finding all processes of a node, and traffic between nodes that passes no proxy. With real processes. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync } from 'node:fs'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, expect, it, onTestFinished, vi } from 'vitest'
import { findLeaks } from '../../../src-main/applications/links/leaks'
import { TOKEN_ENV } from '../../../src-main/lab/janitor/identity'
import { commandMark, markedPids } from '../../../src-main/lab/janitor/marks'
import { NODE_ENV, NodeFinder } from '../../../src-main/lab/janitor/node-finder'
import { platform } from '../../../src-main/lab/platform'
import { newFolder } from '../../folder'

const TOKEN = `test-${process.pid}`
let folder: string
let started: ChildProcess[]
beforeEach(() => {
  folder = newFolder()
  started = []
})
afterEach(() => {
  for (const child of started) child.kill('SIGKILL')
})

/** Starts a process in a node's folder, and returns the first line that it writes. */
async function start(
  node: string,
  program: string,
  args: string[],
  env: Record<string, string>,
): Promise<{ child: ChildProcess; line: string }> {
  const cwd = join(folder, node)
  mkdirSync(cwd, { recursive: true })
  const child = spawn(program, args, {
    cwd,
    env: { PATH: process.env['PATH'], ...env },
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  started.push(child)
  const [data] = (await once(child.stdout!, 'data')) as [Buffer]
  return { child, line: data.toString().trim() }
}

// These need `setsid` and the marks of processes, which only Linux has.
describe.runIf(process.platform === 'linux')('the processes of a node', () => {
  /** Runs a script that prints the pid of a daemon, and exits. */
  async function daemonOf([program, ...args]: readonly string[], env: Record<string, string> = {}): Promise<number> {
    const { child, line } = await start('n1', program!, args, env)
    onTestFinished(() => void process.kill(Number(line), 'SIGKILL'))
    if (child.exitCode === null) await once(child, 'exit')
    return Number(line)
  }

  it('include a daemon that keeps its environment', async () => {
    const env = { [TOKEN_ENV]: TOKEN, [NODE_ENV]: 'n1' }
    const pid = await daemonOf(['sh', '-c', 'setsid sleep 30 >/dev/null & echo $!'], env)
    expect(new NodeFinder(TOKEN, folder).look()).toEqual(new Map([['n1', [pid]]]))
    expect(new NodeFinder('another', '/nowhere').look()).toEqual(new Map())
  })

  it('include a daemon that has left its environment, its folder and its output', async () => {
    const script = 'cd /; env -i setsid sleep 30 >/dev/null 2>&1 & echo $!'
    const pid = await daemonOf(platform.marked(commandMark(TOKEN, 'n1', 'main'), ['sh', '-c', script]))
    const [own, other] = [new NodeFinder(TOKEN, folder), new NodeFinder('another', folder)]
    for (const finder of [own, other]) for (const node of ['n0', 'n1']) finder.add(node, started[0]!.pid!)
    expect([own.look(), markedPids(TOKEN)]).toEqual([new Map([['n1', [pid]]]), [pid]])
    expect([other.look(), markedPids('another')]).toEqual([new Map(), []])
  })

  it('do not include a process of the user that works in its folder, unless processes have no marks', async () => {
    const pid = await daemonOf(['sh', '-c', 'env -i setsid sleep 30 >/dev/null & echo $!'])
    expect(new NodeFinder(TOKEN, folder).look()).toEqual(new Map())
    const canMark = vi.spyOn(platform, 'canMark').mockReturnValue(false)
    onTestFinished(() => canMark.mockRestore())
    expect(new NodeFinder(TOKEN, folder).look()).toEqual(new Map([['n1', [pid]]]))
  })
})

describe('traffic without a proxy', () => {
  const listen = (code: string): Promise<{ child: ChildProcess; line: string }> =>
    start('n1', process.execPath, ['-e', code], {})
  const place = (id: string, own: number) => ({ id, ports: { data: { own, public: 1 } } })

  it('is a connection from one node to the own port of another', async () => {
    const server = await listen(
      'const s = require("net").createServer().listen(0, "127.0.0.1", () => console.log(s.address().port))',
    )
    const port = Number(server.line)
    const client = await start(
      'n2',
      process.execPath,
      ['-e', `require("net").connect(${port}, "127.0.0.1", () => console.log("connected"))`],
      {},
    )
    const [n1, n2] = [server.child.pid!, client.child.pid!]
    const places = [place('n1', port), place('n2', 2)]
    expect(
      await findLeaks(
        new Map([
          ['n1', [n1]],
          ['n2', [n2]],
        ]),
        places,
      ),
    ).toEqual([
      {
        kind: 'tcp',
        what: `n2 (node, process ${n2}) is connected to port ${port} of n1 (node, process ${n1}) without a proxy`,
        remedy: expect.stringContaining('${data.public}'),
      },
    ])
    expect(
      await findLeaks(
        new Map([
          ['n1', [n1]],
          ['client', [n2]],
        ]),
        places,
      ),
    ).toEqual([])
  })

  it('is UDP, but not the socket of a client that waits for answers', async () => {
    const bound = (port: number): string =>
      `const s = require("dgram").createSocket("udp4").bind(${port}, "127.0.0.1", () => console.log(s.address().port))`
    const [server, client] = [await listen(bound(20_000 + (process.pid % 10_000))), await listen(bound(0))]
    const leaksOf = ({ child }: { child: ChildProcess }) => findLeaks(new Map([['n1', [child.pid!]]]), [place('n1', 1)])
    expect(await leaksOf(server)).toEqual([
      {
        kind: 'udp',
        what: `Nodes listen for UDP: n1 (node, process ${server.child.pid}) on port ${server.line}`,
        remedy: expect.any(String),
      },
    ])
    expect(await leaksOf(client)).toEqual([])
  })
})
