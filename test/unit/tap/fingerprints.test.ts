/** Fingerprints let the tries of a call be compared, and hold none of its values. */
import { createServer } from 'node:http'
import { expect, it } from 'vitest'
import { HttpHead } from '../../../src-main/load/http-parser'
import { CallFingerprints } from '../../../src-main/tap/fingerprints'
import { served, tapped } from './tapped'

const headOf = (target: string, ...headers: string[]): HttpHead =>
  Object.assign(new HttpHead(['POST', ...headers, '', ''].join('\r\n')), { target })
const textOf = (body: unknown): string => (typeof body === 'string' ? body : JSON.stringify(body))
const call = (body: unknown, head = headOf('/pay'), salt = 'salt') => new CallFingerprints(salt, head, textOf(body))
const fieldsOf = (body: unknown, ...headers: string[]) => Object.keys(call(body, headOf('/pay', ...headers)).request)

it('has a field for each id, parameter, own header and leaf', () => {
  const head = headOf('/orders/7?key=a', 'Host: pay', 'Shop: b', 'traceparent: c', 'X-Request-Id: d', 'Cookie: e')
  expect(Object.keys(call({ items: [{ sku: 1 }], line2: null }, head).request)).toEqual([
    'path:2',
    'query:key',
    'header:shop',
    'body:line2',
    'body:items[0].sku',
  ])
})

it('reads forms, and takes any other body as a whole', () => {
  expect(fieldsOf('a=1&b=2', 'Content-Type: application/x-www-form-urlencoded')).toEqual(['body:a', 'body:b'])
  const parts = '--x\r\nContent-Disposition: form-data; name="a"\r\n\r\n1\r\n--x--\r\n'
  const multipart = headOf('/pay', 'Content-Type: multipart/form-data; boundary=x')
  expect(call(parts, multipart).request).toEqual(call({ a: 1 }).request)
  expect([fieldsOf('<a/>'), fieldsOf('{"cut'), fieldsOf('')]).toEqual([['body'], ['body'], []])
})

it('gives equal values equal hashes in request and answer, but only under one salt', () => {
  const sent = call({ pin: 1234 })
  expect(sent.ofAnswer(headOf('', 'Location: 1234'), '{"echo":"1234"}')).toEqual({
    'header:location': sent.request['body:pin'],
    'body:echo': sent.request['body:pin'],
  })
  expect(call({ pin: 1234 }, undefined, 'other').request).not.toEqual(sent.request)
})

it('tells ids apart that are too long for a number', () =>
  expect(call('{"id":9007199254740993001}').request).not.toEqual(call('{"id":9007199254740993002}').request))

it('leaves out current times and the id of JSON-RPC, but not a key that is made of the time', () => {
  const now = new Date()
  const times = { ms: +now, s: +now / 1_000, iso: now, http: now.toUTCString(), expires: new Date(+now + 9e5) }
  expect(fieldsOf({ ...times, born: '1990-01-01T00:00:00Z', key: +now })).toEqual(['body:born', 'body:key'])
  expect(fieldsOf({ jsonrpc: '2.0', id: 7 })).toEqual(['body:jsonrpc'])
})

it('an answer that only quotes the request or its trace is the same for all requests', () => {
  const answer = (to: string, trace: string) =>
    call({ to }, headOf('/mail', `X-Request-Id: ${trace}`)).ofAnswer(headOf(''), textOf({ text: `to ${to}`, trace }))
  expect(answer('ann@example.com', 'trace-1')).toEqual(answer('bob@example.com', 'trace-2'))
})

it('holds no value that stands in a name', () => {
  const { request } = call({ 'ann@example.com': 1, 4711: 2 }, headOf('/pay?sk_8f3a91'))
  expect(Object.keys(request).join()).not.toMatch(/ann|4711|sk_/)
})

it('stays small for a long or deep body, and still differs when that does', () => {
  const long = (last: number) => call({ rows: [...Array(5_000).keys(), last], key: 'a' }).request
  expect(Object.keys(long(1))).toHaveLength(49)
  expect(long(1)).toHaveProperty(['body:key'])
  expect(long(1).rest).not.toBe(long(2).rest)
  expect(fieldsOf('['.repeat(100_000) + ']'.repeat(100_000)).length).toBeLessThan(2)
})

it('the tap takes them only of changing calls, and only from its order until the run finishes', async () => {
  const service = await served(createServer((_request, response) => response.end('{"id":1}')))
  const { port, order, calls, recorded } = await tapped([service.port], 'http')
  const send = (method: string) => fetch(`http://127.0.0.1:${port}/a?b=1`, { method }).then((one) => one.text())
  await send('POST')
  await order({ type: 'fingerprint', salt: 'salt' })
  await send('GET')
  await send('POST')
  await order({ type: 'finish' })
  await order({ type: 'resume', originNs: '0' })
  await send('POST')
  await recorded(4)
  const taken = { request: { 'query:b': expect.any(String) }, answer: { 'body:id': expect.any(String) } }
  expect(calls.map(({ fingerprints }) => fingerprints)).toEqual([undefined, undefined, taken, undefined])
})
