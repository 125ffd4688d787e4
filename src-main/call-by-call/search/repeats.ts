/**
 * Says how often a service has acted on calls that it has got more than once, if its store can't be read. It compares
 * the fingerprints of the requests, wherever their key stands, and those of the answers.
 */
import type { CallName } from '@shared/call-by-call/settings'
import type { SeenCall } from '@shared/run/records/attempt'
import { serviceAnswerOf } from '@shared/run/records/call-outcomes'
import type { Fingerprint } from '@shared/run/records/calls'
import { isDelivery, nameKey, wasAccepted } from './calls'

/** What the sendings without a fault show about the calls of each name, by `nameKey`. */
export type CallFields = ReadonlyMap<string, LearnedFields>

interface LearnedFields {
  /** the fields that have another value in each sending, such as a key or the id of an order */
  identifying: { request: string[]; answer: string[] }
  /** the identifying fields of the answer that don't echo the request */
  made: string[]
  /** the fields of the request in which all calls of one sending differ, such as the item */
  perItem: string[]
  /** the calls that each sending makes at least */
  usualCount: number
}

export interface ComparedTries {
  /** `none` = nothing in the request identifies it */
  key: 'none' | 'same' | 'other'
  /** the field that shows it, such as `key`, `order.id`, or `{id}` in the path; absent for a header such as `Idempotency-Key` */
  field?: string
  answers: 'same' | 'other' | 'unknown'
}

/** Whether the service has acted on both of two calls. */
type Acted = 'once' | 'twice' | 'unknown'

const NOTHING_LEARNED: LearnedFields = {
  identifying: { request: [], answer: [] },
  made: [],
  perItem: [],
  usualCount: 0,
}

/** A field with such a name is an idempotency key. */
const DECLARED_KEY = /idempoten|dedup/i
/** A field with such a name is likely to be one. That never clears a call. */
const LIKELY_KEY = /idempoten|dedup|(?:[:._-]key|(?:client|request|unique|operation)[_-]?(?:key|token))$/i
/** A field with such a name may be new in each answer although the service has done nothing. */
const OF_ONE_TRY = /^rest$|(?:req(?:uest)?|trace|span|correlation)[_-]?id$/i
/** Two tries may take equally long by chance, so a duration shows nothing. */
const DURATION = /(?:took|elapsed|duration|latency|time)(?:_?(?:[mnu]?s|millis|seconds))?$/i
/** The hash of many values together, of which any may be the id of the try. */
const UNREAD = /^(?:body|rest)$/

/** @param sendings the calls of each sending of one request without a fault. Fewer than two show nothing */
export function learnFields(sendings: readonly (readonly SeenCall[])[]): CallFields {
  const byName = sendings.map((calls) =>
    Map.groupBy(
      calls.filter((call) => call.fingerprints && wasAccepted(call)),
      nameKey,
    ),
  )
  const names = new Set(byName.flatMap((calls) => [...calls.keys()]))
  return new Map([...names].map((name) => [name, learnFrom(byName.map((calls) => calls.get(name) ?? []))]))
}

/**
 * Returns how often the service has acted. Only `atLeast` is certain: a mail and a preview look alike from outside.
 *
 * @param accepted the accepted calls of one name, of one sending or of a sending and the user's repeat
 */
export function timesActed(accepted: readonly SeenCall[], fields: CallFields): { atLeast: number; atMost: number } {
  if (accepted.length === 0) return { atLeast: 0, atMost: 0 }
  // A consumer may recognize a message that it has had before.
  if (isDelivery(accepted[0]!))
    return { atLeast: new Set(accepted.map(({ message }) => message!.hash)).size, atMost: accepted.length }
  if (accepted.every(({ fingerprints }) => !fingerprints)) {
    const count = new Set(accepted.map(({ keyHash }, index) => keyHash ?? index)).size
    return { atLeast: count, atMost: count }
  }
  const learned = learnedOf(accepted[0]!, fields)
  const certain: SeenCall[] = []
  const possible: SeenCall[] = []
  for (const call of accepted) {
    if (possible.some((earlier) => acted(earlier, call, learned) === 'once')) continue
    possible.push(call)
    if (certain.every((earlier) => acted(earlier, call, learned) === 'twice')) certain.push(call)
  }
  return { atLeast: Math.max(certain.length, Math.min(learned.usualCount, possible.length)), atMost: possible.length }
}

/** Whether the answers to a call have a field that the service has made anew each time, such as the id of a charge. */
export const createsSomething = (call: CallName, fields: CallFields): boolean =>
  learnedOf(call, fields).made.some(showsAction)

/** Whether the answer to a call has no content. */
export const returnsNothing = ({ fingerprints }: SeenCall): boolean =>
  fingerprints?.answer !== undefined && Object.keys(fingerprints.answer).length === 0

/** Says how a retry differs from the call that it repeats. */
export function compareTries(call: SeenCall, retry: SeenCall, fields: CallFields): ComparedTries {
  const learned = learnedOf(call, fields)
  return { ...compareKeys(call, retry, learned), answers: compareAnswers(call, retry, learned) }
}

const learnedOf = (call: CallName, fields: CallFields): LearnedFields => fields.get(nameKey(call)) ?? NOTHING_LEARNED

