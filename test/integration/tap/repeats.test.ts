/** A real tap between a caller that retries and a service whose store can't be read. */
import { randomUUID } from 'node:crypto'
import { createServer } from 'node:http'
import { text } from 'node:stream/consumers'
import { expect, it } from 'vitest'
import { CallNames } from '../../../src-main/call-by-call/attempts/call-names'
import { seenCalls } from '../../../src-main/call-by-call/attempts/seen-calls'
import { backgroundOf } from '../../../src-main/call-by-call/search/background'
import { compareTries, learnFields, timesActed } from '../../../src-main/call-by-call/search/repeats'
import { type ArmedFault, CallWatch } from '../../../src-main/cluster/call-watch'
import { served, tapped } from '../../unit/tap/tapped'

const PIN = '4711-secret'
const LOST: ArmedFault = {
  id: '0',
  link: 'web->pay',
  call: 'POST /charge',
  nth: 1,
  fault: 'lost-answer',
  values: { as: 'reset' },
}

type Place = 'query' | 'header' | 'body'
/** `honors` and `ignores` the key, and answers with the id of the charge. `terse` answers only `ok` */
type Service = 'honors' | 'ignores' | 'terse'

/** Learns from three orders, then loses the answer to a fourth, which the caller sends again. */
async function retried(place: Place, key: 'same' | 'other', service: Service) {
  const charges = new Map<string, string>()
  const server = createServer(async (request, response) => {
    const sent = JSON.parse(await text(request)) as { key?: string; order: string }
    const its = sent.key ?? request.headers['charge-key']?.toString() ?? request.url!
    if (service === 'ignores' || !charges.has(its)) charges.set(its, randomUUID())
    const answer = service === 'terse' ? { ok: true } : { id: charges.get(its), order: sent.order }
    response.write(JSON.stringify({ ...answer, at: new Date() }))
    setImmediate(() => response.end())
  })
  const { port, order, listen } = await tapped([(await served(server)).port], 'http')
  const routeOf = () => ({ route: { proxy: 'web-pay1', node: 'pay1' } })
  const relay = { tellAll: order, listen, routeOf } as unknown as Parameters<typeof CallWatch.begin>[0]
  const charge = (id: string, its: string) =>
    fetch(`http://127.0.0.1:${port}/charge${place === 'query' ? `?key=${its}` : ''}`, {
      method: 'POST',
      headers: { 'X-Request-Id': randomUUID(), ...(place === 'header' && { 'Charge-Key': its }) },
      body: JSON.stringify({ order: id, pin: PIN, sentAt: Date.now(), ...(place === 'body' && { key: its }) }),
    }).then((response) => response.text())
  const send = async (faults: ArmedFault[]) => {
    const watch = await CallWatch.begin(relay, faults, undefined, 'salt')
    const [id, first] = [randomUUID(), randomUUID()]
    await charge(id, first).catch(() => charge(id, key === 'same' ? first : randomUUID()))
    const view = { sentNs: 0, nowNs: 0, names: new CallNames(String), background: backgroundOf([]) }
    const calls = seenCalls(await watch.read(), { ...view, wasStarting: () => false })
    watch.end()
    return calls
  }
  const fields = learnFields([await send([]), await send([]), await send([])])
  const calls = await send([LOST])
  expect(calls.map(({ ending }) => ending)).toEqual(['cut', 'answered'])
  expect(JSON.stringify(calls)).not.toContain(PIN)
  return { ...timesActed(calls, fields), ...compareTries(calls[0]!, calls[1]!, fields) }
}

it.each(['query', 'header', 'body'] as const)('a key in the %s tells a second charge from a repeat', async (place) => {
  const field = place === 'header' ? 'charge-key' : 'key'
  const expected = [
    ['honors', { key: 'same', answers: 'same', atLeast: 1, atMost: 1 }],
    ['honors', { key: 'other', answers: 'other', atLeast: 2, atMost: 2 }],
    ['ignores', { key: 'same', answers: 'other', atLeast: 2, atMost: 2 }],
    ['terse', { key: 'same', answers: 'same', atLeast: 1, atMost: 2 }],
    ['terse', { key: 'other', answers: 'same', atLeast: 2, atMost: 2 }],
  ] as const
  for (const [service, result] of expected)
    expect(await retried(place, result.key, service), service).toEqual({ ...result, field })
})
