/** Runs that go call by call through real RabbitMQ, MongoDB and gRPC. `unit/call-by-call/bakery` judges a whole search. */
import { existsSync } from 'node:fs'
import { afterAll, expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { driversFolder } from '../../runner/drivers.mjs'
import { isInstalled, Sandbox } from './command-line'

const RUN_MS = 240_000

const sandbox = new Sandbox()
afterAll(() => sandbox.close())

async function search(file: string, requests: string) {
  const { stdout, stderr } = await sandbox.run(
    ...['calls', inRoot('test', 'services', 'bakery', file), '--only', requests, '--trust', '--json'],
    ...['--set', 'callByCall.settle=500ms'],
  )
  expect(stdout, stderr).toContain('"effects"')
  return (JSON.parse(stdout) as Report).effects!
}

it.skipIf(!isInstalled('rabbitmq-server') || !isInstalled('mongod'))(
  'loses a transient message in a restart, and none that only waits for a consumer which never connects again',
  async () => {
    const { findings, not_hit: missed, not_seen: notSeen } = await search('bakery.yaml', 'transient,waiting')
    expect(findings).toMatchObject([{ request: 'transient', kind: 'lost', faults: [{ fault: 'restart-broker' }] }])
    expect(missed.filter(({ faults }) => faults.length === 1)).toEqual([])
    expect(notSeen.join()).toContain('apprentice')
  },
  RUN_MS,
)

it.skipIf(!existsSync(driversFolder('node')))(
  'finds that a gRPC server forgets a like, and asks about a charge that is repeated without a key',
  async () => {
    const { findings, questions } = await search('till.yaml', 'pay,pay_once,like')
    expect(findings).toMatchObject([
      { request: 'like', kind: 'lost', faults: [{ fault: 'restart-callee', link: 'web->till' }] },
    ])
    expect(questions!.map(({ entry }) => entry.effect)).toEqual(['GRPC /bakery.v1.Till/Charge', 'likes.(body)'])
  },
  RUN_MS,
)
