// Requests that wait beyond their read timeout. The server is real, and answers only when the test says so.
import type { ServerResponse } from 'node:http'
import { expect, it } from 'vitest'
import type { LongWait } from '@shared/run/figures/impact'
import { LongWaits } from '../../../src-main/load/long-waits'
import { until } from '../../until'
import { serviceOf, usersOf, workloadOf } from './named-setup'

const READ_MS = 200

/** Sends five requests at once, and resolves when all have timed out and the server knows which ones have left. */
async function timedOut(fault: string | null, staying: number) {
  const [held, waits]: [ServerResponse[], LongWait[]] = [[], []]
  const service = await serviceOf((_asked, response) => void held.push(response))
  const longWaits = new LongWaits((wait) => waits.push(wait))
  const send = usersOf(workloadOf('requests: { view: GET /items }'), [service], { readTimeoutMs: READ_MS, longWaits })
  if (fault !== null) longWaits.begin(fault)
  const results = await Promise.all(Array.from({ length: 5 }, () => send('view')))
  const open = (): ServerResponse[] => held.filter(({ closed }) => !closed)
  await until('the others have left', () => held.length === 5 && open().length === staying)
  return { results, waits, longWaits, open }
}

it('three requests wait for their real end, and all count as timeouts', async () => {
  const { results, waits, open } = await timedOut('f', 3)
  for (const { error, startNs, settledNs } of results)
    expect([error, Math.round((settledNs - startNs) / 1e6)]).toEqual(['timeout', READ_MS])
  const [first, second, third] = open()
  first!.writeHead(401).end()
  second!.end()
  third!.destroy()
  await until('all have ended', () => waits.length === 3)
  expect(waits.map(({ ending, error }) => error ?? ending).sort()).toEqual(['401 Unauthorized', 'ECONNRESET', 'ok'])
  expect(waits.every(({ fault, op }) => fault === 'f' && op === 'view')).toBe(true)
})

it('they leave when their own fault ends', async () => {
  const { waits, longWaits, open } = await timedOut('f', 3)
  longWaits.end('another')
  expect(waits).toEqual([])
  longWaits.end('f')
  expect(waits.map(({ ending }) => ending)).toEqual(['waiting', 'waiting', 'waiting'])
  await until('their connections are closed', () => open().length === 0)
})

it('none waits without a fault', async () => {
  expect((await timedOut(null, 0)).waits).toEqual([])
})
