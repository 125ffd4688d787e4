/** Runs that go call by call on real PostgreSQL and Redis, whose known bugs no count of rows shows (`test/services/wallet`). */
import { delimiter } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { postgresqlFolders } from '../../../src-main/setup/environment.mjs'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { findOnPath } from '../../../src-main/setup/run.mjs'
import { Sandbox } from './command-line'

const path = [process.env['PATH'], ...postgresqlFolders()].join(delimiter)
const hasServers = findOnPath('initdb', path) && (findOnPath('redis-server', path) ?? findOnPath('valkey-server', path))
const RUN_MS = 240_000

const sandbox = new Sandbox()
afterAll(() => sandbox.close())

async function search(mended: boolean) {
  const { stdout, stderr } = await sandbox.run(
    ...['calls', inRoot('test', 'services', 'wallet', 'wallet.yaml'), '--only', 'pay,rename,vote', '--trust', '--json'],
    ...['--set', `mended=${mended}`, '--set', 'callByCall.settle=300ms'],
  )
  expect(stdout, stderr).toContain('"effects"')
  return (JSON.parse(stdout) as Report).effects!
}

describe.skipIf(!hasServers)('a wallet', () => {
  it(
    'debits twice through a function, keeps a stale cache, and forgets a vote; its revision is only a question',
    async () => {
      const { findings, questions } = await search(false)
      expect(findings).toMatchObject([
        { request: 'pay', kind: 'done-twice', faults: [{ fault: 'lost-answer', call: 'SELECT pay(?, ?)' }] },
        { request: 'rename', kind: 'lost', faults: [{ fault: 'lost-call', call: 'DEL name' }] },
        { request: 'vote', kind: 'lost', faults: [{ fault: 'restart-callee' }] },
      ])
      const { from, to, usual } = findings[0]!.differences[0]!.values!
      expect([from - to, from - usual!]).toEqual([60, 30])
      expect(questions!.map(({ entry }) => entry.effect)).toEqual(['wallets.revision'])
    },
    RUN_MS,
  )

  it(
    'has no finding once it is mended',
    async () => expect(await search(true)).toMatchObject({ findings: [], inconclusive: null }),
    RUN_MS,
  )
})
