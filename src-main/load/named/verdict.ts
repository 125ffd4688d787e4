/** Decides whether the answer to a named request is good, and says in a few words why it isn't. */
import { STATUS_CODES } from 'node:http'
import { wrongAnswerError } from '@shared/run/figures/wrong-answer'
import {
  findRpcErrors,
  gravestError,
  isGraphqlAnswer,
  isNullResult,
  meantStatus,
  type RpcError,
  rpcErrorText,
} from '@shared/protocols/rpc/errors'
import { recognizeRpc, type RpcKind } from '@shared/protocols/rpc/request'
import { leadsTo } from '@shared/descriptions/named/pages'
import {
  checksContent,
  type FieldCheck,
  type FieldPath,
  type KeptFrom,
  type NamedRequest,
  pathText,
} from '@shared/descriptions/named/request'
import { literally, namesIn } from '@shared/descriptions/texts/placeholders'
import type { Secrets } from '@shared/descriptions/texts/secrets'
import type { ExchangeResult, Exchange } from '../attempt'
import type { Verdict } from '../outcome'
import { HttpAnswer } from './answer'
import type { Credentials } from './credentials'
import {
  type Fixed,
  Json,
  template,
  type Template,
  valueText,
  type TemplateValue,
  type TemplateValues,
} from './template'
import type { UsualAnswers } from './usual-answers'

export interface NamedVerdict extends Verdict {
  /** the values that a good answer has for later requests */
  kept?: TemplateValues
  /** the service doesn't accept the credentials: it has answered 401, redirected to the login, or refused a login */
  isLoggedOut?: boolean
  /** a count that should be 1 is higher */
  isDoubled?: true
  /** a good answer of GraphQL or JSON-RPC has only null as its result, and the request doesn't say what it expects */
  isNull?: true
}

/** Enough for the message of an error, and for the form of most answers. */
const UNCHECKED_BYTES = 64 * 1024
const ERROR_CHARS = 80
/** Only the start of a long error page is searched for its message. */
const SEARCHED_CHARS = 4_000
/** Beyond so many different errors of a request, only the status is recorded. */
const ERRORS_MAX = 100
const KEPT_CHARS_MAX = 16 * 1024
const PLACE_WORDS: Partial<Record<KeptFrom['kind'], string>> = { decodedCookie: 'cookie', following: 'word after' }
const IN_BODY: readonly KeptFrom['kind'][] = ['field', 'input', 'meta', 'link', 'following']
/** Where services put their message: plain, Google's and GraphQL's errors, and RFC 9457. */
const MESSAGE_FIELDS: FieldPath[] = [
  ['error', 'message'],
  ['errors', '0', 'message'],
  ...['message', 'error_description', 'detail', 'error', 'title', 'msg', 'reason'].map((key) => [key]),
  ['errors', '0'],
  [],
]
/** Fields whose number names something instead of counting it. */
const NO_COUNT = /(?:status|state|code|type|kind|version|id)$/i
/** Times, ids, ports and long numbers, which would make each error different. */
const VARYING =
  /\d{4}-\d\d-\d\d[T ][\d:.]+(?:Z|[+-][\d:]+)?|\b[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}\b|\b(?=[a-z_-]*\d)[\w-]{16,}|\d{5,}|(?<=\d\.)\d{3,}(?![.\d])/gi

/** Whether a status says that the request was not carried out. Any other one leaves the effect of a write open. */
const isWithoutEffect = (status: number): boolean =>
  (status >= 400 && status < 499) || [301, 307, 308, 501, 503].includes(status)

const blamesRequest = (status: number): boolean => status < 500 && status !== 408 && status !== 429

export class Judge {
  /** whether a good status is not enough, so that the whole body is needed */
  private readonly readsBody: boolean
  /** null = it is neither GraphQL nor JSON-RPC; undefined = it was not sent yet */
  private rpc: RpcKind | null | undefined
  private readonly contains: { text: string; filled: Template }[]
  private readonly has: { path: FieldPath; is: string | null; filled: Template }[]
  private readonly keep: { name: string; from: KeptFrom; sent: Template }[]
  private readonly errors = new Set<string>()

