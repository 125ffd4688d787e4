/** Names queues, exchanges and routing keys without the values in them: `order.17.paid` is `order.*.paid`. */
import { keyPattern } from '@shared/call-by-call/data/key-pattern'

/** What follows these is random: in the names that a broker or a framework makes up, and in direct replies. */
const GENERATED = /(\.gen-|\.anonymous\.|^amq\.rabbitmq\.reply-to\.).*/s
/** an address, such as `ann@example.com`, or a UUID with whatever is joined to it */
const VALUE = /[^.]*@[^.]*(?:\.[a-z]+)?|[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}/gi
/** `ORDERS` or `ORDER_CREATED`, but no hex number */
const CAPITALS = /^(?![A-F]{6,}$)[A-Z]{2,15}(?:[_-][A-Z]{2,15}){0,4}$/
const SEGMENTS_MAX = 8

export function patternOf(name: string): string {
  const segments = name.replace(GENERATED, '$10').replace(VALUE, '0').split('.', SEGMENTS_MAX)
  const patterns = segments.map((segment) => (CAPITALS.test(segment) ? segment : keyPattern(segment)))
  return patterns.join('.').replace(/\*(?:\.\*)+/g, '*')
}

/** Returns `PUBLISH shop order.*` for an exchange and a key. An empty name, as of the default exchange, is left out. */
export const nameOf = (verb: string, ...names: string[]): string =>
  [verb, ...names.filter(Boolean).map(patternOf)].join(' ')