function learnFrom(all: readonly (readonly SeenCall[])[]): LearnedFields {
  const sendings = all.filter((calls) => calls.length > 0)
  const identifying = (side: 'request' | 'answer'): string[] => {
    const prints = sendings.map((calls) =>
      calls.map(({ fingerprints }) => fingerprints![side]).filter((one) => one !== undefined),
    )
    const seen = prints.filter((some) => some.length > 0)
    const valuesIn = (some: readonly Fingerprint[], field: string): string =>
      String(some.map((one) => one[field] ?? '').sort())
    const isNewEachTime = (field: string): boolean => areDistinct(seen.map((some) => valuesIn(some, field)))
    return seen.length < 2 ? [] : Object.keys(seen[0]![0]!).filter(isNewEachTime)
  }
  const answer = identifying('answer').filter((field) => !DURATION.test(field))
  const several = sendings.filter((calls) => calls.length > 1)
  const isPerItem = (field: string): boolean =>
    several.every((calls) => areDistinct(calls.map(({ fingerprints }) => fingerprints!.request[field])))
  return {
    identifying: { request: identifying('request'), answer },
    made: answer.filter((field) => sendings.flat().some((call) => isOwnValue(call, field))),
    perItem: Object.keys(several[0]?.[0]!.fingerprints!.request ?? {}).filter(isPerItem),
    usualCount: Math.min(...all.map(({ length }) => length)),
  }
}

const areDistinct = (values: readonly unknown[]): boolean => new Set(values).size === values.length

/** Whether a field of the answer has a value that the request did not have. */
function isOwnValue({ fingerprints }: SeenCall, field: string): boolean {
  const value = fingerprints?.answer?.[field]
  return value !== undefined && !Object.values(fingerprints!.request).includes(value)
}

const showsAction = (field: string): boolean => !OF_ONE_TRY.test(field) && !DURATION.test(field)

function acted(call: SeenCall, retry: SeenCall, learned: LearnedFields): Acted {
  const { perItem, identifying } = learned
  if (perItem.length > 0 && compare(call, retry, 'request', perItem).other.length === perItem.length) return 'twice'

  const made = compareMade(call, retry, learned)
  const hasMadeMore = made.other.some(showsAction)
  if (hasMadeMore && made.same.length === 0) return 'twice'
  if (made.same.length > 0 && made.other.length === 0) return 'once'

  const sent = compare(call, retry, 'request', identifying.request)
  const { key, field } = compareKeys(call, retry, learned)
  if (key === 'same' && (field === undefined || DECLARED_KEY.test(field))) return 'once'
  if (serviceAnswerOf(call)?.status === 201 && serviceAnswerOf(retry)?.status === 200 && !hasMadeMore) return 'once'
  if (key !== 'other' || (made.same.length > 0 && !hasMadeMore)) return 'unknown'
  // A new value beside one that stays may be the id of the try, beside the key.
  const isKeyNew = field === undefined || sent.other.some((one) => LIKELY_KEY.test(one))
  return isKeyNew || (sent.same.length === 0 && !UNREAD.test(field)) ? 'twice' : 'unknown'
}

function compareKeys(call: SeenCall, retry: SeenCall, learned: LearnedFields): Omit<ComparedTries, 'answers'> {
  if (retry.keyHash !== undefined) return { key: retry.keyHash === call.keyHash ? 'same' : 'other' }
  const sent = compare(call, retry, 'request', learned.identifying.request)
  for (const pattern of [DECLARED_KEY, LIKELY_KEY, /./])
    for (const key of ['other', 'same'] as const) {
      const field = sent[key].find((one) => pattern.test(one))
      if (field !== undefined) return { key, field: field.startsWith('path:') ? '{id}' : field.replace(/^\w+:/, '') }
    }
  return { key: 'none' }
}

function compareAnswers(call: SeenCall, retry: SeenCall, learned: LearnedFields): ComparedTries['answers'] {
  const [first, second] = [call.fingerprints?.answer, retry.fingerprints?.answer]
  if (!first || !second) return 'unknown'
  const made = compareMade(call, retry, learned)
  if (made.other.some(showsAction)) return 'other'
  if (made.same.length > 0) return 'same'
  const differs = (field: string): boolean => first[field] !== second[field] && showsAction(field)
  return Object.keys({ ...first, ...second }).some(differs) ? 'other' : 'same'
}

/** A charge and its order may have had the same number in each sending, so a seeming echo counts once it is none. */
function compareMade(call: SeenCall, retry: SeenCall, { made, identifying }: LearnedFields): Comparison {
  const isMade = (field: string): boolean => made.includes(field) || isOwnValue(call, field) || isOwnValue(retry, field)
  return compare(call, retry, 'answer', identifying.answer.filter(isMade))
}

type Comparison = Record<'same' | 'other', string[]>

/** Sorts the fields that both calls have by whether their values are equal. */
function compare(a: SeenCall, b: SeenCall, side: 'request' | 'answer', fields: readonly string[]): Comparison {
  const [first = {}, second = {}] = [a.fingerprints?.[side], b.fingerprints?.[side]]
  const shared = fields.filter((field) => field in first && field in second)
  return {
    same: shared.filter((field) => first[field] === second[field]),
    other: shared.filter((field) => first[field] !== second[field]),
  }
}
