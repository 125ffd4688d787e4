/** The named requests of a description, ready to be sent: with their files, secrets and sources of values. */
import { randomBytes } from 'node:crypto'
import type { ConnectionOptions } from 'node:tls'
import { UNNAMED } from '@shared/services/names'
import { drawIndex, seededRandom } from '@shared/stats/random'
import { placeholdersIn, questionOf } from '@shared/descriptions/checks/check'
import {
  type Endpoint,
  inOrderOfNeeds,
  keptValuesOf,
  type NamedRequest,
  type NamedWorkload,
  placeholdersOf,
} from '@shared/descriptions/named/request'
import { namesIn } from '@shared/descriptions/texts/placeholders'
import { base64Of, Secrets, variableOf } from '@shared/descriptions/texts/secrets'
import { jsonOf } from '@shared/text'
import type { Exchange } from '../attempt'
import { Credentials } from './credentials'
import { type ListRow, rowsOf } from './files'
import { type Remember, rememberFor } from './remembered'
import {
  bodyTemplate,
  type Fixed,
  headerTemplate,
  Json,
  pathTemplate,
  template,
  type Template,
  type TemplateValue,
  type TemplateValues,
} from './template'
import { tlsOptionsOf } from './tls'
import type { UsualAnswers } from './usual-answers'
import { Judge } from './verdict'

/** A service may log rows that were never sent, such as its test users. Later rows are hidden when they are drawn. */
const HIDDEN_ROWS = 1_000
/** Some services and firewalls refuse a request without them. */
const USUAL_HEADERS = { 'User-Agent': 'faultline', Accept: '*/*' }
const ANY_NODE: Endpoint = { nodes: null, isHttps: false, host: null }

export interface PreparedRequest {
  request: NamedRequest
  endpoint: Endpoint
  /** the kept values that it needs. A value comes before those that were needed to get it */
  needs: string[]
  /** the values of `needs` that a 401 or a redirect to the login shows to have expired */
  credentials: string[]
  /** Adds the values that are not kept ones, and that the request doesn't have yet. */
  draw(values: Map<string, TemplateValue>, key: string): void
  exchangeOf(values: TemplateValues, signal?: AbortSignal): Exchange
  judge: Judge
}

/** The sources of values that no two requests share. The loads of all runs on one system draw from the same. */
export interface Draws {
  builtIn: Record<string, () => TemplateValue>
  /** by name; a list is added when it is first needed */
  lists: Map<string, Rows>
}

export function newDraws(seed: number): Draws {
  let counter = 0
  const random = seededRandom(seed, 'uuids')
  const builtIn = { counter: () => ++counter, uuid: () => uuidOf(random), now: () => new Date().toISOString() }
  return { builtIn, lists: new Map() }
}

/** All client groups share one, so that no two requests get the same counter, UUID or row. */
export class NamedRequests {
  /** each after one that keeps the values that it needs */
  readonly all: PreparedRequest[]
  readonly remember: Remember
  private readonly credentials: Credentials
  private readonly fixed: Fixed
  private readonly tls = new Map<string | null, ConnectionOptions>()

  /**
   * @param secrets gets the credentials of the requests too, each before it is sent
   * @param usual compares the answers of a load with those before its faults
   * @throws FaultlineError if a secret is missing, or a file can't be used
   */
  constructor(
    private readonly workload: NamedWorkload,
    seed: number,
    readonly secrets = secretsOf(workload),
    private readonly draws = newDraws(seed),
    private readonly usual?: UsualAnswers,
  ) {
    this.credentials = new Credentials(workload.requests, secrets)
    this.remember = rememberFor(workload)
    const ofChecks = (workload.checks ?? []).map(questionOf).flatMap(placeholdersIn)
    const placeholders = [...new Set([...workload.requests.flatMap(placeholdersOf), ...ofChecks])]
    this.fixed = fixedValues(placeholders, workload.constants, this.secrets, workload.run)
    for (const [name, { value }] of this.fixed) this.credentials.note(name, value)
    for (const [name, list] of Object.entries(workload.lists)) {
      const used = placeholders.filter((one) => listOf(one) === name)
      if (used.length === 0 || draws.lists.has(name)) continue
      const rows = rowsOf(name, list, used, this.secrets)
      for (const row of rows.slice(0, HIDDEN_ROWS))
        for (const column in row) this.credentials.note(column, row[column]!)
      draws.lists.set(name, new Rows(rows, seededRandom(seed, `lists/${name}`)))
    }
    const ordered = inOrderOfNeeds(workload.requests)
    this.all = ordered.map((request) => this.prepare(request, ordered))
  }

