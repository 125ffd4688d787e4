/**
 * Real etcd members with a proxy on every directed link, checked from outside through etcd's own API. The tests share
 * one cluster.
 */
import { connect } from 'node:http2'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { prepareFault } from '@shared/plan/expand'
import type { Call } from '@shared/plan/schedule'
import type { UpLine } from '../../../src-main/run/up'
import { findEtcd } from '../../../src-main/setup/etcd.mjs'
import { isServed, kill, request, type RunningCommand, Sandbox } from './command-line'
import { until } from '../../until'
import { validPlan } from '../../unit/plan/valid-plan'

type Member = UpLine['nodes'][number]

const { ok: hasEtcd } = await findEtcd({ make: false })
const NODES = 5
/** With shorter timeouts, a busy machine could cause an election by itself. */
const PLAN = `
faultline: 1
title: cut
cluster: { system: etcd, nodes: ${NODES}, raft: { heartbeat: 100ms, electionTimeout: [1s, 2s] } }
`

describe.skipIf(!hasEtcd)('real etcd members', () => {
  let sandbox: Sandbox
  let going: RunningCommand
  let line: UpLine
  beforeAll(async () => {
    sandbox = new Sandbox()
    ;({ going, line } = await sandbox.up('--plan', sandbox.file('plan.yaml', PLAN)))
  })
  afterAll(() => sandbox.close())

  it('answer gRPC on the printed addresses', async () => {
    const [one, other] = line.nodes as [Member, Member]
    await grpc(one.client, 'Put', [field(1, 'greeting'), field(2, 'over gRPC')])
    expect((await grpc(other.http, 'Range', [field(1, 'greeting')])).includes('over gRPC')).toBe(true)
  })

  it('a link that is cut in one direction keeps only the receiver behind', async () => {
    const leader = await leaderAmong(line.nodes)
    const [silenced, ...others] = line.nodes.filter((node) => node !== leader) as [Member, ...Member[]]
    await untilEqual(line.nodes) // or the receiver could apply an earlier write after the cut
    const heal = await cut(`${leader.id}->${silenced.id}`, leader)
    const before = await applied(silenced)
    await write(leader, 20)
    await until('the others apply the writes', async () =>
      (await Promise.all(others.map(applied))).every((index) => index >= before + 20),
    )
    expect(await applied(silenced)).toBe(before)
    expect((await status(leader)).leader).toBe((await status(leader)).header.member_id)
    await heal()
    await untilEqual(line.nodes)
  })

  it.each([
    ['a fully isolated leader', 1],
    ['a leader in the minority', 2],
  ])('%s commits nothing, and the others elect a new one', async (_what, size) => {
    const old = await leaderAmong(line.nodes)
    const cutOff = [old, ...line.nodes.filter((node) => node !== old)].slice(0, size)
    const majority = line.nodes.filter((node) => !cutOff.includes(node))
    const heal = await cut(cutOff.map(({ id }) => id).join(' or '), old)
    const next = await leaderAmong(majority)
    const before = await Promise.all(cutOff.map(applied))
    await write(next, 10)
    expect(await applied(next)).toBeGreaterThanOrEqual(before[0]! + 10)
    expect(await Promise.all(cutOff.map(applied))).toEqual(before)
    await heal()
    await untilEqual(line.nodes)
  })

  it('leave no process, port or folder behind when the engine is killed', async () => {
    const ports = await sandbox.ports()
    expect(sandbox.byEntry('--initial-cluster-token')).toHaveLength(NODES)
    kill(going.pid, 'SIGKILL')
    await until('everything is gone', () => sandbox.processes().length === 0 && sandbox.labFolders().length === 0)
    expect(await Promise.all(ports.map((port) => isServed(`http://127.0.0.1:${port}`)))).toEqual(ports.map(() => false))
  })

  /** Cuts links with the calls that a plan would make. @returns a function that heals them */
  async function cut(target: string, leader: Member): Promise<() => Promise<void>> {
    const plan = validPlan(
      `${PLAN}timeline: [{ id: cut-1, at: 0s, for: 5s, fault: partition, mode: drop, target: "${target}" }]`,
    )
    const ids = line.nodes.map(({ id }) => id)
    const { calls, undo } = prepareFault(plan.timeline[0]!, plan, 1, {
      ids,
      leader: leader.id,
      followers: ids.filter((id) => id !== leader.id),
    })
    await perform(calls)
    return () => perform(undo)
  }

  async function perform(calls: Call[]): Promise<void> {
    for (const { method, path, body } of calls) {
      expect(
        (await request(method, line.toxiproxy + path, body === null ? undefined : JSON.stringify(body))).status,
      ).toBeLessThan(300)
    }
  }
})

interface Status {
  header: { member_id: string }
  leader?: string
  raftAppliedIndex: string
}

const status = async ({ http }: Member): Promise<Status> =>
  (await request('POST', `${http}/v3/maintenance/status`, '{}')).body as unknown as Status
const applied = async (member: Member): Promise<number> => Number((await status(member)).raftAppliedIndex)

async function leaderAmong(members: Member[]): Promise<Member> {
  let leader: Member | undefined
  await until('one of them leads', async () => {
    const all = await Promise.all(members.map(async (member) => ({ member, answer: await status(member) })))
    leader = all.find(({ answer }) => answer.leader === answer.header.member_id)?.member
    return leader !== undefined && all.every(({ answer }) => answer.leader === all[0]!.answer.leader)
  })
  return leader!
}

async function write({ http }: Member, times: number): Promise<void> {
  for (let i = 0; i < times; i++) {
    const body = JSON.stringify({ key: Buffer.from(`k${i}`).toString('base64'), value: '' })
    expect((await request('POST', `${http}/v3/kv/put`, body)).status).toBe(200)
  }
}

const untilEqual = (members: Member[]): Promise<void> =>
  until('all have applied the same', async () => new Set(await Promise.all(members.map(applied))).size === 1)

/** A field of a protocol buffer that holds a text of less than 128 bytes. */
const field = (number: number, text: string): Buffer =>
  Buffer.concat([Buffer.from([(number << 3) | 2, text.length]), Buffer.from(text)])

/** Makes a gRPC call to etcd's key-value service. @returns the message of the answer */
function grpc(url: string, method: string, fields: Buffer[]): Promise<Buffer> {
  const message = Buffer.concat(fields)
  const head = Buffer.alloc(5)
  head.writeUInt32BE(message.length, 1)
  const session = connect(url)
  return new Promise<Buffer>((resolve, reject) => {
    const call = session.request({
      ':method': 'POST',
      ':path': `/etcdserverpb.KV/${method}`,
      'content-type': 'application/grpc',
      te: 'trailers',
    })
    const parts: Buffer[] = []
    call.on('data', (part: Buffer) => parts.push(part))
    call.on('trailers', (trailers) =>
      trailers['grpc-status'] === '0'
        ? resolve(Buffer.concat(parts))
        : reject(new Error(String(trailers['grpc-message']))),
    )
    call.on('error', reject)
    call.end(Buffer.concat([head, message]))
  }).finally(() => session.close())
}
