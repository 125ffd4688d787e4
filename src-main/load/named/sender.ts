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
import { type FilledRequest, NamedLoad } from './load'
import { NamedRequests, secretsOf } from './requests'
import { shapeOf } from './shape'
import { type TemplateValue, valueText } from './template'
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
  /** Never rejects. The first sending keeps values for later requests. @param leaving closes the connection */
  send(withinMs: number, leaving?: AbortSignal): Promise<SeenAnswer>
}

interface SendOptions {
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
   * @throws FaultlineError if a secret is missing, or a file can't be used
   */
  constructor(
    private readonly workload: NamedWorkload,
    private readonly nodes: readonly ClientNode[],
    private readonly onBroken: (what: Message) => void = () => undefined,
    onCredential?: Secrets['onHide'],
  ) {
    this.requests = new NamedRequests(workload, randomInt(2 ** 31), secretsOf(workload, onCredential))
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

  /** Fills in the values of a request, or of an earlier one that it needs, and doesn't send it yet. */
  hold(name: string): HeldRequest {
    const call = this.load.begin({ op: name, key: `k${this.held++}` })
    let isEnded = false
    return {
      name: call.op,
      values: [...call.values].flatMap(([placeholder, value]) =>
        this.isCredential(placeholder) ? [] : valueText(value),
      ),
      send: async (withinMs, leaving) => {
        const beganMs = performance.now()
        const { settled, last } = await this.execute(call, withinMs, { leaving })
        const tookMs = Math.round((performance.now() - beganMs) * 1e3) / 1e3
        if (!isEnded) this.load.end(call, settled, {})
        isEnded = true
        const { outcome, status, error } = settled
        const shape = last?.kind === 'answer' && { shape: shapeOf(new HttpAnswer(last)) }
        return { outcome, ...(status !== undefined && { status }), ...(error && { error }), ...shape, tookMs }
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

  /** Sends a request once, on a new connection. */
  private async execute(call: FilledRequest, withinMs: number, { node, leaving }: SendOptions) {
    const signal = AbortSignal.any([this.closing.signal, ...(leaving ? [leaving] : [])])
    const { load, nodes, requests } = this
    const { program } = this.workload
    if (program && call.prepared.request.http === null)
      this.programs ??= new ClientPrograms({ ...program, copies: 1 }, this.onBroken, requests.secrets)
    let last = null as ExchangeResult | null
    const api: ServiceApi<FilledRequest> = {
      ...load.api,
      exchangeOf: ({ prepared, values }) => ({
        ...prepared.exchangeOf(values, signal),
        keptBytes: Infinity,
      }),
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
