/** The control for processes: a caller sees the same of silence that ends, and of refusal, with and without the lab. */
import { execFileSync, spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { expect, it, onTestFinished } from 'vitest'
import { freePorts } from '../../../src-main/lab/processes/ports'
import { FOLDER, storiesInLab, STORY, storyWithoutLab } from '../../services/patient/story'

function start([program, ...rest]: string[], env: Record<string, string>) {
  const child = spawn(program!, rest, { cwd: FOLDER, env: { ...process.env, ...env } })
  onTestFinished(() => void child.kill('SIGKILL'))
  return child
}

/** @param around returns what runs the caller, given the store's pid @param before runs the store */
async function startPair(before: string[] = [], around = (_: number): string[] => []) {
  const [own, other] = await freePorts(2)
  const store = start([...before, process.execPath, 'store.mjs'], { PORT: `${own}` })
  await once(store.stdout, 'data')
  const env = { PORT: `${other}`, STORE: `127.0.0.1:${own}` }
  let output = ''
  start([...around(store.pid!), process.execPath, 'caller.mjs'], env).stdout.on('data', (text) => (output += text))
  return { store, output: () => output, togglePort: () => store.kill('SIGUSR2') }
}

it('without the lab, a caller waits out a frozen store, and is refused at a closed port', async () => {
  const pair = await startPair()
  const setSilent = (isSilent: boolean) => pair.store.kill(isSilent ? 'SIGSTOP' : 'SIGCONT')
  expect(await storyWithoutLab({ ...pair, setSilent })).toEqual(STORY)
})

/** A queue without room loses every packet. */
const LOSE_ALL = 'tc qdisc add dev lo root pfifo limit 0'
const IN_NEW_NETWORK = ['unshare', '-rn', 'sh', '-c', 'ip link set lo up && exec "$@"', 'sh']
const inNetworkOf = (pid: number) => ['nsenter', '-t', `${pid}`, '-U', '-n', '--preserve-credentials']
// It takes Linux with iproute2, and the right to make a network namespace.
const canLosePackets = spawnSync('unshare', [...IN_NEW_NETWORK.slice(1), ...LOSE_ALL.split(' ')]).status === 0

it.skipIf(!canLosePackets)('it sees the same if the kernel loses its packets', async () => {
  const pair = await startPair(IN_NEW_NETWORK, inNetworkOf)
  const [nsenter, ...entering] = inNetworkOf(pair.store.pid!)
  const setSilent = (isSilent: boolean) =>
    execFileSync(nsenter!, [...entering, ...(isSilent ? LOSE_ALL : 'tc qdisc del dev lo root').split(' ')])
  expect(await storyWithoutLab({ ...pair, setSilent })).toEqual(STORY)
})

it('it sees the same in the lab, where a caller beside it sees nothing', async () => {
  const { stories, report } = await storiesInLab('processes.yaml')
  expect(stories).toEqual({ web: STORY, jobs: STORY, other: ['answers'] })
  expect(report.closed_connections!.map(({ reason }) => reason)).toEqual(['fault', 'fault'])
  expect(report.closing_drops).toBeUndefined()
})
