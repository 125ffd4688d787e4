/** Builds the records of a run that goes call by call from short descriptions, and judges them. */
import { translated } from '@shared/languages/translated'
import type { CallFaultKind } from '@shared/call-by-call/settings'
import type { WorkloadRequest } from '@shared/workload/workload'
import type { Plan } from '@shared/plan/plan'
import type { TableChange } from '@shared/call-by-call/data/changes'
import type { EffectFinding } from '@shared/call-by-call/effects'
import type { Attempt, RequestAttempt, SeenCall, Try } from '@shared/run/records/attempt'
import { judgeEffects } from '../../../src-main/call-by-call/search/judge'
import { completeSeenCalls } from '../../../src-main/store/earlier-calls'

type Call = Partial<SeenCall> & Pick<SeenCall, 'link' | 'call'> & { broken?: CallFaultKind }

/** @param text a link and a name, such as `app->db INSERT INTO orders`. Calls to `queue` are Redis commands */
export function call(text: string, facts: Partial<Call> = {}): Call {
  const [link, name] = [text.slice(0, text.indexOf(' ')), text.slice(text.indexOf(' ') + 1)]
  const kind = name.includes(' /')
    ? { status: 200, tookMs: 1.5 }
    : { protocol: link.endsWith('queue') ? ('redis' as const) : ('postgresql' as const) }
  return { link, call: name, ...kind, ...(!/^(SELECT|GET|BEGIN)/.test(name) && { isChanging: true }), ...facts }
}

const broken = ({ status: _status, ...one }: Call, fault: CallFaultKind, facts: Partial<Call>): Call => ({
  ...one,
  ending: 'cut',
  broken: fault,
  ...facts,
})
export const lostCall = (one: Call): Call => broken(one, 'lost-call', { isWithheld: true })
export const lostAnswer = (one: Call, status = one.status): Call =>
  broken(one, 'lost-answer', { lostAnswer: status === undefined ? {} : { status } })
export const killedAfter = (one: Call): Call => broken(one, 'kill-caller', {})

/** A number stands for new rows. */
type Left = Record<string, number | Partial<TableChange>>

export interface Sending extends Try {
  faults: RequestAttempt['faults']
}

/** One sending: the status that the user got, the calls, which are 1 ms apart, and the changes in `db`. */
export function sent(status: number, calls: Call[], left: Left = {}, facts: Partial<Try> & { shape?: string } = {}) {
  const { shape = '{id:number}', ...others } = facts
  const faults: Sending['faults'] = []
  const seen = calls.map(({ broken: fault, ...one }, index): SeenCall => {
    const nth = calls.slice(0, index + 1).filter((other) => other.link === one.link && other.call === one.call).length
    const hitBy = fault && faults.push({ link: one.link, call: one.call, nth, fault, isHit: true }) - 1
    return { atMs: index, tookMs: 0.5, ending: 'answered', nth, ...one, ...(hitBy !== undefined && { hitBy }) }
  })
  completeSeenCalls(seen)
  const changes = Object.entries(left).map(([table, change]) => ({
    ...{ store: 'db', table, gained: 0, lost: 0, changed: 0 },
    ...(typeof change === 'number' ? { gained: change } : change),
  }))
  const answer = { outcome: status < 300 ? ('ok' as const) : ('fail' as const), status, shape, tookMs: calls.length }
  const watched = { unseen: [], stores: ['db', 'queue'], watchedMs: 3_000, isQuiet: true }
  return { calls: seen, changes, answer, ...watched, ...others, faults } satisfies Sending
}

export class Run {
  private readonly attempts: Attempt[] = []
  private readonly usual = new Map<string, Sending>()
  private readonly requests: WorkloadRequest[] = []
  private request = ''

  constructor(idle = sent(200, [])) {
    this.attempts.push({ kind: 'idle', forMs: 3_000, seen: idle, number: 1, atNs: 0, tookMs: 1 })
  }

  /** Adds a request, with the sendings from which its footprint is learned. */
  learns(name: string, usual: Sending | Sending[], declared: Partial<WorkloadRequest> = {}): this {
    const all = Array.isArray(usual) ? usual : [usual, usual, usual, usual]
    this.requests.push({ name, isRead: false, to: null, ...declared })
    this.usual.set(name, all.at(-1)!)
    this.of(name)
    for (const [index, one] of all.entries()) this.tries(one, undefined, index >= 1 && index <= 3 ? 'quiet' : 'settled')
    return this
  }

  /** Adds a sending in which a value of the request was another one. */
  varies(first: Sending): this {
    Object.assign(this.tries(first).attempts.at(-1)!, { varied: 0 })
    return this
  }

  /** Chooses the request of the following attempts. */
  of(name: string): this {
    this.request = name
    return this
  }

  tries(first: Sending, again?: Sending, until: RequestAttempt['until'] = 'quiet'): this {
    const { attempts, request } = this
    const order = { kind: 'request', request, faults: first.faults, repeat: 'after-error', until } as const
    const when = { number: attempts.length + 1, atNs: attempts.length * 1e6, tookMs: 1 }
    attempts.push({ ...order, ...when, first, again: again ?? null, crashed: [] })
    return this
  }

  /** Makes an attempt, a control without a fault, and the attempt again. */
  confirms(first: Sending, again?: Sending, controlsRepeat?: Sending): this {
    return this.tries(first, again).tries(this.usual.get(this.request)!, controlsRepeat).tries(first, again, 'settled')
  }

  /** @param section values of `callByCall` */
  judged(section: object = {}, unreadLinks: string[] = []) {
    const callByCall = {
      requests: [...this.usual.keys()],
      faults: null,
      orSimilar: false,
      as: 'reset',
      late: [],
      repairMs: 0,
      ...section,
    }
    const plan = { callByCall, workload: { requests: this.requests }, cluster: { services: [] } } as unknown as Plan
    const effects = judgeEffects(
      plan,
      this.attempts,
      unreadLinks.map((link) => ({ link })),
    )
    const tally = Object.entries(effects.requests[0]!.faults).filter(([, count]) => count > 0)
    return {
      ...effects,
      sentences: effects.findings.map(sentenceOf),
      evidence: effects.findings.map(({ evidence }) => translated(evidence)).join('\n'),
      /** of the first request, without zeros */
      tally: Object.fromEntries(tally),
      notSeen: effects.not_seen.map(translated).join('\n'),
      whyInconclusive: effects.inconclusive && translated(effects.inconclusive),
    }
  }
}

const sentenceOf = ({ headline, condition }: EffectFinding): string =>
  `${translated(headline)} ${translated(condition)}`
