/** Draws what single requests show on an invented system, and what a check-up concludes from it. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { stringify } from 'yaml'
import { calleeOf, callerOf } from '@shared/call-by-call/settings'
import { descriptionFor } from '@shared/descriptions/in-plan'
import type { ProtocolName } from '@shared/protocols/protocols'
import type { Report } from '@shared/run/report'
import type { CallTimeouts, LinkUse, NestedCall, Reaction, Timeouts, UserOutcome } from '@shared/timeouts/timeouts'
import type { FaultKind } from '../../../src-main/checkup/facts/fact'
import { earlyWeaknesses, resultOfFacts } from '../../../src-main/checkup/facts/result'
import { newFolder } from '../../folder'
import { examined } from './drawn'

/** How a call differs from a read with a timeout of 400 ms and one attempt, without which its request gets a 503. */
export interface DrawnCall extends Partial<Omit<CallTimeouts, 'after' | 'request'>> {
  link: string
  protocol?: ProtocolName
  /** null = it has none */
  timeoutMs?: number | null
  /** what the user gets after any fault */
  user?: Partial<UserOutcome>
  after?: Partial<Record<FaultKind, Partial<Omit<Reaction, 'user'>> & { user?: Partial<UserOutcome> }>>
  /** the calls that the called service makes for it */
  inner?: DrawnCall[]
}

/** By the name of a request. One that begins with `post` is a write. */
export type DrawnRequests = Record<string, DrawnCall[]>

export const GOOD = { got: 'usual', status: 200 } as const
export const FAILED = { got: 'error', status: 503 } as const
export const WRONG = { got: 'error', status: 200, is_wrong: true } as const
const LONGEST_MS = 8_000

export function drawTimeouts(requests: DrawnRequests, more: Partial<Timeouts> = {}): Timeouts {
  const drawn = Object.entries(requests).flatMap(([request, calls]) =>
    flattened(calls).map((one) => ({ ...one, figures: figuresOf(request, one) })),
  )
  const links = [...Map.groupBy(drawn, ({ link }) => link)].map(([link, own]) => ({
    link,
    protocol: own[0]!.protocol ?? 'http',
    attempts: { reset: 1, error: 1, throttled: 1, silence: 1 },
    calls: Array.from(Map.groupBy(own, ({ figures }) => figures.call).values(), ([first]) => first!.figures),
  }))
  const usual = drawn.map(({ figures }) => figures).filter((one) => !one.fallback_of)
  return {
    links,
    requests: Object.entries(requests).map(([name, calls]) => ({
      ...{ name, to: callerOf(calls[0]!.link), usual_ms: 5 },
      calls: flattened(calls).map(rowOf),
    })),
    uses: Array.from(Map.groupBy(usual, ({ request, link }) => `${request} ${link}`).values(), useOf),
    ...{ flags: [], not_measured: [], inconclusive: null },
    ...{ longest_ms: LONGEST_MS, longest_wait_ms: LONGEST_MS, took_ms: 20_000, ...more },
  }
}

const flattened = (calls: DrawnCall[], depth = 0): (DrawnCall & { depth: number })[] =>
  calls.flatMap((one) => [{ ...one, depth }, ...flattened(one.inner ?? [], depth + 1)])

const rowOf = ({
  link,
  call = 'GET /item',
  depth,
  is_late,
  fallback_of,
}: DrawnCall & { depth: number }): NestedCall => ({
  ...{ link, call, depth, is_awaited: !is_late, at_ms: 1, usual_ms: 1 },
  ...(fallback_of && { is_fallback: true }),
})

