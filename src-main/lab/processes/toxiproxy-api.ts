/**
 * Toxiproxy's HTTP API. It uses toxiproxy-node-client and adds what that client lacks: a deadline for every call,
 * errors with method, path, status and body, PATCH, and the toxics of a proxy.
 */
import { message } from '@shared/languages/message'
import type { Message } from '@shared/languages/text'
import { Toxiproxy } from 'toxiproxy-node-client'
import type { Call } from '@shared/plan/schedule'
import { FaultlineError, messageOf } from '@shared/failure'

const say = message.lab.toxiproxy

const DEADLINE_MS = 2_000

/** Toxiproxy did not answer: it has exited, is suspended, or waits forever for one of its own locks. */
export class ToxiproxySilent extends FaultlineError {
  constructor(text: Message) {
    super('instrument', text)
  }
}

/** Toxiproxy answered with an error status. */
class ToxiproxyRefusal extends FaultlineError {
  constructor(
    text: Message,
    readonly status: number,
  ) {
    super('instrument', text)
  }
}

export interface Toxic {
  name: string
  type: string
  stream: string
  toxicity: number
  attributes: Record<string, number>
}

interface ProxyState {
  name: string
  enabled: boolean
  toxics: Toxic[]
}

export class ToxiproxyApi {
  private readonly client: Toxiproxy

  constructor(readonly url: string) {
    this.client = new Toxiproxy(url)
    const post = async (address: string, body: unknown): Promise<{ data: unknown }> => ({
      data: await this.send('POST', address.slice(url.length), body),
    })
    this.client.api = { post } as unknown as Toxiproxy['api'] // all that `populate` uses
  }

  async version(): Promise<string> {
    return String((await this.send<{ version?: string }>('GET', '/version')).version)
  }

  async populate(proxies: readonly { name: string; listen: string; upstream: string }[]): Promise<void> {
    if (proxies.length === 0) return // Toxiproxy would answer with null, which its client can't read
    await this.client.populate(proxies.map(({ name, listen, upstream }) => ({ name, listen, upstream, enabled: true })))
  }

  async proxies(): Promise<ProxyState[]> {
    return Object.values(await this.send<Record<string, ProxyState>>('GET', '/proxies'))
  }

  /** Performs a call of the schedule, then reads the proxy back to check the result. */
  async perform(call: Call): Promise<void> {
    await this.send(call.method, call.path, call.body)
    await this.confirm(call)
  }

  /** The same for an undo call. A toxic that doesn't exist any more counts as removed. */
  async undo(call: Call): Promise<void> {
    try {
      await this.perform(call)
    } catch (error) {
      const isRemoval = call.method === 'DELETE' || (call.body as Partial<Toxic> | null)?.toxicity === 0
      const isGone = isRemoval && error instanceof ToxiproxyRefusal && error.status === 404
      if (!isGone) throw error
    }
  }

  /** Reads the proxy back. @throws FaultlineError if its state does not match the call */
  async confirm(call: Call): Promise<void> {
    const [, , name, , toxicName] = call.path.split('/')
    const proxy = await this.send<ProxyState>('GET', `/proxies/${encodeURIComponent(name!)}`)
    const wanted = (call.body ?? {}) as Partial<Toxic> & { enabled?: boolean }
    if (wanted.enabled !== undefined) {
      if (proxy.enabled !== wanted.enabled) throw readBack(call, `enabled: ${proxy.enabled}`)
      return
    }
    const found = proxy.toxics.find((toxic) => toxic.name === (toxicName ?? wanted.name))
    if (call.method === 'DELETE') {
      if (found) throw readBack(call, JSON.stringify(found))
      return
    }
    const holds =
      found !== undefined &&
      found.type === wanted.type &&
      found.stream === wanted.stream &&
      found.toxicity === (wanted.toxicity ?? found.toxicity) &&
      Object.entries(wanted.attributes ?? {}).every(([key, value]) => found.attributes[key] === value)
    if (!holds) throw readBack(call, JSON.stringify(found ?? null))
  }

  /** Resolves with the answer, if it has a body. */
  private async send<T>(method: string, path: string, body?: unknown): Promise<T> {
    const what = `${method} ${path}`
    const headers = { 'content-type': 'application/json', 'user-agent': 'faultline' }
    let response: Response
    let text: string
    try {
      response = await fetch(this.url + path, {
        method,
        headers,
        signal: AbortSignal.timeout(DEADLINE_MS),
        ...(body === undefined ? {} : { body: JSON.stringify(body) }),
      })
      text = await response.text()
    } catch (error) {
      if ((error as Error).name === 'TimeoutError') throw new ToxiproxySilent(say.slowCall(what, DEADLINE_MS))
      throw new ToxiproxySilent(say.failedCall(what, messageOf((error as Error).cause ?? error)))
    }
    if (!response.ok) throw new ToxiproxyRefusal(say.refusedCall(what, response.status, text.trim()), response.status)
    return (text === '' ? undefined : JSON.parse(text)) as T
  }
}

function readBack(call: Call, actual: string): FaultlineError {
  return new FaultlineError('instrument', say.readsBack(`${call.method} ${call.path}`, actual))
}