  /** Whether each request has its own value, so that a later request can't take it over. */
  isOwnValue(name: string): boolean {
    return Object.hasOwn(this.draws.builtIn, name)
  }

  isCredential(name: string): boolean {
    return this.credentials.has(name)
  }

  /** Returns the value of a placeholder that is the same in all requests, such as a setting. */
  fixedValueOf(name: string): TemplateValue | undefined {
    return this.fixed.get(name)?.value
  }

  private prepare(request: NamedRequest, ordered: readonly NamedRequest[]): PreparedRequest {
    const placeholders = placeholdersOf(request)
    const keeperOf = (name: string): number => ordered.findIndex(({ keep }) => Object.hasOwn(keep, name))
    const needs = keptValuesOf(request, ordered).toSorted((a, b) => keeperOf(b) - keeperOf(a))
    const inHeaders = namesIn([request.http?.basicAuth, ...Object.values(request.http?.headers ?? {})].join(' '))
    const own = placeholders.filter((name) => this.isOwnValue(name))
    const lists = [...this.draws.lists].flatMap(([name, rows]) => {
      const column = placeholders.find((one) => listOf(one) === name)
      return column === undefined ? [] : [{ column, rows }]
    })
    const hasKey = placeholders.includes('key')
    const endpoint = this.workload.services[request.to ?? UNNAMED] ?? ANY_NODE
    const loginPaths = ordered.flatMap(({ isSetup, http }) => (isSetup && http ? http.path.split('?')[0]! : []))
    const judge = new Judge(request, loginPaths, this.fixed, this.secrets, this.credentials, this.usual)
    return {
      request,
      endpoint,
      needs,
      credentials: needs.filter((name) => inHeaders.includes(name) || ordered[keeperOf(name)]!.isSetup),
      draw: (values, key) => {
        for (const name of own) values.set(name, this.draws.builtIn[name]!())
        if (hasKey && !values.has('key')) values.set('key', key)
        for (const { column, rows } of lists) {
          if (values.has(column)) continue
          const row = rows.next()
          for (const name in row) {
            values.set(name, row[name]!)
            this.credentials.note(name, row[name]!)
          }
        }
      },
      exchangeOf: request.http ? this.overHttp(request, endpoint, judge) : this.toProgram(request),
      judge,
    }
  }

  private overHttp({ http, body }: NamedRequest, endpoint: Endpoint, judge: Judge): PreparedRequest['exchangeOf'] {
    const { fixed } = this
    const { method, basicAuth } = http!
    const usual = { ...(endpoint.host !== null && { Host: endpoint.host }), ...USUAL_HEADERS, ...contentTypeOf(body) }
    const given = Object.keys(http!.headers).map((name) => name.toLowerCase())
    const written = [
      ...Object.entries(usual).filter(([name]) => !given.includes(name.toLowerCase())),
      ...Object.entries(http!.headers),
    ]
    const valueOf = (header: string): string | undefined => written.find(([name]) => name.toLowerCase() === header)?.[1]
    const templates = written.map(([name, text]): [string, Template] => [name, headerTemplate(name, text, fixed)])
    if (basicAuth !== null) templates.push(['Authorization', this.basicAuthOf(basicAuth)])
    const path = pathTemplate(http!.path, fixed)
    const contentType = valueOf('content-type') ?? ''
    const content = body && bodyTemplate(body, contentType, fixed)
    const host = [valueOf('host'), endpoint.host].find((text) => text && this.isFixed(text))
    const tls = endpoint.isHttps ? this.tlsFor(host ? template(host, fixed)(new Map()) : null) : undefined
    return (values, signal) => {
      const headers: Record<string, string> = {}
      for (const [name, filled] of templates) headers[name] = filled(values)
      const sent = { path: path(values), body: content && content(values) }
      return {
        method,
        path: sent.path,
        headers,
        body: sent.body,
        tls,
        keptBytes: judge.bytesNeeded(sent, contentType),
        signal,
      }
    }
  }

