/** Sends single named requests for the engine, exactly as the load generator would, and shows what happened. */
import { randomInt } from 'node:crypto'
import type { Message } from '@shared/languages/text'
import type { SeenAnswer } from '@shared/run/records/attempt'
import type { Outcome, SettledRequest } from '@shared/run/records/operation'
import type { NamedWorkload } from '@shared/descriptions/named/request'
import type { Secrets } from '@shared/descriptions/texts/secrets'
import type { ServiceApi } from '../api'
import type { ExchangeResult } from '../attempt'
import { type ClientNode, createClient } from '../client'
import { ClientPrograms } from '../client-programs'
import { HttpAnswer } from './answer'
import { isNumeric, isSafeToVary, listFields, type SentField, varyField } from './fields'
import { type FilledRequest, NamedLoad } from './load'
import { NamedRequests, secretsOf } from './requests'
import { shapeOf } from './shape'
import { type TemplateValue, valueText } from './template'
import type { UsualAnswers } from './usual-answers'
import { type NamedVerdict, withPlaceholders } from './verdict'

const SHOWN_CHARS = 300

/** No text in it contains a secret, or a kept credential. */
export interface SentRequest {
  /** the name of another request, if the wanted one needs a value that was not kept yet */
  name: string
  /** such as `GET /orders/17` */
  asked: string
  /** the status and the start of the body, or the title of a page; empty without an answer */
  answer: string
  outcome: Outcome
  status?: number | undefined
  error?: string | undefined
  /** the node that answered */
  node: string | null
}

/** A request with its values. Each sending has the same bytes, as when a user tries again. */
export interface HeldRequest {
  name: string
  /** what its placeholders stand for, except credentials */
  values: string[]
  /** the values in its query and its body */
  fields: SentField[]
  /** how many of these may be varied, because no placeholder stands in them */
  variable: number
  /** Returns a reading request about the same things; null = it needs a value that was not kept yet. */
  viewOf(name: string): HeldView | null
  /** Never rejects. The first sending keeps values for later requests. @param leaving closes the connection */
  send(withinMs: number, leaving?: AbortSignal): Promise<SeenAnswer>
}

export interface HeldView {
  name: string
  /** Never rejects, and keeps no value. */
  send(withinMs: number): Promise<ViewAnswer>
}

/** `json` is undefined if the body is none. */
export type ViewAnswer = { answer: SeenAnswer } & Pick<HttpAnswer, 'text' | 'json'> & { location?: string | undefined }

interface SendOptions {
  /** the index of the field to change */
  varied?: number | undefined
  node?: string | undefined
  leaving?: AbortSignal | undefined
}

export class NamedSender {
  private readonly requests: NamedRequests
  private readonly load: NamedLoad
  private readonly closing = new AbortController()
  private programs: ClientPrograms | undefined
  private held = 0
  /** gets each request of `send`, as the load generator would report it. Its times are those of `performance` */
  onSettled: ((operation: SettledRequest) => void) | undefined

  /**
   * @param onBroken is called with what is wrong with a client program
   * @param onCredential gets each credential that it sends or keeps
   * @param usual compares answers with those before the first fault
   * @throws FaultlineError if a secret is missing, or a file can't be used
   */
  constructor(
    private readonly workload: NamedWorkload,
    private readonly nodes: readonly ClientNode[],
    private readonly onBroken: (what: Message) => void = () => undefined,
    onCredential?: Secrets['onHide'],
    usual?: UsualAnswers,
  ) {
    this.requests = new NamedRequests(workload, randomInt(2 ** 31), secretsOf(workload, onCredential), undefined, usual)
    this.load = new NamedLoad(this.requests, nodes, Math.random)
  }

  /**
   * Sends a request on a new connection, and keeps its values for later ones. Never rejects.
   * @param node the replica to ask; without it, they take turns
   */
  async send(name: string, withinMs: number, node?: string): Promise<SentRequest> {
    const call = this.load.begin({ op: name, key: 'k0' })
    const { settled, last } = await this.execute(call, withinMs, { node })
    const operation: SettledRequest = {
      op: call.op,
      outcome: settled.outcome,
      start_ns: settled.startNs,
      settled_ns: settled.settledNs,
    }
    this.load.end(call, settled, operation)
    this.onSettled?.(operation)

    const shown = (text: string): string =>
      this.shown(text, [...call.values, ...((settled as NamedVerdict).kept ?? [])])
    const { method, path, program: input } = call.prepared.exchangeOf(call.values)
    const { outcome, status, error } = settled
    return {
      name: call.op,
      asked: shown(input ? `${input.op} ${input.input}` : `${method} ${path}`),
      answer: last?.kind === 'answer' ? shown(last.raw ? `${status} ${gistOf(new HttpAnswer(last))}` : last.body) : '',
      outcome,
      status,
      error,
      node: settled.node,
    }
  }

