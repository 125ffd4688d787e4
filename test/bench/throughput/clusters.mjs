/** Starts three nodes of either system without proxies, with `faultline up`. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { createInterface } from 'node:readline'
import { setTimeout as delay } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'

const CLI = fileURLToPath(new URL('../../../out/main/cli.js', import.meta.url))
const PLAN = fileURLToPath(new URL('plan.yaml', import.meta.url))
const ELECTED_WITHIN_MS = 30_000

/** For each system: whether the node at this address leads, and the name of the system. */
const STATUS = {
  async faultline(http) {
    const { role } = await (await fetch(`${http}/status`)).json()
    return { isLeader: role === 'leader', name: 'Faultline' }
  },
  async etcd(http) {
    const answer = await fetch(`${http}/v3/maintenance/status`, { method: 'POST', body: '{}' })
    const { header, leader, version } = await answer.json()
    return { isLeader: leader === header.member_id, name: `etcd ${version}` }
  },
}

/**
 * @template T
 * @param {'faultline' | 'etcd'} system
 * @param {string[]} set other values of the plan
 * @param {(leader: { port: number, name: string }) => Promise<T>} use
 */
export async function withCluster(system, set, use) {
  const values = [`cluster.system=${system}`, ...set].flatMap((one) => ['--set', one])
  const child = spawn(process.execPath, [CLI, 'up', '--direct', '--plan', PLAN, ...values], {
    stdio: ['ignore', 'pipe', 'inherit'],
  })
  const ended = once(child, 'exit')
  try {
    for await (const line of createInterface({ input: child.stdout }))
      return await use(await leaderOf(system, JSON.parse(line).nodes))
    throw new Error(`${system} did not start`)
  } finally {
    child.kill('SIGTERM')
    await ended
  }
}

async function leaderOf(system, nodes) {
  const giveUpAt = performance.now() + ELECTED_WITHIN_MS
  while (performance.now() < giveUpAt) {
    for (const { http } of nodes) {
      const { isLeader, name } = await STATUS[system](http)
      if (isLeader) return { port: Number(new URL(http).port), name }
    }
    await delay(20)
  }
  throw new Error(`no leader within ${ELECTED_WITHIN_MS / 1_000} s`)
}