  private toProgram({ name, body }: NamedRequest): PreparedRequest['exchangeOf'] {
    const input = body ? bodyTemplate(body, '', this.fixed) : () => 'null'
    return (values, signal) => ({
      method: '',
      path: '',
      headers: {},
      body: null,
      program: { op: name, input: input(values) },
      signal,
    })
  }

  private isFixed(text: string): boolean {
    return namesIn(text).every((name) => this.fixed.has(name))
  }

  private basicAuthOf(text: string): Template {
    const credentials = template(text, this.fixed)
    const header: Template = (values) => {
      const encoded = base64Of(credentials(values))
      this.secrets.hide(encoded, '${basicAuth}')
      return `Basic ${encoded}`
    }
    if (!this.isFixed(text)) return header
    const fixed = header(new Map())
    return () => fixed
  }

  /** Requests with the same options share their connections. */
  private tlsFor(host: string | null): ConnectionOptions {
    if (!this.tls.has(host)) this.tls.set(host, tlsOptionsOf(this.workload, host))
    return this.tls.get(host)!
  }
}

/**
 * @param onCredential gets each value that is hidden later
 * @throws FaultlineError if one that the requests need is missing. The others only have to be hidden
 */
export function secretsOf(workload: NamedWorkload, onCredential?: Secrets['onHide']): Secrets {
  const secrets = Secrets.of(workload, process.env)
  for (const variable of workload.variables) secrets.hide(process.env[variable] ?? '', `\${env.${variable}}`)
  for (const [name, value] of workload.hidden) secrets.hide(value, `\${env.${name}}`)
  secrets.onHide = onCredential
  return secrets
}

const listOf = (placeholder: string): string => placeholder.split('.')[0]!

export function fixedValues(
  placeholders: readonly string[],
  constants: NamedWorkload['constants'],
  secrets: Secrets,
  run = newRunValue(),
): Fixed {
  const fixed = new Map<string, { value: TemplateValue; isOwn: boolean }>()
  for (const name of placeholders) {
    const variable = variableOf(name)
    if (variable !== null) fixed.set(name, { value: secrets.valueOf(variable), isOwn: false })
  }
  for (const [name, written] of Object.entries(constants)) {
    const text = secrets.fill(written)
    const isTyped = ['number', 'boolean'].includes(typeof jsonOf(written))
    fixed.set(name, { value: isTyped ? new Json(text) : text, isOwn: true })
  }
  fixed.set('$', { value: '$', isOwn: false })
  return fixed.set('run', { value: run, isOwn: false })
}

/** `${run}` is the only value that is not seeded: a service that keeps its data has seen the others in an earlier run. */
export const newRunValue = (): string => `r${randomBytes(4).toString('hex')}`

/** A text that looks like JSON is sent as JSON. */
export function contentTypeOf(body: NamedRequest['body']): Record<string, string> {
  if (body === null) return {}
  const isJson = body.kind === 'json' || (body.kind === 'text' && /^\s*(?:\{\s*["}]|\[)/.test(body.text))
  const other = body.kind === 'form' ? 'application/x-www-form-urlencoded' : 'text/plain; charset=utf-8'
  return { 'Content-Type': isJson ? 'application/json' : other }
}

/** Returns a UUID of version 4 (RFC 9562). */
function uuidOf(random: () => number): string {
  const word = (): string => (2 ** 32 + drawIndex(random, 2 ** 32)).toString(16).slice(1)
  const [a, b, c, d] = [word(), word(), word(), word()]
  return `${a}-${b.slice(0, 4)}-4${b.slice(5)}-${'89ab'[Number.parseInt(c[0]!, 16) % 4]}${c.slice(1, 4)}-${c.slice(4)}${d}`
}

/** Hands out the rows of a list in random order, each once before any is repeated. */
class Rows {
  private used = 0

  constructor(
    private readonly rows: ListRow[],
    private readonly random: () => number,
  ) {}

  /** One step of the Fisher–Yates shuffle. */
  next(): ListRow {
    const { rows } = this
    const place = this.used++ % rows.length
    const drawn = place + drawIndex(this.random, rows.length - place)
    ;[rows[place], rows[drawn]] = [rows[drawn]!, rows[place]!]
    return rows[place]!
  }
}
