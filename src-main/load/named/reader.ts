/** Sends the requests of checks for the engine, with the values of an earlier request, and says what each answer shows. */
import { randomInt } from 'node:crypto'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import { isWrongAnswer } from '@shared/run/figures/wrong-answer'
import type { Found } from '@shared/run/records/check-reading'
import { meantStatus } from '@shared/protocols/rpc/errors'
import { addressOf, type AskedRequest, questionOf } from '@shared/descriptions/checks/check'
import { isOfSetup } from '@shared/descriptions/checks/values'
import type { NamedWorkload } from '@shared/descriptions/named/request'
import type { Secrets } from '@shared/descriptions/texts/secrets'
import { type Client, type ClientNode, createClient } from '../client'
import { ClientPrograms } from '../client-programs'
import type { Settled } from '../outcome'
import { type FilledRequest, NamedLoad } from './load'
import { NamedRequests, type PreparedRequest, secretsOf } from './requests'
import { type TemplateValue, type TemplateValues, valueText } from './template'
import type { NamedVerdict } from './verdict'

const say = message.declaredChecks.found

const ANSWER_WITHIN_MS = 3_000
const LOGINS_MAX = 1_000
const GONE = [404, 410]

export interface ReadFinding {
  found: Exclude<Found, 'excused'>
  why?: Text
  /** the system has answered that there is no such thing, as opposed to one with other content */
  isGone?: boolean
  /** a count that should be 1 is higher */
  isDoubled?: boolean | undefined
  /** the system has asked for fewer requests */
  isThrottled?: boolean
}

/** The values from a login of the reader, or why it has failed. */
interface Login {
  values: Promise<TemplateValues | string>
  /** true once this session has shown something that the earlier one had written, so it belongs to the same user */
  isSameUser: boolean
}

type Answered = Settled & NamedVerdict

export class NamedReader {
  readonly requests: NamedRequests
  private readonly client: Client<FilledRequest>
  /** by the request and the credentials that they replace */
  private readonly logins = new Map<string, Login>()
  /** the keys of `logins` whose earlier credentials have got a good answer */
  private readonly alive = new Set<string>()

  /** @throws FaultlineError if a secret is missing, or a file can't be used */
  constructor(
    private readonly workload: NamedWorkload,
    private readonly nodes: readonly ClientNode[],
    onBroken: (what: Message) => void,
    onCredential?: Secrets['onHide'],
  ) {
    const asked = (workload.checks ?? []).map(questionOf).flatMap((one) => (one?.kind === 'request' ? one.request : []))
    const requests = [...new Map([...workload.requests, ...asked].map((one) => [one.name, one])).values()]
    this.requests = new NamedRequests({ ...workload, requests }, randomInt(2 ** 31), secretsOf(workload, onCredential))
    const { program } = workload
    this.client = createClient(
      nodes,
      { connectTimeoutMs: ANSWER_WITHIN_MS, readTimeoutMs: ANSWER_WITHIN_MS, pool: null },
      () => performance.now() * 1e6,
      Math.random,
      new NamedLoad(this.requests, nodes, Math.random).api,
      program && asked.some(({ http }) => http === null)
        ? new ClientPrograms({ ...program, copies: 1 }, onBroken, this.requests.secrets)
        : undefined,
    )
  }

