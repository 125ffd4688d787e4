/** The content of an answer to a named request. Each part is decoded only if a check asks for it. */
import { cookiesIn, type SetCookie, setCookieOf } from '@shared/descriptions/named/cookies'
import { decoded, findInPage, starredIn, wordFollowing } from '@shared/descriptions/named/pages'
import type { FieldPath, KeptFrom } from '@shared/descriptions/named/request'
import type { ExchangeResult } from '../attempt'
import { bodyText } from './body-text'
import { Json, type TemplateValue } from './template'

type Answered = Extract<ExchangeResult, { kind: 'answer' }>

/** A number with so many digits may change as a double, and an id must not. A reviver is slow, so fractions get none. */
const LONG_NUMBER = /(?:^|[^\d.])\d{16}/
/** `JSON.rawJSON` and the source text in a reviver are newer than the types that we build with. */
const { rawJSON } = JSON as unknown as { rawJSON(text: string): object }

export class HttpAnswer {
  /** why the body can't be read; set by `text` */
  problem: string | null = null
  private decoded: string | undefined
  private parsed: { value: unknown } | undefined

  constructor(private readonly attempt: Answered) {}

  get status(): number {
    return this.attempt.status
  }

  /** when it was complete */
  get endNs(): number {
    return this.attempt.endNs
  }

  /** the body, or the `value` of a client program */
  get text(): string {
    if (this.attempt.raw) return (this.decoded ??= this.decode(this.attempt.raw))
    const { json } = this
    return typeof json === 'string' ? json : (JSON.stringify(json) ?? '')
  }

  /** undefined if it is not JSON */
  get json(): unknown {
    const { raw, body } = this.attempt
    this.parsed ??= { value: raw ? parsed(this.text) : ((parsed(body) as { value?: unknown }).value ?? null) }
    return this.parsed.value
  }

  /** Returns the value at a path; undefined if there is none. */
  field(path: FieldPath): TemplateValue | null | undefined {
    let value = this.json
    for (const step of path) {
      if (typeof value !== 'object' || value === null || !Object.hasOwn(value, step)) return undefined
      value = (value as Record<string, unknown>)[step]
    }
    return typeof value === 'object' && value !== null
      ? new Json(JSON.stringify(value))
      : (value as TemplateValue | null)
  }

  header(name: string): string | undefined {
    const value = this.attempt.raw?.head.header(name.toLowerCase()) ?? undefined
    return value && Buffer.from(value, 'latin1').toString()
  }

  /**
   * Returns the value at a place outside the JSON; undefined if there is none.
   * @param sentCookies the Cookie header of the request
   */
  at({ kind, name }: Extract<KeptFrom, { name: string }>, sentCookies: string): string | undefined {
    switch (kind) {
      case 'header':
        return this.header(name)
      case 'location':
        return starredIn(this.header('location') ?? '', name)
      case 'cookie':
        return this.cookie(name)
      case 'decodedCookie':
        return decoded(this.cookie(name) ?? '')
      case 'cookies':
        return this.cookiesAfter(sentCookies)
      case 'input':
      case 'meta':
        return findInPage(this.text, (found) => found.kind === kind && found.name === name)?.value
      case 'link': {
        // Without a digit, it is a link such as /orders/new.
        const link = findInPage(this.text, (one) => one.kind === kind && /\d/.test(starredIn(one.value, name) ?? ''))
        return link && starredIn(link.value, name)
      }
      case 'following':
        return wordFollowing(this.text, name)
    }
  }

  private get setCookies(): SetCookie[] {
    return (this.attempt.raw?.head.headers('set-cookie') ?? []).map((line) =>
      setCookieOf(Buffer.from(line, 'latin1').toString()),
    )
  }

  /** Returns the value that the answer sets last. */
  private cookie(name: string): string | undefined {
    return this.setCookies.findLast((cookie) => cookie.name === name)?.value
  }

  /** Returns the Cookie header that a browser would send next. The paths and domains of cookies don't count. */
  private cookiesAfter(sent: string): string {
    const jar = cookiesIn(sent)
    for (const { name, value, isCleared } of this.setCookies)
      if (isCleared) jar.delete(name)
      else jar.set(name, value)
    return [...jar].map(([name, value]) => `${name}=${value}`).join('; ')
  }

  private decode({ head, bytes }: NonNullable<Answered['raw']>): string {
    const read = bodyText(bytes, head.header('content-encoding') ?? '', head.header('content-type') ?? '')
    if ('text' in read) return read.text
    this.problem = `the body can't be decompressed as ${read.brokenCoding.slice(0, 20)}`
    return ''
  }
}

function parsed(text: string): unknown {
  try {
    return JSON.parse(text, LONG_NUMBER.test(text) ? withAllDigits : undefined)
  } catch {
    return undefined
  }
}

function withAllDigits(_key: string, value: unknown, context?: { source?: string }): unknown {
  const source = context?.source ?? ''
  return typeof value === 'number' && /^-?\d{16,}$/.test(source) ? rawJSON(source) : value
}
