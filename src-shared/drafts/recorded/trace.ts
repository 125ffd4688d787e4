/** Follows a recording from its start, and finds for each value of each request where it came from. */
import { cookiesIn, setCookieOf } from '../../descriptions/named/cookies'
import { isPasswordName } from '../../descriptions/texts/secret-names'
import { isOfSession, isWhollySecret, mayBeSecret } from '../credentials'
import { looksDestructive } from '../destructive'
import { type DraftOperation, toDraftOperation, routeOf } from '../operation'
import { secretFor } from '../../descriptions/texts/found-secrets'
import { JWT } from '../../descriptions/texts/unnamed-secrets'
import { type Answered, headersOf, isPage } from './exchange'
import { madeFor, type Making } from './made'
import { type Offer, offersOf } from './offers'
import { type RequestRole, requestRole } from './roles'
import { type SentField, type Filling, type Sent, sentOf } from './sent'
import {
  isCredentialName,
  isCsrfName,
  isDate,
  isIdName,
  isSessionName,
  isIdWord,
  looksRandom,
  nounOf,
  nounOfPath,
  slugOf,
  wordsOf,
} from '../../descriptions/texts/words'

/** A recorded request, with what is known about it. */
export interface TracedRequest {
  index: number
  exchange: Answered
  sent: Sent
  operation: DraftOperation
  role: RequestRole
  /** what its path is about */
  noun: string
  isDestructive: boolean
  /** the same for its repeats with other values */
  route: string
  /** the route of the login that holds after it; '' = none */
  session: string
  origins: Map<SentField, Origin>
  /** whether it has sent cookies, or may have */
  hasCookies: boolean
  /** the request whose answer has completed those cookies; `earlier` = a login before the recording */
  cookiesOf: TracedRequest | 'earlier' | null
  /** what its answer has, by `valueLocation` */
  places: Map<string, Offer>
}

export type ValueSource = Offer & { step: TracedRequest }

export type Origin =
  | { kind: 'kept'; source: ValueSource }
  /** `secret` is typed or configured. `lost` is a value of a session that no recorded answer has */
  | { kind: 'made' | 'secret' | 'lost'; filling: Filling }
  /** an id that no recorded answer has, or another such value that may be a secret */
  | { kind: 'fixed' | 'random' }

/** Names the place of a value, which is the same in the repeats of a route. Their made-up texts differ. */
export const valueLocation = ({ from, name }: Pick<Offer, 'from' | 'name'>): string =>
  typeof from === 'string' && from.includes('${') ? `made ${name}` : JSON.stringify(from)

/** Who else a user is called in the name of a field. */
const USER = /^(?:author|owner|assignee|creator|sender|recipient|customer|account|member)$/

export class Trace {
  readonly steps: TracedRequest[] = []
  /** of the titles and names that requests have created */
  readonly slugs = new Set<string>()
  /** by noun and value: the first answer that had it */
  private readonly sources = new Map<string, ValueSource>()
  /** by their recorded values: names and passwords that are made up anew */
  private readonly made = new Map<string, ValueSource>()
  /** the values of all cookies, and all passwords, so that none is copied from another field */
  private readonly secrets = new Map<string, string>()
  /** the CSRF token of the last page that had one, or the last page whose text wasn't recorded */
  private lastPage: ValueSource | TracedRequest | null = null
  private session = ''
  private cookiesOf: TracedRequest | null = null
  private readonly cookieNames = new Set<string>()
  /** cookies for one message, such as "Saved", which the next page clears */
  private readonly passing = new Set<string>()

  /** @param lacksCookies whether the recording may have been stripped of its cookies */
  constructor(
    exchanges: readonly Answered[],
    private readonly lacksCookies: boolean,
  ) {
    for (const { method, answer, url } of exchanges)
      if (method === 'GET' && !looksDestructive({ method, path: url.pathname, headers: {}, body: null }))
        for (const { name, isCleared } of headersOf(answer, 'set-cookie').map(setCookieOf))
          if (isCleared && !isSessionName(name)) this.passing.add(name)
    for (const exchange of exchanges) this.add(exchange)
  }

