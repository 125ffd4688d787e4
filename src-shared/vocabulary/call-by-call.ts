/** What call by call can find. */

export const FINDING_KINDS = ['done-twice', 'lost', 'half-done', 'wrong-answer'] as const
export type FindingKind = (typeof FINDING_KINDS)[number]

/**
 * Why only the user can say whether a difference is a bug:
 * - `counter`: a number goes up by 1. `varies`: a value changes in another way each time. `time`: a first time is set.
 * - `history`: a row is added beside the values that an idempotent request overwrites.
 * - `calls`: a service whose data can't be read has got a call, and its answer doesn't show that it has acted.
 * - `opaque`: the same, and the protocol doesn't even say whether the call asks for a change.
 * - `expiring`: the keys have a time to live. `read`: the request is declared as one that only reads.
 * - `content`: only a reading request shows another text, or a larger step.
 * - `fallback`: an answer leaves out a part. `undone`: a further call may have made up for the failure.
 */
export type Doubt =
  | 'counter'
  | 'varies'
  | 'time'
  | 'history'
  | 'calls'
  | 'opaque'
  | 'expiring'
  | 'read'
  | 'content'
  | 'fallback'
  | 'undone'

/** An effect has happened `twice`, is left `alone` after an error, or is `missing`. What should be removed is `kept`. */
export type Fate = 'twice' | 'alone' | 'missing' | 'kept'

/**
 * Why a message can be lost, as the wire shows without any fault.
 * - `no-confirms`: its publisher doesn't ask the broker to confirm it.
 * - `auto-ack`: the broker forgets it as soon as it has sent it to the consumer.
 * - `transient-message`, `transient-queue`: it doesn't outlast a restart of the broker, or its queue doesn't.
 */
export type MessageRisk = 'no-confirms' | 'auto-ack' | 'transient-message' | 'transient-queue'

/**
 * Why a message was lost. The other reasons show only under a fault.
 * - `unheeded-confirm`: the publisher got no confirm, or a negative one, and went on.
 * - `early-ack`: the consumer acknowledged it without its work. `rejected`: it refused it, and didn't get it again.
 */
export type MessageLoss = MessageRisk | 'unheeded-confirm' | 'early-ack' | 'rejected'