  /**
   * Fills in the values of a request, or of an earlier one that it needs, and doesn't send it yet.
   *
   * @param variant which of the request's variable values is changed. The numbers come first
   */
  hold(name: string, variant?: number): HeldRequest {
    const call = this.load.begin({ op: name, key: `k${this.held++}` })
    const exchange = call.prepared.exchangeOf(call.values)
    const variable = this.variableFields(call)
    const varied = call.op === name && variant !== undefined ? variable[variant] : undefined
    let isEnded = false
    return {
      name: call.op,
      values: [...call.values].flatMap(([placeholder, value]) =>
        this.isCredential(placeholder) ? [] : valueText(value),
      ),
      fields: listFields(varied === undefined ? exchange : varyField(exchange, varied)),
      variable: variable.length,
      viewOf: (view) => {
        const reading = this.load.beside(view, call)
        return reading && { name: view, send: (withinMs) => this.observe(reading, withinMs, {}) }
      },
      send: async (withinMs, leaving) => {
        const { answer, settled } = await this.observe(call, withinMs, { leaving, varied })
        if (!isEnded) this.load.end(call, settled, {})
        isEnded = true
        return answer
      },
    }
  }

  /** Drops the kept values, so that the requests which keep them are sent again. */
  forget({ keepsSetup }: { keepsSetup: boolean }): void {
    const kept = this.workload.requests.filter(({ isSetup }) => !(isSetup && keepsSetup))
    this.load.forget(kept.flatMap(({ keep }) => Object.keys(keep)))
  }

  /** Also ends a request that waits for its answer. */
  close(): void {
    this.closing.abort()
    this.programs?.close()
  }

  /** Returns the indexes of the fields that stay the same when all placeholders have other values. */
  private variableFields({ prepared, values }: FilledRequest): number[] {
    if (prepared.request.http === null) return []
    const others = new Map([...values].map(([name, value]) => [name, typeof value === 'number' ? value + 1 : '0']))
    const [fields, changed] = [values, others].map((some) => listFields(prepared.exchangeOf(some)))
    const written = fields!.flatMap(({ name, value }, index) =>
      isSafeToVary({ name, value }) && changed!.some((one) => one.name === name && one.value === value) ? index : [],
    )
    const isNumber = (index: number): number => Number(isNumeric(fields![index]!.value))
    return written.sort((a, b) => isNumber(b) - isNumber(a))
  }

  private async observe(call: FilledRequest, withinMs: number, options: SendOptions) {
    const beganMs = performance.now()
    const { settled, last } = await this.execute(call, withinMs, options)
    const tookMs = Math.round((performance.now() - beganMs) * 1e3) / 1e3
    const { outcome, status, error } = settled
    const body = last?.kind === 'answer' ? new HttpAnswer(last) : null
    const known = { ...(status !== undefined && { status }), ...(error && { error }) }
    const answer: SeenAnswer = { outcome, ...known, ...(body && { shape: shapeOf(body) }), tookMs }
    return { answer, text: body?.text ?? '', json: body?.json, location: body?.header('location'), settled }
  }

  /** Sends a request once, on a new connection. */
  private async execute(call: FilledRequest, withinMs: number, { node, leaving, varied }: SendOptions) {
    const signal = AbortSignal.any([this.closing.signal, ...(leaving ? [leaving] : [])])
    const { load, nodes, requests } = this
    const { program } = this.workload
    if (program && call.prepared.request.http === null)
      this.programs ??= new ClientPrograms({ ...program, copies: 1 }, this.onBroken, requests.secrets)
    let last = null as ExchangeResult | null
    const api: ServiceApi<FilledRequest> = {
      ...load.api,
      exchangeOf({ prepared, values }) {
        const exchange = { ...prepared.exchangeOf(values, signal), keptBytes: Infinity }
        return varied === undefined ? exchange : varyField(exchange, varied)
      },
      verdictOf: (op, attempt) => load.api.verdictOf(op, (last = attempt), call),
      replicasFor(asked) {
        const replicas = load.api.replicasFor!(asked)
        const chosen = replicas.filter((index) => nodes[index]!.id === node)
        return chosen.length > 0 ? chosen : replicas
      },
    }
    const settings = { connectTimeoutMs: withinMs, readTimeoutMs: withinMs, pool: null }
    const programs = this.programs && { attempt: this.programs.attempt.bind(this.programs), close: () => undefined }
    const client = createClient(nodes, settings, () => performance.now() * 1e6, Math.random, api, programs)
    const settled = await client.execute(call)
    client.close()
    return { settled, last }
  }

  private isCredential(placeholder: string): boolean {
    return this.requests.all.some(({ credentials }) => credentials.includes(placeholder))
  }

  private shown(text: string, values: [string, TemplateValue][]): string {
    const { secrets } = this.requests
    // A user's id such as 1 would replace every other 1.
    const long = values.filter(([, value]) => valueText(value).length >= 4)
    const hidden = long.filter(([name]) => this.isCredential(name))
    const safe = withPlaceholders(secrets.scrub(text), new Map(hidden)).trim()
    return safe.length > SHOWN_CHARS ? `${safe.slice(0, SHOWN_CHARS)}…` : safe
  }
}

/** All pages of an application begin alike, so a page is shown by its title. */
function gistOf(answer: HttpAnswer): string {
  const isPage = answer.header('content-type')?.includes('text/html')
  const title = isPage ? /<title[^<>]*>([^<]*)<\/title>/i.exec(answer.text)?.[1]?.trim() : undefined
  return title ? `<title>${title.replace(/\s+/g, ' ')}</title>` : answer.text
}
