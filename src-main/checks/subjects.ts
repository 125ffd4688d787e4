/** Holds the requests that declared checks are about, with their values. It stays in memory, and is bounded. */
import type { SettledRequest } from '@shared/run/records/operation'
import { addressOf, type DeclaredCheck, placeholdersIn } from '@shared/descriptions/checks/check'
import { isOfSetup } from '@shared/descriptions/checks/values'
import { keptValuesOf, type NamedRequest, type NamedWorkload } from '@shared/descriptions/named/request'
import { valuesFrom } from '../load/named/remembered'
import { type TemplateValues, valueText } from '../load/named/template'

/** Later requests are left out, and the judge counts them as not read. */
const REQUESTS_MAX = 100_000
const CHARS_MAX = 64 * 2 ** 20

export type RequestCheck = Extract<DeclaredCheck, { kind: 'effect' | 'one-row' }>

interface Sent extends Pick<SettledRequest, 'op' | 'outcome'> {
  startNs: number
  settledNs: number
  values: TemplateValues
}

export interface CheckSubject extends Sent {
  /** another request may have deleted its effect */
  isDeleted: boolean
  /** another request may have changed its effect */
  isReplaced: boolean
  /** when a later request got the same id from the service */
  reissuedNs?: number | undefined
}

export class Subjects {
  private sent: Sent[] = []
  /** the newest of the forgotten requests, within the same bounds */
  private older: Sent[] = []
  private olderChars = 0
  /** what the forgotten requests were looked up by, for the checks that count rows */
  private readonly forgotten = new Set<string>()
  private chars = 0
  /** some requests were left out, so it is unknown what they have deleted */
  private isFull = false

  constructor(readonly workload: NamedWorkload) {}

  add({ op, outcome, start_ns: startNs, settled_ns: settledNs, remembered }: SettledRequest): void {
    if (remembered === undefined) return
    this.isFull ||= this.sent.length >= REQUESTS_MAX || this.chars >= CHARS_MAX
    if (this.isFull) return
    const values = valuesFrom(remembered)
    this.chars += charsOf(values)
    this.sent.push({ op, outcome, startNs, settledNs, values })
  }

  /** Sets the requests aside that have settled before this time. Only `withForgotten` still has them. */
  forget(beforeNs: number): void {
    const counting = (this.workload.checks ?? []).filter((check) => check.kind === 'one-row')
    for (const sent of this.sent.filter(({ settledNs }) => settledNs < beforeNs)) {
      this.chars -= charsOf(sent.values)
      this.olderChars += charsOf(sent.values)
      this.older.push(sent)
      for (const check of counting)
        if (check.each === sent.op) this.forgotten.add(keyOf(check, addressOf(check.asks), sent))
    }
    this.sent = this.sent.filter(({ settledNs }) => settledNs >= beforeNs)
    let dropped = 0
    while (this.older.length - dropped > REQUESTS_MAX || this.olderChars > CHARS_MAX)
      this.olderChars -= charsOf(this.older[dropped++]!.values)
    this.older.splice(0, dropped)
  }

  /** Returns a copy that also has the forgotten requests, so that it knows what later ones have deleted of theirs. */
  withForgotten(): Subjects {
    const all = new Subjects(this.workload)
    all.sent = [...this.older, ...this.sent]
    all.isFull = this.isFull
    return all
  }

  /** Whether a request that was left out may have deleted or replaced something. */
  isDoubtful(check: RequestCheck): boolean {
    return this.isFull && (this.deleters(check).size > 0 || this.requestOf(check).http?.method === 'PUT')
  }

  /**
   * Returns the requests to ask about, newest first. Only an acknowledged one has to have its effect, but any one may
   * have it twice.
   */
  of(check: RequestCheck): CheckSubject[] {
    const { requests } = this.workload
    const request = this.requestOf(check)
    const address = addressOf(check.asks)
    const needed = placeholdersIn(check.asks).filter((name) => Object.hasOwn(request.keep, name))
    const own = this.sent.filter(({ op, values }) => op === check.each && needed.every((name) => values.has(name)))
    const alike = Map.groupBy(own, (sent) => keyOf(check, address, sent))
    const deleted = this.deleted(check)
    const isIssued = address.some((name) => Object.hasOwn(request.keep, name) && request.keep[name]!.kind !== 'sent')
    const isLogin = (name: string): boolean => isOfSetup(name, requests) && !address.includes(name)
    const subjects = [...alike].flatMap(([key, group]) => {
      const acting = group.filter(({ outcome }) => outcome !== 'fail')
      // A PUT replaces what was there, unless it had certainly ended before the other one began.
      const ends = acting.map((one) => ({ one, ns: one.outcome === 'ok' ? one.settledNs : Infinity }))
      const latest = ends.toSorted((a, b) => (a.ns === b.ns ? 0 : a.ns < b.ns ? 1 : -1)).slice(0, 2)
      return group.flatMap((sent, index): CheckSubject[] => {
        if (check.kind === 'effect' && sent.outcome !== 'ok') return []
        const isDeleted = [...sent.values].some(
          ([name, value]) => !isLogin(name) && deleted.has(`${name}=${valueText(value)}`),
        )
        const isReplaced =
          check.kind === 'one-row'
            ? group.length > 1 || this.forgotten.has(key)
            : request.http?.method === 'PUT' && latest.some(({ one, ns }) => one !== sent && ns >= sent.startNs)
        return [{ ...sent, isDeleted, isReplaced, reissuedNs: isIssued ? group[index + 1]?.settledNs : undefined }]
      })
    })
    return subjects.sort((a, b) => b.settledNs - a.settledNs)
  }

  private requestOf({ each }: RequestCheck): NamedRequest {
    return this.workload.requests.find(({ name }) => name === each)!
  }

  /**
   * Returns the values, as `id=17`, whose things other requests may have deleted. Their outcome doesn't count: one that
   * failed in the end may have worked in an earlier attempt.
   */
  private deleted(check: RequestCheck): Set<string> {
    const deleters = this.deleters(check)
    return new Set(
      this.sent.flatMap(({ op, values }) =>
        (deleters.get(op) ?? []).flatMap((name) => (values.has(name) ? `${name}=${valueText(values.get(name)!)}` : [])),
      ),
    )
  }

  /**
   * Returns the values that each other request uses up. For a check that nobody has written, every request that changes
   * a thing may delete it, as `POST /orders/17/cancel` may, and also what belongs to that thing.
   */
  private deleters(check: RequestCheck): Map<string, string[]> {
    const { requests } = this.workload
    const isImplied = check.kind === 'effect' && check.isImplied
    const usedUpBy = (one: NamedRequest): string[] => [
      ...one.forget,
      ...(isImplied && !one.isRead ? keptValuesOf(one, requests).filter((name) => !isOfSetup(name, requests)) : []),
    ]
    const others = requests.filter(({ name }) => name !== check.each)
    return new Map(others.map((one) => [one.name, usedUpBy(one)] as const).filter(([, names]) => names.length > 0))
  }
}

const charsOf = (values: TemplateValues): number =>
  [...values.values()].reduce<number>((sum, value) => sum + valueText(value).length, 0)

const keyOf = (check: RequestCheck, address: readonly string[], { values }: Sent): string =>
  JSON.stringify([check.name, ...address.map((name) => values.get(name) ?? null)])