  /** @param loginPaths those of the requests for setup */
  constructor(
    private readonly request: NamedRequest,
    private readonly loginPaths: readonly string[],
    fixed: Fixed,
    private readonly secrets: Secrets,
    private readonly credentials: Credentials,
    private readonly usual?: UsualAnswers,
  ) {
    this.contains = request.contains.map((text) => ({ text, filled: template(text, fixed) }))
    this.has = request.has.map(({ path, is }) => ({ path, is, filled: template(is ?? '', fixed) }))
    const [, cookies = ''] = Object.entries(request.http?.headers ?? {}).find(([name]) => /^cookie$/i.test(name)) ?? []
    this.keep = Object.entries(request.keep).map(([name, from]) => ({
      name,
      from,
      sent: template(from.kind === 'sent' ? from.text : from.kind === 'cookies' ? cookies : '', fixed),
    }))
    this.readsBody = checksContent(request) || this.keep.some(({ from }) => IN_BODY.includes(from.kind))
  }

  /** Returns how many bytes of the answer to this sending it needs. The first one shows what kind of request it is. */
  bytesNeeded({ path, body }: Pick<Exchange, 'path' | 'body'>, contentType: string): number {
    if (this.rpc === undefined) this.rpc = recognizeRpc({ target: path, contentType, body: body ?? '' })?.kind ?? null
    return this.keptBytes
  }

  verdictOf(attempt: ExchangeResult, values: TemplateValues): NamedVerdict {
    const open = this.request.isRead ? 'fail' : 'unknown'
    if (attempt.kind === 'lost')
      return { outcome: attempt.isSent ? open : 'fail', isTimedOut: attempt.isTimedOut, error: attempt.error }
    const { status, ofProgram } = attempt
    if (ofProgram && ofProgram.outcome !== 'ok') {
      const error = this.limited(this.quoted(ofProgram.error ?? '', values) || ofProgram.outcome, ofProgram.outcome)
      return { outcome: ofProgram.outcome === 'fail' ? 'fail' : open, isTimedOut: false, error, isRequestError: false }
    }
    const answer = new HttpAnswer(attempt)
    const { ok, redirect, isSetup } = this.request
    const location = status >= 300 && status < 400 ? (answer.header('location') ?? '') : null
    const isMisled = redirect !== null && location !== null && !leadsTo(location, redirect)
    if (!ofProgram && (isMisled || !ok.some(([from, to]) => status >= from && status <= to))) {
      const isRequestError = blamesRequest(status)
      const isToLogin = location !== null && this.loginPaths.some((path) => leadsTo(location, path))
      return {
        outcome: isWithoutEffect(status) ? 'fail' : open,
        isTimedOut: false,
        error: this.limited(this.errorOfStatus(status, location, answer, values), String(status)),
        isRequestError,
        isLoggedOut: status === 401 || isToLogin || (isSetup && isRequestError),
      }
    }
    const found = this.keptFrom(answer, values) // first, because it hides the credentials even of a wrong answer
    const reported = status < 300 ? this.reportedError(answer, status, values) : null
    if (reported !== null) {
      const meant = meantStatus({ error: reported })
      const isRequestError = blamesRequest(meant)
      const isLoggedOut = meant === 401 || (isSetup && isRequestError)
      return { outcome: open, isTimedOut: false, error: reported, isRequestError, isLoggedOut }
    }
    const isWhole = (attempt.raw?.bytes.length ?? 0) < this.keptBytes
    const isComparable = status < 300 && typeof found !== 'string'
    const kept =
      this.wrongContent(answer, values) ??
      (isComparable ? this.usual?.judge(this.request, answer, isWhole) : null) ??
      found
    if (typeof kept !== 'string')
      return { outcome: 'ok', isTimedOut: false, kept, ...(this.hasNullResult(answer) && { isNull: true }) }
    const errorOf = (why: string): string => wrongAnswerError(ofProgram ? null : status, why)
    const error = this.limited(errorOf(answer.problem ?? kept), errorOf('the content is wrong'))
    return {
      outcome: isWithoutEffect(status) ? 'fail' : open,
      isTimedOut: false,
      error,
      isLoggedOut: status === 401,
      ...(this.isDoubled(answer) && { isDoubled: true }),
    }
  }

