/**
 * The replicated state: keys and values, and the sessions that make writes exactly-once. It is pure: the same entries
 * produce the same state and the same answers on every node. Values were checked to be UTF-8 before they were proposed,
 * and are decoded only for an answer.
 */
import type { Entry } from '../../core/types'
import { decodeCommand, type KeyCommand } from './command'
import { KeyValues, type KeyValuesView } from './key-values'
import { withOwnMemory } from './own-memory'
import { Sessions, type SessionChanges } from './sessions'

export const VALUE_BYTES_MAX = 1024 * 1024
const KEYS_PER_STEP = 5_000

export type Applied =
  | { kind: 'done'; index: number; term: number; prior: Uint8Array | null; swapped: boolean | null }
  /** the append would exceed the maximum size of a value; it had no effect */
  | { kind: 'too-large' }
  | { kind: 'old-sequence' }
  | { kind: 'session-expired' }
  /** a no-op entry, or a command of an unknown version */
  | { kind: 'nothing' }

/** The state at one moment, or its changes since the previous capture. Values are shared, since they never change. */
export interface Capture {
  kind: 'full' | 'changes'
  /** index of the last applied entry */
  index: number
  term: number
  /** a null value means that the key was deleted */
  keys: Iterable<[key: string, value: Uint8Array | null]>
  keyCount: number
  sessions: SessionChanges<Applied>
}

export class StateMachine {
  private readonly values = new KeyValues()
  private readonly sessions: Sessions<Applied>
  /** index and term of the last applied entry */
  applied = 0
  appliedTerm = 0
  /** keys written or deleted since the last capture */
  private changed = new Set<string>()
  private logBytes = 0

  constructor(sessionsMax?: number) {
    this.sessions = new Sessions(sessionsMax, (answer) =>
      answer.kind === 'done' ? (answer.prior?.byteLength ?? 0) : 0,
    )
  }

  /** number of keys; since the last capture: number of changed keys, and bytes of the applied entries */
  get size(): { keys: number; changed: number; logBytes: number } {
    return { keys: this.values.size, changed: this.changed.size, logBytes: this.logBytes }
  }

  /**
   * Captures the state for a snapshot in constant time. Its keys can be read later. The next `changes` capture starts
   * from here.
   */
  capture(kind: Capture['kind']): Capture {
    const view = this.values.view()
    const { changed } = this
    this.changed = new Set()
    this.logBytes = 0
    const keys = { [Symbol.iterator]: () => this.readOut(kind === 'full' ? view : changesIn(view, changed)) }
    const keyCount = kind === 'full' ? view.size : changed.size
    return {
      kind,
      index: this.applied,
      term: this.appliedTerm,
      keys,
      keyCount,
      sessions: this.sessions.capture(kind === 'full'),
    }
  }

  /**
   * Reads captured values for a snapshot, after which the log drops its entries. Values that are views into these
   * entries are replaced by copies here, not when they are applied, because most of them are overwritten before.
   */
  private *readOut(captured: Iterable<[string, Uint8Array | null]>): Generator<[string, Uint8Array | null]> {
    for (const pair of captured) {
      const [key, value] = pair
      if (value !== null) this.values.substitute(key, value, withOwnMemory(value))
      yield pair
    }
  }

  /** @returns a state machine with the state at the end of the chain, see `load` */
  static from(chain: readonly Capture[], sessionsMax?: number): StateMachine {
    const machine = new StateMachine(sessionsMax)
    const steps = machine.load(chain)
    while (!steps.next().done);
    return machine
  }

  /**
   * Loads a chain of captures into a new state machine. It yields every few thousand keys, so that the caller can let
   * the event loop run.
   *
   * @param chain a full capture, then captures of changes, each made after the one before
   * @throws if the chain is invalid
   */
  *load(chain: readonly Capture[]): Generator<void, void> {
    for (const [i, capture] of chain.entries()) {
      if ((capture.kind === 'full') !== (i === 0))
        throw new Error(`state machine: part ${i + 1} of a chain is ${capture.kind}`)
      if (capture.index < this.applied)
        throw new Error(`state machine: part ${i + 1} of a chain is older than the previous part`)
      let taken = 0
      for (const [key, value] of capture.keys) {
        if (value === null) this.values.delete(key)
        else this.values.set(key, value)
        if (++taken % KEYS_PER_STEP === 0) yield
      }
      this.sessions.load(capture.sessions)
      this.applied = capture.index
      this.appliedTerm = capture.term
    }
  }

  get(key: string): Uint8Array | null {
    return this.values.get(key) ?? null
  }

  /** @throws if an entry is skipped or repeated: the log delivers each entry exactly once, in order */
  apply(entry: Entry): Applied {
    if (entry.index !== this.applied + 1) throw new Error(`state machine: entry ${entry.index} after ${this.applied}`)
    this.applied = entry.index
    this.appliedTerm = entry.term
    this.logBytes += entry.data.byteLength
    if (entry.type !== 'command') return { kind: 'nothing' }
    const command = decodeCommand(entry.data)
    if (command === null) return { kind: 'nothing' }
    const { session } = command
    if (session === null) return this.execute(command, entry)
    const check = this.sessions.check(session)
    if (check.verdict === 'repeat') return check.answer
    if (check.verdict !== 'execute') return { kind: check.verdict }
    const answer = this.execute(command, entry)
    if (answer.kind === 'done' && answer.prior !== null) answer.prior = withOwnMemory(answer.prior) // it may outlive the log's entry
    this.sessions.remember(session, answer)
    return answer
  }

  private execute(command: KeyCommand, { index, term }: Entry): Applied {
    const { key, value } = command
    const prior = this.values.get(key) ?? null
    const done: Applied = { kind: 'done', index, term, prior, swapped: null }
    switch (command.op) {
      case 'put':
        this.set(key, value)
        return done
      case 'delete':
        if (this.values.delete(key)) this.changed.add(key)
        return done
      case 'append':
        if ((prior?.length ?? 0) + value.length > VALUE_BYTES_MAX) return { kind: 'too-large' }
        this.set(key, prior === null ? value : Buffer.concat([prior, value]))
        return done
      case 'cas': {
        const swapped = areEqual(prior, command.expect)
        if (swapped) this.set(key, value)
        return { ...done, swapped }
      }
    }
  }

  private set(key: string, value: Uint8Array): void {
    this.values.set(key, value)
    this.changed.add(key)
  }
}

function* changesIn(view: KeyValuesView, changed: ReadonlySet<string>): Generator<[string, Uint8Array | null]> {
  for (const key of changed) yield [key, view.get(key) ?? null]
}

function areEqual(a: Uint8Array | null, b: Uint8Array | null): boolean {
  return a === null || b === null ? a === b : Buffer.compare(a, b) === 0
}
