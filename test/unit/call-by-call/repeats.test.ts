/** How often a service has acted, as far as the fingerprints of its calls show. */
import { describe, expect, it } from 'vitest'
import type { SeenCall } from '@shared/run/records/attempt'
import type { Fingerprint } from '@shared/run/records/calls'
import { compareTries, createsSomething, learnFields, timesActed } from '../../../src-main/call-by-call/search/repeats'

const NAME = { link: 'web->pay', call: 'POST /charge' }
const OLD: SeenCall = {
  ...NAME,
  protocol: 'http',
  kind: 'write',
  connection: 1,
  atMs: 0,
  tookMs: 1,
  ending: 'answered',
}

/** In a value, `S` stands for the number of the sending, and `T` for that of the try among all sendings. */
function scene(request: Fingerprint, answer: Fingerprint | null, keyHash?: string) {
  const call = (sending: number, nth = 0): SeenCall => {
    const fill = (value: string) => value.replace('S', `${sending}`).replace('T', `${sending}.${nth}`)
    const filled = (fields: Fingerprint) => Object.fromEntries(Object.entries(fields).map(([k, v]) => [k, fill(v)]))
    const fingerprints = { request: filled(request), ...(answer && { answer: filled(answer) }) }
    return { ...OLD, fingerprints, ...(keyHash && { keyHash: fill(keyHash) }) }
  }
  return { call, fields: learnFields([[call(1)], [call(2)], [call(3)]]), tries: [call(4), call(4, 1)] as const }
}

const range = (...given: Parameters<typeof timesActed>): string => {
  const { atLeast, atMost } = timesActed(...given)
  return atLeast === atMost ? `${atLeast}` : `${atLeast} to ${atMost}`
}

const OK = { 'body:ok': 'true' }

describe('a call and its retry', () => {
  it.each<[string, string, Fingerprint, Fingerprint | null, string?]>([
    ['two ids in the answers', '2', {}, { 'body:id': 'cT' }],
    ['two ids under the same key', '2', {}, { 'body:id': 'cT' }, 'kS'],
    ['one id, even under a new key', '1', { 'query:key': 'kT' }, { 'body:id': 'cS' }],
    ['one id beside the id of the try', '1 to 2', {}, { 'body:id': 'cS', 'body:requestId': 'rT' }],
    ['the same, under the same key', '1', {}, { 'body:id': 'cS', 'body:requestId': 'rT' }, 'kS'],
    ['only the id of the try', '1 to 2', {}, { 'body:request_id': 'rT' }],
    ['only a duration', '1 to 2', {}, { 'body:took_ms': 'dT' }],
    ['a page that differs somewhere', '1 to 2', {}, { rest: 'pT' }],
    ['two ids and one total, under a new key', '2', { 'query:key': 'kT' }, { 'body:id': 'cT', 'body:total': 'tS' }],
    ['an echo of the request', '1 to 2', { 'body:to': 'aS' }, { 'body:to': 'aS' }],
    ['the same bytes and the same answer', '1 to 2', { 'body:to': 'aS' }, OK],
    ['the same header for keys', '1', {}, OK, 'kS'],
    ['the same header for keys, and no answer', '1', {}, null, 'kS'],
    ['another header for keys', '2', {}, OK, 'kT'],
    ['the same declared key in the body', '1', { 'body:idempotencyKey': 'kS', 'body:try': 'rT' }, OK],
    ['a new value, and nothing else that identifies', '2', { 'body:ref': 'kT' }, OK],
    ['a new key for the same order', '2', { 'query:key': 'kT', 'body:order': 'oS' }, null],
    ['a new id beside a key that stays', '1 to 2', { 'query:key': 'kS', 'body:requestId': 'rT' }, OK],
    ['a new value beside one that stays', '1 to 2', { 'body:a': 'kS', 'body:b': 'rT' }, OK],
    ['a body without fields that differs somewhere', '1 to 2', { body: 'bT' }, OK],
  ])('with %s: acted %s', (_what, expected, request, answer, keyHash) => {
    const { tries, fields } = scene(request, answer, keyHash)
    expect(range(tries, fields)).toBe(expected)
  })

  it('a charge that has had the number of its order is no echo once the numbers part', () => {
    const { call, fields } = scene({ 'body:order': 'S' }, { 'body:id': 'S' })
    const retry = { ...OLD, fingerprints: { request: { 'body:order': '4' }, answer: { 'body:id': '5' } } }
    expect(range([call(4), retry], fields)).toBe('2')
  })

  it('201 and then 200 is once', () => {
    const { tries, fields } = scene({ 'body:order': 'oS' }, OK)
    const created = { ...tries[0], ending: 'cut', lostAnswer: { status: 201 } } as const
    expect(range([created, { ...tries[1], status: 200 }], fields)).toBe('1')
  })

  it('records without fingerprints count by their keys', () => {
    const keyed = { ...OLD, keyHash: 'a' }
    const none = learnFields([[OLD], [OLD]])
    expect([[], [OLD, OLD], [keyed, keyed, OLD]].map((calls) => range(calls, none))).toEqual(['0', '2', '2'])
  })
})

describe('calls that a request makes several times anyway', () => {
  const learned = (...items: ReturnType<typeof scene>[]) => {
    const sending = (number: number) => items.map(({ call }) => call(number))
    return { usual: sending(4), fields: learnFields([1, 2, 3].map(sending)) }
  }

  it('count once for each item, also if their answers name one batch', () => {
    const items = ['a', 'b'].map((sku) => scene({ 'body:sku': sku }, { 'body:batch': 'bS' }))
    const { usual, fields } = learned(...items)
    expect([range(usual, fields), range([...usual, items[1]!.call(4, 1)], fields)]).toEqual(['2', '2'])
  })

  it('count a retry under a new key as one more', () => {
    const items = ['a', 'b'].map((sku) => scene({ 'body:sku': sku, 'query:key': `${sku}T` }, OK))
    const { usual, fields } = learned(...items)
    expect([range(usual, fields), range([...usual, items[1]!.call(4, 1)], fields)]).toEqual(['2', '3'])
  })

  it('count as usual if they are alike', () => {
    const { usual, fields } = learned(scene({}, OK), scene({}, OK))
    expect([range(usual, fields), range([...usual, usual[0]!], fields)]).toEqual(['2', '2 to 3'])
  })
})

it('a call creates something if its service makes a new value each time', () => {
  const answers = [{ 'header:location': 'cT' }, { 'body:to': 'aS' }, { 'body:traceId': 'rT' }, OK] as Fingerprint[]
  const creates = answers.map((answer) => createsSomething(NAME, scene({ 'body:to': 'aS' }, answer).fields))
  expect(creates).toEqual([true, false, false, false])
})

it.each<[Fingerprint, Fingerprint | null, object, string?]>([
  [{ 'body:order': 'oS', 'query:key': 'kS' }, { 'body:id': 'cS' }, { key: 'same', field: 'key', answers: 'same' }],
  [{ 'body:order': 'oS', 'query:key': 'kT' }, { 'body:id': 'cT' }, { key: 'other', field: 'key', answers: 'other' }],
  [{ 'path:2': 'oS' }, null, { key: 'same', field: '{id}', answers: 'unknown' }],
  [{ 'body:amount': '5' }, OK, { key: 'none', answers: 'same' }],
  [{}, OK, { key: 'other', answers: 'same' }, 'kT'],
])('the tries of %j with the answer %j compare as %j', (request, answer, expected, keyHash) => {
  const { tries, fields } = scene(request, answer, keyHash)
  expect(compareTries(...tries, fields)).toEqual(expected)
})