function figuresOf(request: string, drawn: DrawnCall): CallTimeouts {
  const { timeoutMs = 400, user = FAILED, after = {}, waits, protocol: _protocol, inner: _inner, ...more } = drawn
  const reactionTo = (kind: FaultKind): Reaction => {
    const { attempts = 1, pauses_ms = [], user: own, ...rest } = after[kind] ?? {}
    const waitedMs = pauses_ms.reduce((sum, ms) => sum + ms, kind === 'silence' ? (timeoutMs ?? 0) * attempts! : 5)
    const hangs = kind === 'silence' && timeoutMs === null && !own && !drawn.is_late
    const outcome = hangs ? { got: 'none', after_ms: LONGEST_MS } : { ...FAILED, after_ms: waitedMs, ...(own ?? user) }
    return {
      attempts,
      pauses_ms,
      total: attempts,
      repeated_on: [],
      fallbacks: [],
      user: outcome as UserOutcome,
      ...rest,
    }
  }
  const reactions = (kinds: FaultKind[]) => Object.fromEntries(kinds.map((kind) => [kind, reactionTo(kind)]))
  const seen = timeoutMs === null ? 'still-waiting' : 'closed'
  return {
    ...{ call: 'GET /item', request, kind: 'read', usual_ms: 1, goes_on: {}, ...more },
    waits: { answer: { ms: timeoutMs, watched_ms: timeoutMs ?? LONGEST_MS, seen }, ...waits },
    after: reactions(['reset', 'error', 'throttled', 'silence']),
    after_bad_answer: reactions((['cut', 'garbled'] as const).filter((kind) => after[kind])),
  }
}

/** While a link fails, a request fares as with the worst of its calls. */
function useOf(calls: CallTimeouts[]): LinkUse {
  const { request, link, is_cached, is_late } = calls[0]!
  const after = (['reset', 'error', 'silence'] as const).map((kind) => {
    const users = calls.map((one) => one.after[kind]!.user!)
    return [kind, users.find(({ got }) => got !== 'usual') ?? users[0]]
  })
  return {
    request: request!,
    link,
    after: Object.fromEntries(after),
    ...(is_cached && { is_cached }),
    ...(is_late && { is_late }),
  }
}

export interface DrawnSystem {
  /** further keys of the description */
  described?: object
  /** links that no request uses */
  idle?: string[]
  workers?: string[]
  more?: Partial<Timeouts>
}

/** Returns the path of a description with the services and the requests of these calls. */
export function describeSystem(
  requests: DrawnRequests,
  { described, idle = [], workers = [] }: DrawnSystem = {},
): string {
  const { links: measured, requests: sent } = drawTimeouts(requests)
  const links = [...measured.map(({ link }) => link), ...idle]
  const serviceOf = (name: string) => ({
    run: `node ${name}.mjs`,
    env: Object.fromEntries(
      links.flatMap((link) =>
        callerOf(link) === name ? [[calleeOf(link).toUpperCase(), `\${${calleeOf(link)}}`]] : [],
      ),
    ),
    speaks: measured.find(({ link }) => calleeOf(link) === name)?.protocol ?? 'http',
    ...(workers.includes(name) && { port: 'none', speaks: undefined }),
  })
  const names = new Set(links.flatMap((link) => [callerOf(link), calleeOf(link)]))
  const file = join(newFolder(), 'system.yaml')
  const description = {
    ...{ system: 1, name: 'Drawn', services: Object.fromEntries([...names].map((name) => [name, serviceOf(name)])) },
    requests: Object.fromEntries(
      sent.map(({ name, to }) => [name, { to, http: `${name.startsWith('post') ? 'POST' : 'GET'} /${name}/\${uuid}` }]),
    ),
    ...described,
  }
  writeFileSync(file, stringify(description))
  return file
}

/** Returns what follows from these calls. `ids` are those of the weaknesses that are not expected. */
export async function concludeFrom(requests: DrawnRequests, system: DrawnSystem = {}) {
  const { text, plan, systems } = await examined(describeSystem(requests, system))
  const timeouts = drawTimeouts(requests, system.more)
  const basis = { text, plan, description: descriptionFor(plan, systems), faultMs: 3_000, control: null, timeouts }
  const result = resultOfFacts({ run: 'run-1', timeouts } as Report, basis)
  const { weaknesses, matrix } = result
  const entries = weaknesses.filter(({ is_expected }) => !is_expected)
  return {
    ...result,
    systems,
    early: earlyWeaknesses(timeouts, basis),
    first: { ...entries[0]!, title: String(entries[0]?.title), sentence: String(entries[0]?.sentence) },
    ids: entries.map(({ id }) => id),
    expected: weaknesses.flatMap(({ id, is_expected }) => (is_expected ? id : [])),
    cell: (request: string, service: string) =>
      matrix!.requests.find(({ name }) => name === request)!.cells[matrix!.services.indexOf(service)],
  }
}