  private get keptBytes(): number {
    return this.readsBody || this.rpc ? Infinity : UNCHECKED_BYTES
  }

  /** Returns the error of GraphQL or JSON-RPC in an answer; null = it has none that the request doesn't expect. */
  private reportedError(answer: HttpAnswer, status: number, values: TemplateValues): string | null {
    const type = answer.header('content-type') ?? ''
    if (!this.rpc && !isGraphqlAnswer(type)) return null
    const error = gravestError(findRpcErrors(this.rpc ?? null, type, answer.text).filter((one) => !this.expects(one)))
    if (!error) return null
    return this.limited(rpcErrorText(status, error, this.quoted(error.message, values)), rpcErrorText(status, error))
  }

  /** A request allows an error with `okErrors`, and requires one with a `has` such as `errors[0].message`. */
  private expects({ code, field, at }: RpcError): boolean {
    const { okErrors = [], has } = this.request
    const isAllowed = okErrors.some((one) => one === 'any' || one === code || `${field}.`.startsWith(`${one}.`))
    const requiresError = ({ path, is }: FieldCheck): boolean =>
      at.every((step, index) => path[index] === step) && is !== 'null' && !(path.at(-1) === 'length' && is === '0')
    return isAllowed || has.some(requiresError)
  }

  private hasNullResult(answer: HttpAnswer): boolean {
    return Boolean(this.rpc) && !checksContent(this.request) && isNullResult(answer.text)
  }

  private isDoubled(answer: HttpAnswer): boolean {
    return this.has.some(
      ({ path, is }) => is === '1' && !NO_COUNT.test(path.at(-1) ?? '') && Number(answer.field(path)) >= 2,
    )
  }

  private errorOfStatus(status: number, location: string | null, answer: HttpAnswer, values: TemplateValues): string {
    if (location) return `${status} redirect to ${this.quoted(location.split(/[?#]/)[0]!, values)}`
    if (location !== null && this.request.redirect !== null) return wrongAnswerError(status, 'Location is missing')
    if (status < 400) return wrongAnswerError(status, `${this.request.ok.map(statusText).join(' or ')} was expected`)
    const said = this.quoted(messageIn(answer), values).replace(new RegExp(`^${status}\\b[ :-]*`), '')
    return `${status} ${said || (STATUS_CODES[status] ?? '')}`.trim()
  }

  /** Returns the first check that the answer fails; null if there is none. */
  private wrongContent(answer: HttpAnswer, values: TemplateValues): string | null {
    for (const { path, is, filled } of this.has) {
      const found = answer.field(path)
      if (found === undefined && is === 'null' && answer.field(path.slice(0, -1)) instanceof Json) continue
      if (found === undefined || (found === null && is === null)) return lacking(answer, path)
      if (is === null || isEqual(found, filled(values))) continue
      // The value is that of another request, so it would be different each time.
      if (namesIn(is).length > 0) return `${pathText(path)} is not ${is}`
      const shown = this.quoted(found === null ? 'null' : valueText(found), values)
      return `${pathText(path)} is ${typeof found === 'string' ? `"${shown}"` : shown}`
    }
    for (const path of this.request.lacks ?? []) {
      if (answer.json === undefined && (answer.text !== '' || answer.problem)) return lacking(answer, path)
      if (answer.field(path) !== undefined) return `${pathText(path) || 'the value'} is present`
    }
    const absent = this.contains.find(({ filled }) => !answer.text.includes(filled(values)))
    return absent ? `the answer lacks "${absent.text.slice(0, ERROR_CHARS)}"` : null
  }