  private add(exchange: Answered): void {
    const { url } = exchange
    const sent = sentOf(exchange)
    const asRecorded = sent.write(() => undefined)
    const [operation, isDestructive] = [toDraftOperation(asRecorded), looksDestructive(asRecorded)]
    const cookies = cookiesIn(headersOf(exchange, 'cookie').join('; '))
    const addsCookie = this.cookiesSetBy(exchange).some((name) => !cookies.has(name) && !this.cookieNames.has(name))
    const guessed = requestRole(exchange, sent.fields, operation, { isLoggedIn: this.session !== '', addsCookie })
    const role = isDestructive && guessed !== 'read' ? 'write' : guessed
    for (const [name, value] of cookies) if (looksRandom(value)) this.secrets.set(value, name)
    const isOfEarlierLogin =
      role !== 'login' && [...cookies.keys()].some((name) => isCredentialName(name) && !isCsrfName(name))
    const step: TracedRequest = {
      ...{ index: this.steps.length, exchange, sent, operation, role, isDestructive, route: '', session: this.session },
      noun: role === 'login' || role === 'signUp' ? 'user' : nounOfPath(url.pathname),
      origins: new Map(),
      hasCookies: cookies.size > 0 || this.lacksCookies,
      cookiesOf: this.cookiesOf ?? (isOfEarlierLogin ? 'earlier' : null),
      places: new Map(),
    }
    this.steps.push(step)
    this.findOrigins(step)
    step.route = routeOfStep(step)
    this.noteCookies(step)
    this.noteOffers(step)
  }

  private findOrigins(step: TracedRequest): void {
    const { fields } = step.sent
    for (const { name, value } of fields) if (isPasswordName(name) && value.length >= 4) this.secrets.set(value, name)
    const { role, noun, exchange } = step
    const making: Making = {
      role,
      noun,
      method: exchange.method,
      last: fields.findLast(({ place }) => place === 'path'),
    }
    const madeHere = new Map<string, Filling>()
    const mayReuse = this.reuseIn(step)
    for (const field of fields.filter(({ value }) => value !== '')) {
      const before = this.madeBefore(field)
      const source =
        this.sourceOf(field, step) ?? (before && mayReuse(field, before) ? before : this.csrfTokenFor(field))
      const filling = source ? undefined : (madeHere.get(madeKeyOf(field)) ?? madeFor(field, making))
      // A short value may be in another field by chance.
      if (filling && field.value.length >= 6) madeHere.set(madeKeyOf(field), filling)
      const origin: Origin | undefined = source
        ? { kind: 'kept', source }
        : filling
          ? { kind: 'made', filling }
          : this.unknownOrigin(field, step)
      if (origin) step.origins.set(field, origin)
    }
  }

  /** Returns a test for whether a field means the value that an earlier request has made up. */
  private reuseIn(step: TracedRequest): (field: SentField, made: ValueSource) => boolean {
    const { role, sent } = step
    if (role === 'signUp') return () => false
    // Another account can have the same password as one that was created.
    if (role === 'login') {
      const isOwn = sent.fields.some((one) => !isPasswordName(one.name) && this.madeBefore(one)?.step.role === 'signUp')
      return () => isOwn
    }
    // An id from a list may be that of another row, which can't have the same title.
    const isOfList = sent.fields.some((one) => one.place === 'path' && this.sourceOf(one, step)?.kind === 'listed')
    return ({ place }, made) => !isOfList || place !== 'body' || made.step.role === 'signUp'
  }

  private sourceOf(field: SentField, step: TracedRequest): ValueSource | undefined {
    return keysOf(field, step)
      .map((key) => this.sources.get(key))
      .find((source) => source && (step.isDestructive || !source.step.isDestructive))
  }

  /** A user may be called `admin` or `orders`, so a segment of a path counts only after one such as `users`. */
  private madeBefore(field: SentField): ValueSource | undefined {
    const { place, name } = field
    const isInPath = place === 'path' || place === 'text'
    const fits = isInPath
      ? /^(?:\w+s|user|u|profile|author)$/.test(name)
      : place !== 'header' || /^(?:username|password)$/.test(name)
    return fits ? this.made.get(madeKeyOf(field)) : undefined
  }

  /** A page can have a token for each form, or may be missing from the recording. */
  private csrfTokenFor({ place, name, value }: SentField): ValueSource | undefined {
    const page = this.lastPage
    if (page === null || !isCsrfName(name) || value.length < 8) return undefined
    if ('from' in page) return page
    const source: ValueSource = { value, from: { input: name }, name: 'csrf', nouns: [], kind: 'token', step: page }
    return place === 'body' ? source : undefined
  }

  private unknownOrigin({ place, name, value }: SentField, { role }: TracedRequest): Origin | undefined {
    const own = place === 'path' ? '' : name
    const known = this.secrets.get(value)
    const isTyped =
      isPasswordName(own) ||
      (known !== undefined && isPasswordName(known) && place === 'body' && !/user|login|mail/i.test(own))
    if (isTyped && !/^(?:true|false|on|off)$/.test(value))
      return { kind: 'secret', filling: { text: secretFor(known ?? own) } }
    if (isOfSession(own, value) || value.search(JWT) === 0 || (known !== undefined && !isPasswordName(known)))
      return { kind: 'lost', filling: { text: secretFor(own || known || 'token') } }
    if (isWhollySecret(own, value)) return { kind: 'secret', filling: { text: secretFor(own || 'api_key') } }
    const isNamedAsId = place === 'path' || (place !== 'header' && isIdName(name))
    if (isNamedAsId && isIdWord(value) && !isDate(value)) return role === 'login' ? undefined : { kind: 'fixed' }
    return mayBeSecret('', value) ? { kind: 'random' } : undefined
  }

