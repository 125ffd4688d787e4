/** Ids that are words, which only the values of a request tell from the rest of a path or a key. */
import { expect, it } from 'vitest'
import { CallNames } from '../../../src-main/call-by-call/attempts/call-names'

/** Returns the names after a worker has polled, and a request with these values has been sent. */
function namesAfter(...values: string[]): CallNames {
  const names = new CallNames((text) => text)
  names.of('BRPOP queue:mail')
  names.learn(values)
  return names
}

it.each([
  ['PUT /users/alice/cart', 'PUT /users/{id}/cart'],
  ['GET /users/bob', 'GET /users/bob'],
  ['POST /text', 'POST /text'],
  ['HSET user:alice:cart', 'HSET user:*:cart'],
  ['GET users::Alice', 'GET users::*'],
  ['EVALSHA lock:{alice}:* #0a1b2c', 'EVALSHA lock:* #0a1b2c'],
  ['BRPOP queue:mail', 'BRPOP queue:mail'],
  ['SELECT ?::text', 'SELECT ?::text'],
])('after a request with Alice, mail and text, %s is named %s', (call, name) => {
  expect(namesAfter('Alice', 'mail', 'text').of(call)).toBe(name)
})

it('adds up the changes of keys that differ only in such words, and leaves tables alone', () => {
  const change = (table: string, gained: number) => ({ store: 'db', table, gained, lost: 0, changed: 0 })
  const changes = [change('alice', 1), { ...change('cart:alice', 1), expires: true as const }, change('cart:bob', 2)]
  expect(namesAfter('alice', 'bob').ofChanges(changes)).toEqual([change('alice', 1), change('cart:*', 3)])
})

it('forgets the oldest words, and keeps no value that looks like an id', () => {
  const many = Array.from({ length: 300 }, (_, at) => `w${String(at).replace(/\d/g, (digit) => 'ghijklmnop'[+digit]!)}`)
  const { words } = namesAfter(...many, '17', 'a b')
  expect([...words]).toEqual(many.slice(-256))
})
