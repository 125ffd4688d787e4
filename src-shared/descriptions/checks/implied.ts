/** Derives the checks that nobody has to write: an id that one request keeps, and another one reads, stays readable. */
import { wordsOf } from '../texts/words'
import { keptValuesOf, type KeptFrom, type NamedRequest } from '../named/request'
import { namesIn } from '../texts/names'
import { isSecretName } from '../texts/secret-names'
import type { DeclaredCheck } from './check'
import { isOfSetup, valuesLeftBy } from './values'

/** Such things are meant to expire, or to be used only once. Authors, blocks and releases are not. */
const SHORT_LIVED =
  /token|session|login|logout|csrf|nonce|captcha|cursor|authentic|authori[sz]|\b(?:sign ?in|o?auth\d?|t?otp|(?:un)?locks?|leases?|sid)\b/
const isShortLived = (name: string): boolean => SHORT_LIVED.test(wordsOf(name).join(' '))
/** A replica or a cache may lag behind after a fault, and nobody has said for how long. */
const WITHIN_MS = 10_000
const OF_IDS: readonly KeptFrom['kind'][] = ['field', 'header', 'location', 'link', 'sent']

/** Returns at most one check for each request, named as in `order-stays`. One that is written takes its place. */
export function impliedChecks(requests: readonly NamedRequest[], written: readonly DeclaredCheck[]): DeclaredCheck[] {
  const sent = requests.filter(({ weight, isSetup, http }) => weight > 0 && !isSetup && http !== null)
  return sent.flatMap((writer): DeclaredCheck[] => {
    const name = `${writer.name}-stays`
    const reader = writer.isRead ? undefined : sent.find((one) => readsIdOf(one, writer, requests))
    const isWritten = written.some(
      (one) =>
        one.name === name ||
        (one.kind === 'effect' &&
          one.each === writer.name &&
          one.asks.kind === 'request' &&
          one.asks.request.name === reader?.name),
    )
    if (!reader || isWritten) return []
    const asks = { kind: 'request', request: reader } as const
    return [{ name, kind: 'effect', each: writer.name, asks, withinMs: WITHIN_MS, isImplied: true }]
  })
}

function readsIdOf(reader: NamedRequest, writer: NamedRequest, all: readonly NamedRequest[]): boolean {
  if (!reader.isRead || reader.forget.length > 0 || reader.ok.some(([from, to]) => from <= 404 && to >= 404))
    return false
  if ([reader, writer].some(({ name, http }) => isShortLived(`${name} ${http!.path.split('?')[0]!}`))) return false
  const left = valuesLeftBy(writer, all)
  if (!keptValuesOf(reader, all).every((name) => left.has(name) || isOfSetup(name, all))) return false
  return namesIn(reader.http!.path).some(
    (name) =>
      Object.hasOwn(writer.keep, name) &&
      OF_IDS.includes(writer.keep[name]!.kind) &&
      !isShortLived(name) &&
      !isSecretName(name),
  )
}