  /**
   * Logs in if the values have no credentials, or if the service may have forgotten them. Some services answer 404 then,
   * to hide what is private. Never rejects.
   *
   * @param turn chooses the replica
   */
  async read(question: AskedRequest, values: TemplateValues, turn: number): Promise<ReadFinding> {
    const prepared = this.requests.all.find(({ request }) => request.name === question.request.name)
    if (!prepared) return { found: 'unreadable', why: say.neverSendable }
    const hasAll = prepared.needs.every((name) => values.has(name))
    const first = hasAll ? await this.send(prepared, values, turn) : null
    const address = addressOf(question)
    const renewed = prepared.needs.filter(
      (name) => isOfSetup(name, this.workload.requests) && !(values.has(name) && address.includes(name)),
    )
    const key = JSON.stringify([prepared.request.name, renewed.map((name) => values.get(name) ?? null)])
    if (first?.outcome === 'ok') this.alive.add(key)
    const mayBeHidden = first !== null && findingOf(first).isGone === true && !this.alive.has(key)
    if (first && !((first.isLoggedOut || mayBeHidden) && renewed.length > 0)) return findingOf(first)

    const login = this.loginFor(key, renewed, values)
    const fresh = await login.values
    if (typeof fresh === 'string') {
      this.logins.delete(key)
      return { found: 'unreadable', why: fresh }
    }
    const answer = await this.send(prepared, new Map([...values, ...fresh]), turn)
    if (answer.isLoggedOut) this.logins.delete(key)
    const finding = findingOf(answer)
    login.isSameUser ||= finding.found === 'holds' || values.size === 0
    const isDoubtful = finding.found === 'fails' && !login.isSameUser && !mayBeHidden
    return isDoubtful ? { found: 'unreadable', why: say.afterNewLogin(finding.why!) } : finding
  }

  close(): void {
    this.client.close()
  }

  private loginFor(key: string, names: readonly string[], before: TemplateValues): Login {
    const known = this.logins.get(key)
    if (known) return known
    if (this.logins.size >= LOGINS_MAX) this.logins.clear()
    // The other values stay, such as the user's row of a list.
    const values = new Map([...before].filter(([name]) => !isOfSetup(name, this.workload.requests)))
    const kept = this.keep(names, values).then((error) => error ?? new Map(names.map((one) => [one, values.get(one)!])))
    const login = { values: kept, isSameUser: false }
    this.logins.set(key, login)
    return login
  }

  /** Adds values by sending the `setup` requests that keep them. @returns why that has failed, or null */
  private async keep(names: readonly string[], values: Map<string, TemplateValue>): Promise<string | null> {
    for (const name of names) {
      if (values.has(name)) continue
      const keeper = this.requests.all.find(({ request }) => Object.hasOwn(request.keep, name))!
      if (!keeper.request.isSetup) return `\${${name}} has no value`
      const error = await this.keep(keeper.needs, values)
      if (error !== null) return error
      const { outcome, error: why, kept = [] } = await this.send(keeper, values)
      if (outcome !== 'ok') return `${keeper.request.name} failed: ${why ?? outcome}`
      for (const [other, value] of kept) values.set(other, value)
    }
    return null
  }

  private async send(prepared: PreparedRequest, given: TemplateValues, turn = 0): Promise<Answered> {
    const { request, endpoint } = prepared
    if (!this.nodes.some(({ id }) => endpoint.nodes?.includes(id) ?? true))
      return { outcome: 'fail', error: `${request.to} has no address` } as Answered
    const values = new Map(given)
    prepared.draw(values, 'k0')
    for (const [name, value] of given) if (!request.isSetup || !this.requests.isOwnValue(name)) values.set(name, value)
    const { name: op, isRead, isIdempotent } = request
    return this.client.execute({ op, isRead, isIdempotent, prepared, values, cells: new Map(), turn })
  }
}

/** Returns the values as texts, as a query takes them. */
export const valueTexts = (values: TemplateValues): Record<string, string> =>
  Object.fromEntries([...values].map(([name, value]) => [name, valueText(value)]))

/** Only an answer about the data refutes a check. An error of the server, or a refused request, says nothing. */
function findingOf(answer: Answered): ReadFinding {
  const { outcome, error = outcome, isDoubled } = answer
  const status = meantStatus(answer)
  if (outcome === 'ok') return answer.isNull ? { found: 'unreadable', why: say.nullResult } : { found: 'holds' }
  const isGone = GONE.includes(status)
  const isOther = status === 409 || isWrongAnswer({ status, error })
  return {
    found: isGone || isOther ? 'fails' : 'unreadable',
    why: error,
    isGone,
    isDoubled,
    isThrottled: status === 429,
  }
}
