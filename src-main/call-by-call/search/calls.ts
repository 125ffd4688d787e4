/** Says what a recorded call is: whether it arrived, and whether a transaction surrounds it. */
import { calleeOf, callerOf, type CallName } from '@shared/call-by-call/settings'
import type { SeenCall } from '@shared/run/records/attempt'
import { serviceAnswerOf } from '@shared/run/records/call-outcomes'
import { type ProtocolTraits, traitsOf } from '@shared/protocols/protocols'
import { meantStatus } from '@shared/protocols/rpc/errors'

const START_OF_WRITE = /^(?:UPDATE(?: ONLY)?|(?:INSERT|REPLACE)(?: IGNORE)? INTO|DELETE FROM) [^\s(]+/i
const BRIEF_MAX = 60

export const nameKey = ({ link, call }: CallName): string => `${link} ${call}`

/** Identifies one call of a request. */
export const callKey = (call: CallName & { nth?: number | undefined }): string => `${call.nth} ${nameKey(call)}`

/** Whether the called service is an application. Otherwise it is a store. */
export const callsApplication = ({ protocol }: SeenCall): boolean => traitsOf(protocol).callsApplication

/** Whether a call brings its caller a message, pushed or fetched. */
export const isDelivery = ({ kind, message }: SeenCall): boolean => kind === 'delivery' && message !== undefined

export const isPublish = ({ kind, message }: SeenCall): boolean => kind !== 'delivery' && message !== undefined

/** Returns the link in the direction in which a call hands work on. A message goes from the broker to its consumer. */
export const wayOf = (call: SeenCall): string =>
  isDelivery(call) ? `${calleeOf(call.link)}->${callerOf(call.link)}` : call.link

/** Whether a call may hand work to another service: a message, or a call of an application that isn't known to read. */
export const handsWorkOn = (call: SeenCall): boolean =>
  call.message !== undefined || (callsApplication(call) && (call.isChanging === true || call.kind === 'opaque'))

/** Returns what a store keeps its data in, as the calls to it show. */
export const dataInOf = (store: string, calls: readonly SeenCall[]): ProtocolTraits['dataIn'] =>
  traitsOf(calls.find(({ link }) => calleeOf(link) === store)?.protocol).dataIn

/** Whether the called service got it, and was not seen to refuse it. Its own answer counts, also if that was lost. */
export function wasAccepted(call: SeenCall): boolean {
  const { status = 0, error } = serviceAnswerOf(call) ?? {}
  return !call.isWithheld && status < 400 && error === undefined
}

export const isCommit = ({ transactionStep }: SeenCall): boolean => transactionStep === 'commit'

/** Returns the `COMMIT` that ends the transaction of a statement; null = it is in none, or in one that ends otherwise. */
export function commitOf(call: SeenCall, calls: readonly SeenCall[]): SeenCall | null {
  const next = laterInTransaction(call, calls).find(boundsTransaction)
  return !isCommit(call) && next !== undefined && isCommit(next) ? next : null
}

export const isInTransaction = (call: SeenCall, calls: readonly SeenCall[]): boolean => commitOf(call, calls) !== null

/**
 * Whether a statement is in no transaction, or its `COMMIT` was accepted before anything else ended the transaction or
 * the connection.
 */
export function wasCommitted(call: SeenCall, calls: readonly SeenCall[]): boolean {
  if (call.transaction === undefined) return true
  const end = [call, ...laterInTransaction(call, calls)].find(
    (one) => boundsTransaction(one) || (one.ending !== 'answered' && one.ending !== 'sent') || one.error !== undefined,
  )
  return end !== undefined && isCommit(end) && wasAccepted(end)
}

const boundsTransaction = ({ transactionStep }: SeenCall): boolean => transactionStep !== undefined

function laterInTransaction(call: SeenCall, calls: readonly SeenCall[]): SeenCall[] {
  const later = call.transaction === undefined ? [] : calls.slice(calls.indexOf(call) + 1)
  return later.filter(({ link, transaction }) => link === call.link && transaction === call.transaction)
}

/** Whether a programmer would look for a call: it does work, or commits some. A read, a `BEGIN` or a ping doesn't. */
export const isProminent = ({ kind, isChanging }: SeenCall): boolean =>
  isChanging === true || kind === 'delivery' || kind === 'opaque'

/** Shortens the name of a call for a sentence: `INSERT INTO orders`, `SELECT … FROM users`. */
export function briefName(call: string): string {
  const read = /^SELECT .*?\bFROM ([^\s(),]+)/is.exec(call)?.[1]
  const brief = read === undefined ? START_OF_WRITE.exec(call)?.[0] : `SELECT … FROM ${read}`
  return brief?.replace(/["`]/g, '') ?? (call.length > BRIEF_MAX ? `${call.slice(0, BRIEF_MAX)}…` : call)
}

/** Follows a failure towards the user, as long as each service passes it on to its own caller. */
export function outermostFailure(failed: SeenCall, calls: readonly SeenCall[]): SeenCall {
  const outer = calls
    .slice(0, calls.indexOf(failed))
    .findLast(
      (one) =>
        callsApplication(one) && calleeOf(one.link) === callerOf(failed.link) && one.atMs + one.tookMs >= failed.atMs,
    )
  const hasFailed = outer !== undefined && (outer.ending !== 'answered' || meantStatus(outer) >= 400)
  return hasFailed ? outermostFailure(outer, calls) : failed
}