  /** Returns the values to keep, or why one of them can't be kept. */
  private keptFrom(answer: HttpAnswer, values: TemplateValues): TemplateValues | string {
    if (this.keep.length === 0) return NOTHING
    const kept = new Map<string, TemplateValue>()
    for (const { name, from, sent } of this.keep) {
      const value =
        from.kind === 'sent'
          ? sent(values)
          : from.kind === 'field'
            ? answer.field(from.path)
            : answer.at(from, sent(values))
      if (value === undefined || value === null || (value === '' && from.kind !== 'sent' && from.kind !== 'cookies'))
        return 'name' in from
          ? `the ${PLACE_WORDS[from.kind] ?? from.kind} ${from.name} is missing`
          : lacking(answer, 'path' in from ? from.path : [])
      this.credentials.note(name, value)
      if (valueText(value).length > KEPT_CHARS_MAX) return `${name} is too long to keep`
      kept.set(name, value)
    }
    return kept
  }

  /**
   * Returns the words of a service for a record: short, without secrets, and the same for the same cause. The values of
   * the request become their placeholders again, which also hides tokens and passwords from lists.
   */
  private quoted(text: string, values: TemplateValues): string {
    const scrubbed = this.secrets.scrub(text).slice(0, SEARCHED_CHARS)
    const line = withPlaceholders(scrubbed, values).trim().split('\n')[0]!
    const short = line.replace(
      /(\$\{[^{}]*\})|[^$]+/g,
      (part, placeholder) => placeholder ?? part.replace(VARYING, '…'),
    )
    const plain = short.replace(/[\s\p{Cc}]+/gu, ' ').trim()
    return plain.length > ERROR_CHARS ? `${[...plain].slice(0, ERROR_CHARS).join('')}…` : plain
  }

  private limited(error: string, general: string): string {
    if (this.errors.size < ERRORS_MAX) this.errors.add(error)
    return this.errors.has(error) ? error : general
  }
}

const NOTHING: TemplateValues = new Map()

/** Replaces each value that stands as a word in a text by its placeholder, also where it is encoded. */
export function withPlaceholders(text: string, values: TemplateValues): string {
  const names = new Map<string, string>()
  for (const [name, value] of values) {
    const plain = valueText(value)
    for (const form of [plain, JSON.stringify(plain).slice(1, -1), encodeURIComponent(Buffer.from(plain).toString())])
      if (form !== '' && text.includes(form)) names.set(form, name)
  }
  if (names.size === 0) return text
  const forms = [...names.keys()].toSorted((a, b) => b.length - a.length).map(literally)
  const pattern = new RegExp(String.raw`\$\{[^{}]*\}|(?<!\w|\d\.)(?:${forms.join('|')})(?!\w|\.\d)`, 'g')
  return text.replace(pattern, (form) => (names.has(form) ? `\${${names.get(form)}}` : form))
}

function messageIn(answer: HttpAnswer): string {
  if (answer.json !== undefined)
    return MESSAGE_FIELDS.map((path) => answer.field(path)).find((value) => typeof value === 'string') ?? ''
  const { text } = answer
  if (text.includes('\uFFFD') || text.includes('\0')) return ''
  if (!/^\s*[<{[]/.test(text)) return text
  const page = text.slice(0, SEARCHED_CHARS)
  const inTag = (tag: string): string | undefined => new RegExp(`<${tag}(?: [^<>]*)?>([^<]+)<`, 'i').exec(page)?.[1]
  return inTag('h1') ?? inTag('pre') ?? inTag('message') ?? inTag('title') ?? ''
}

const lacking = (answer: HttpAnswer, path: FieldPath): string =>
  answer.json === undefined ? 'the answer is not JSON' : `${pathText(path) || 'the value'} is missing`

/** Values are compared as texts, since a CSV file has no types. A number equals its other spellings, such as 1.50. */
function isEqual(found: TemplateValue | null, expected: string): boolean {
  if (typeof found === 'number') return expected.trim() !== '' && found === Number(expected)
  return (found instanceof Json ? found.text : String(found)) === expected
}

const statusText = ([from, to]: [number, number]): string =>
  from === to ? String(from) : to - from === 99 && from % 100 === 0 ? `${from / 100}xx` : `${from}-${to}`
