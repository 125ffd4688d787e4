/** A model of a service, which turns the orders of the search into records without processes or time. */
import type { FaultOnCall } from '@shared/call-by-call/settings'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import type { Attempt, AttemptOrder, RequestAttempt, SeenCall, TriedFault, Try } from '@shared/run/records/attempt'
import { parseDescription } from '@shared/descriptions/parse'
import { nextAttempt } from '../../../src-main/call-by-call/search/search'
import { completeSeenCalls } from '../../../src-main/store/earlier-calls'

const { description } = parseDescription(`system: 1
name: Model
services:
  web: { run: web, env: { DB: "\${db}", PAY: "\${pay}", SPARE: "\${spare}" } }
  pay: { run: pay }
  spare: { run: spare }
  db: { run: db }
requests:
  order: { to: web, http: POST /orders }
  refund: { to: web, http: POST /refunds }
`)

export const parsedWith = (section: string, more = '') =>
  parsePlan(`faultline: 1\ntitle: T\ncluster: { system: ./model.yaml }\ncallByCall: ${section}\n${more}`, () => ({
    description: description!,
  }))

export function planWith(section = '{ requests: [order] }'): Plan {
  const { plan, problems } = parsedWith(section)
  if (!plan) throw new Error(JSON.stringify(problems))
  return plan
}

/** Handles one sending. If it throws, the user gets an error. @param sending counts from 1 */
export type Handler = (web: Sending, sending: number) => void

export interface Model {
  handle: Handler
  /** is called in the idle system, and during each sending */
  background?: (web: Sending) => void
}

/** The calls of the service `web` during one sending. Each takes 1 ms, and throws if a fault hits it. */
export class Sending {
  readonly calls: SeenCall[] = []
  readonly rows: string[] = []
  isKilled = false

  constructor(private readonly faults: TriedFault[] = []) {}

  read(table: string, more: Partial<SeenCall> = {}): void {
    this.call({ link: 'web->db', call: `SELECT * FROM ${table}`, protocol: 'postgresql', ...more })
  }

  insert(table: string): void {
    this.statement(`INSERT INTO ${table}`, [table])
  }

  transaction(...tables: string[]): void {
    this.call({ link: 'web->db', call: 'BEGIN', protocol: 'postgresql' })
    for (const table of tables) this.statement(`INSERT INTO ${table}`, [])
    this.statement('COMMIT', tables)
  }

  /** @param key its idempotency key */
  post(service: string, key?: string): void {
    this.call({ link: `web->${service}`, call: 'POST /charges', isChanging: true, ...(key && { keyHash: key }) })
  }

  get(service: string): void {
    this.call({ link: `web->${service}`, call: 'GET /prices' })
  }

  private statement(call: string, tables: string[]): void {
    this.call({ link: 'web->db', call, protocol: 'postgresql', isChanging: true }, tables)
  }

  private call(named: Pick<SeenCall, 'link' | 'call'> & Partial<SeenCall>, tables: string[] = []): void {
    if (this.isKilled) throw new Error('killed')
    const isSame = ({ link, call }: Pick<SeenCall, 'link' | 'call'>) => link === named.link && call === named.call
    const nth = this.calls.filter(isSame).length + 1
    const hitBy = this.faults.findIndex((one) => isSame(one) && one.nth === nth)
    const fault = this.faults[hitBy]
    const seen: SeenCall = { ...named, atMs: this.calls.length, tookMs: 1, nth, ending: fault ? 'cut' : 'answered' }
    this.calls.push(seen)
    if (fault?.fault === 'lost-call') seen.isWithheld = true
    else this.rows.push(...tables)
    const answer = named.protocol ? {} : { status: 200 }
    if (!fault) return void Object.assign(seen, answer)
    if (!seen.isWithheld) seen.lostAnswer = answer
    seen.hitBy = hitBy
    fault.isHit = true
    this.isKilled = fault.fault === 'kill-caller'
    if (this.isKilled) fault.killed = ['web']
    throw new Error(fault.fault)
  }
}

/** Does the second thing if the first one fails. */
export function orElse(first: () => void, second: () => void): void {
  try {
    first()
  } catch {
    second()
  }
}

export function sentTo({ handle, background }: Model, faults: TriedFault[] = [], sending = 1): Try {
  const web = new Sending(faults)
  let status = 201
  orElse(
    () => handle(web, sending),
    () => (status = 500),
  )
  const tookMs = web.calls.length + 1
  const idle = new Sending()
  background?.(idle)
  web.calls.push(...idle.calls.map((call) => ({ ...call, atMs: tookMs + 1 })))
  web.rows.push(...idle.rows)
  const isOk = status === 201 && !web.isKilled
  const answer = isOk ? ({ outcome: 'ok', status } as const) : ({ outcome: 'fail', status: 500 } as const)
  return { ...observed(web), answer: { ...answer, shape: 'empty', tookMs }, isQuiet: true }
}

const ATTEMPTS_MAX = 1_000

/** Follows the search until it ends. @param most the budget of attempts */
export function search(model: Model, plan = planWith(), most = ATTEMPTS_MAX): Attempt[] {
  const attempts: Attempt[] = []
  let sendings = 0
  const carryOut = (order: AttemptOrder) => {
    if (order.kind === 'idle') {
      const web = new Sending()
      model.background?.(web)
      return { ...order, seen: observed(web) }
    }
    const faults = order.faults.map((fault) => ({ ...fault, isHit: false }))
    const first = sentTo(model, faults, ++sendings)
    const isRepeated = order.repeat === 'always' || (order.repeat === 'after-error' && first.answer.outcome !== 'ok')
    return { ...order, faults, first, again: isRepeated ? sentTo(model, [], sendings) : null, crashed: [] }
  }
  for (let order; attempts.length < most && (order = nextAttempt(plan, attempts));)
    attempts.push({ ...carryOut(order), number: attempts.length + 1, atNs: attempts.length * 1e6, tookMs: 1 })
  if (attempts.length === ATTEMPTS_MAX) throw new Error('the search does not end')
  return attempts
}

export const withFaults = (attempts: readonly Attempt[]): RequestAttempt[] =>
  attempts.filter((one): one is RequestAttempt => one.kind === 'request' && one.faults.length > 0)

/** such as `lost-call pay POST /charges + lost-answer pay POST /charges 2` */
export const nameOf = ({ faults }: { faults: readonly FaultOnCall[] }): string =>
  faults.map(({ fault, link, call, nth }) => `${fault} ${link.slice(5)} ${call}${nth > 1 ? ` ${nth}` : ''}`).join(' + ')

function observed({ calls, rows }: Sending) {
  completeSeenCalls(calls)
  const changes = [...Map.groupBy(rows, String)].map(([table, { length: gained }]) => ({
    store: 'db',
    table,
    gained,
    lost: 0,
    changed: 0,
  }))
  return { calls, changes, unseen: [], stores: ['db'], watchedMs: 100 }
}