  private cookiesSetBy({ answer }: Answered): string[] {
    const set = headersOf(answer, 'set-cookie').map(setCookieOf)
    return set.flatMap(({ name, isCleared }) => (isCleared || this.passing.has(name) ? [] : name))
  }

  /**
   * A login begins new cookies, and so does an answer that adds one. A cookie that only changes its value doesn't,
   * since some frameworks rewrite theirs in every answer.
   */
  private noteCookies(step: TracedRequest): void {
    const names = this.cookiesSetBy(step.exchange)
    if (step.isDestructive) {
      if (!/(?:log|sign).?(?:out|off)|session/i.test(step.route)) return
      ;[this.session, this.cookiesOf] = ['', null]
      return this.cookieNames.clear()
    }
    const isLogin =
      step.role === 'login' ||
      (step.role === 'signUp' && this.session === '' && (names.length > 0 || this.lacksCookies))
    if (isLogin) step.session = this.session = step.route
    if (isLogin || names.some((name) => !this.cookieNames.has(name))) this.cookiesOf = step
    for (const name of names) this.cookieNames.add(name)
  }

  private noteOffers(step: TracedRequest): void {
    const { sent, origins, role, noun, exchange } = step
    for (const [field, origin] of origins) if (origin.kind === 'made') this.noteMade(field, origin.filling, step)
    // An answer that repeats a value of its request is not where the value comes from.
    const repeated = new Set(sent.fields.flatMap((field) => keysOf(field, step)))
    const offers = offersOf(exchange.answer, { noun, isRead: role === 'read', slugs: this.slugs })
    for (const offer of offers) {
      step.places.set(valueLocation(offer), offer)
      for (const key of offer.nouns.map((one) => `${one}:${offer.value}`))
        if (!repeated.has(key) && (this.sources.get(key)?.step.isDestructive ?? true))
          this.sources.set(key, { ...offer, step })
    }
    if (step.isDestructive || exchange.answer.status >= 300 || !isPage(exchange.answer)) return
    // Rails accepts the token of its meta tag for every form.
    const tokens = offers.filter(
      ({ from }) => /^\{"(?:meta|input)"/.test(JSON.stringify(from)) && isCsrfName(JSON.stringify(from)),
    )
    const token = tokens.find(({ value }) => looksRandom(value))
    if (token) this.lastPage = { ...token, step }
    else if (!exchange.answer.body && role === 'read') this.lastPage = step
  }

  private noteMade(field: SentField, { text }: Filling, step: TracedRequest): void {
    const isPassword = isPasswordName(field.name)
    const isId = field.place === 'path' || isIdName(field.name)
    const name = isPassword ? 'password' : isId ? `${step.noun}_id` : wordsOf(field.name).join('_')
    const source: ValueSource = {
      value: field.value,
      from: text,
      name,
      nouns: [],
      kind: isPassword ? 'token' : 'id',
      step,
    }
    if (!step.places.has(valueLocation(source))) step.places.set(valueLocation(source), source)
    if (field.place === 'header' || step.isDestructive) return
    if (isId) for (const key of keysOf(field, step).filter((one) => !/^:\d+$/.test(one))) this.sources.set(key, source)
    else if (this.made.get(madeKeyOf(field))?.step !== step) this.made.set(madeKeyOf(field), source)
    if (!isPassword && slugOf(field.value) !== '') this.slugs.add(slugOf(field.value))
  }
}

/** A test user often has its name as its password. */
const madeKeyOf = ({ name, value }: SentField): string => `${isPasswordName(name)}:${value}`

/** Returns the keys under which an answer would have offered the value of a field. */
function keysOf({ place, name, parent, value }: SentField, step: TracedRequest): string[] {
  const own = nounOf(name)
  const noun = own === 'parent' ? step.noun : own || (place === 'path' ? '' : nounOf(parent ?? ''))
  const isOfPath = own === '' && place !== 'path' && isIdName(name)
  const nouns = [noun, isOfPath ? step.noun : '', USER.test(noun) ? 'user' : ''].filter(Boolean)
  return [...nouns, ''].map((one) => `${one}:${value}`)
}

function routeOfStep({ exchange, sent, origins, isDestructive }: TracedRequest): string {
  const isVarying = (field: SentField): boolean => field.place === 'path' && (origins.has(field) || isDate(field.value))
  const request = sent.write((field) => (isVarying(field) ? { text: '*' } : undefined))
  return [exchange.url.origin, routeOf(request), isDestructive].join(' ')
}
