/** Drafts a named request for each operation of an OpenAPI file. */
import { message } from '../../languages/message'
import { pathText } from '../../descriptions/named/request'
import { isPasswordName } from '../../descriptions/texts/secret-names'
import { accountRoleOf, USER_FIELD } from '../accounts'
import { mayBeSecret, withoutCredentials, withoutInnerCredentials } from '../credentials'
import { dataOf, fieldsOf, isWrittenNumber, textOf } from '../data'
import { looksDestructive } from '../destructive'
import { emptyRequest, findingsIn, IMPORTED_MAX, named, placeholderName, queryOf } from '../imported'
import { Needs } from '../needs'
import { isSecret, secretFor } from '../../descriptions/texts/found-secrets'
import { isLocalServer, isOtherServer, mainServerOf, requestOrigin, remoteHostOf } from '../servers'
import type { DraftRequest, DraftSource, DraftContent } from '../types'
import { nameByPath } from '../writing'
import { withoutPlaceholders } from '../../descriptions/texts/names'
import { madeFor, PASSWORD } from '../recorded/made'
import { nounOfPath } from '../../descriptions/texts/words'
import { OpenApiDocument } from './document'
import { type IdSource, IdSources, isCreating, normalizeName } from './ids'
import { exampleOf, operationLine, type ApiOperation, operationsOf, urlsOf } from './operations'
import { fits, type SampleLeaf, ValueSampler } from './samples'
import { schemaOf } from './schemas'
import { addBody, put, serialized } from './sent'
import { credentialsOf, type ApiLogin, loginOf, TOKEN, usesLogin } from './security'

const { doubts: say, leftOut: omitted } = message.importers

/** A run hides its credentials wherever they appear, so this differs from all other samples. */
const SAMPLE_SECRET = 'made-up-secret'
/** OpenAPI ignores parameters with the first three names, and the client sets the others. */
const OWN_HEADER = /^(?:accept|content-type|authorization|content-length|host)$/i

export const looksLikeOpenApi = (text: string): boolean =>
  /(?:^|[{,"])["']?(?:openapi|swagger)["']? ?:\s{0,20}["']?\d/m.test(text)

/** @throws FaultlineError `usage` for a file that can't be read */
export function readOpenApi(source: DraftSource): DraftContent | null {
  const written = fieldsOf(dataOf(source))
  if (textOf(written.openapi ?? written.swagger) === '') return null
  const document = new OpenApiDocument(source, written)
  const all = operationsOf(document)
  const operations = all.slice(0, IMPORTED_MAX).map((read) => read())
  const { servers, main } = serversOf(document, operations)
  const reasons = operations.map((operation) =>
    isOtherServer(servers.get(operation)!, main) ? 'otherHost' : reasonToLeaveOut(document, operation),
  )
  const drafted = operations.filter((_, index) => reasons[index] === null)
  const requests = new Drafter(document, drafted)
    .requests()
    .map((request, index) => ({ ...request, origin: requestOrigin(servers.get(drafted[index]!)!, main) }))
  const remote = remoteHostOf(main)
  const leftOut = [
    ...(remote === null ? [] : [omitted.server(remote)]),
    ...(['deprecated', 'otherHost', 'upload', 'otherBody', 'otherMethod'] as const).flatMap((reason) =>
      named(omitted[reason], operations.filter((_, index) => reasons[index] === reason).map(operationLine)),
    ),
    ...(all.length > IMPORTED_MAX ? [omitted.unread(all.length - IMPORTED_MAX, IMPORTED_MAX)] : []),
    ...named(omitted.references, [...document.unresolved]),
  ]
  return findingsIn(source, requests, leftOut)
}

function reasonToLeaveOut(document: OpenApiDocument, { method, body, isDeprecated }: ApiOperation) {
  if (isDeprecated) return 'deprecated'
  if (method === 'TRACE' || method === 'QUERY') return 'otherMethod'
  if (body === null || /json|^\*\/\*|urlencoded|^text\/(?!xml)/.test(body.type)) return null
  if (typeof exampleOf(document, body.media) === 'string' && /xml/.test(body.type)) return null
  if (!body.type.startsWith('multipart/form-data')) return /xml|yaml/.test(body.type) ? 'otherBody' : 'upload'
  const { properties, required } = schemaOf(document, body.media.schema)
  const files = Object.keys(properties).filter((name) => isFile(document, properties[name]))
  return files.some((name) => required.length === 0 || required.includes(name)) ? 'upload' : null
}

function isFile(document: OpenApiDocument, written: unknown): boolean {
  const schema = schemaOf(document, written)
  const { format, contentMediaType } = schema.type === 'array' ? schemaOf(document, schema.items) : schema
  return format === 'binary' || contentMediaType !== undefined
}

/** The main server is that of the whole file, unless all operations have their own. */
function serversOf(document: OpenApiDocument, operations: readonly ApiOperation[]) {
  const serverIn = (url: string): string => URL.parse(url)?.origin ?? ''
  const urls = urlsOf(document.root.servers)
  const [ofFile, alternatives] = [serverIn(bestOf(urls)), new Set(urls.map(serverIn))]
  const serverOf = (own: string): string => (!isLocalServer(own) && alternatives.has(own) ? ofFile : own)
  const servers = new Map(operations.map((one) => [one, serverOf(serverIn(bestOf(one.servers)))]))
  const all = [...servers.values()]
  return { servers, main: all.includes(ofFile) ? ofFile : mainServerOf(all) }
}

/** Of the URLs of servers, one on this computer is the best. */
const bestOf = (urls: readonly string[]): string => urls.find(isLocalServer) ?? urls[0] ?? '/'

class Drafter {
  private readonly drafts: Map<ApiOperation, DraftRequest>
  /** the names in the body of each POST */
  private readonly fields: Map<ApiOperation, string[]>
  private readonly ids: IdSources
  private readonly login: ApiLogin | null
  private readonly needs = new Needs<ApiOperation>()
  /** the placeholders, by the operation that keeps them and their place in its answer */
  private readonly kept = new Map<string, string>()
  private readonly names = new Set([TOKEN])
  /** the fields that each operation sends, by name, with their values */
  private readonly sent = new Map<ApiOperation, Map<string, unknown>>()
  /** what is kept as it was sent, which is known only when all requests are drafted */
  private readonly keptAsSent: { operation: ApiOperation; field: string; name: string }[] = []

  constructor(
    private readonly document: OpenApiDocument,
    operations: readonly ApiOperation[],
  ) {
    this.drafts = new Map(operations.map((one) => [one, { ...emptyRequest(one.method), keep: {} }]))
    this.fields = new Map(operations.filter(isCreating).map((one) => [one, this.fieldsSentBy(one)]))
    // A request that may never be sent can't give an id.
    const givers = operations.filter(
      (one) =>
        /^(?:GET|POST)$/.test(one.method) &&
        !looksDestructive({ ...one, headers: {}, body: null, titles: titlesOf(one) }),
    )
    this.ids = new IdSources(givers, (one) => this.fields.get(one) ?? [])
    const login = loginOf(document, operations, (one) => this.fields.get(one) ?? [])
    const isNeeded = operations.some((one) => credentialsOf(document, one, true).some(usesLogin))
    this.login = isNeeded ? login : null
  }

  requests(): DraftRequest[] {
    if (this.login) this.addLogin(this.login)
    for (const [operation, request] of this.drafts) this.addCredentials(operation, request)
    for (const [operation, request] of this.drafts) this.fill(operation, request)
    for (const { operation, field, name } of this.keptAsSent) {
      const value = textOf(this.sent.get(operation)?.get(field))
      // Without a placeholder, the text would mean a field of the answer.
      const { keep, doubts } = this.drafts.get(operation)!
      keep![name] = value.includes('${') ? value : pathText([field])
      if (!value.includes('${')) doubts.push(say.guessedField(field))
    }
    return [...this.drafts.values()]
  }

  private fieldsSentBy({ body }: ApiOperation): string[] {
    const names: string[] = []
    const sampler = new ValueSampler(this.document, false, ({ name, depth }) => depth <= 2 && names.push(name))
    if (body) sampler.valueOf(body.media.schema, '', exampleOf(this.document, body.media))
    return names
  }

  private roleOf(operation: ApiOperation) {
    return accountRoleOf(operation.method, operation.path, this.fields.get(operation) ?? [])
  }

  private addLogin({ operation, token, isGuessed, signUp }: ApiLogin): void {
    const request = Object.assign(this.drafts.get(operation)!, { isSetup: true })
    request.keep![TOKEN] = pathText(token)
    if (isGuessed) request.doubts.push(say.guessedField(pathText(token)))
    if (!signUp) return
    this.drafts.get(signUp.operation)!.isSetup = this.needs.add(operation, signUp.operation)
    request.doubts.push(say.newAccount)
  }

  private addCredentials(operation: ApiOperation, request: DraftRequest): void {
    for (const credential of credentialsOf(this.document, operation, this.login !== null)) {
      if (usesLogin(credential) && !this.needs.add(operation, this.login!.operation)) continue
      if (credential.in === 'nowhere') request.doubts.push(credential.doubt)
      else if (credential.in === 'basic') request.basicAuth = credential.value
      else put(request, credential.in, credential.name, credential.value)
    }
  }

  private fill(operation: ApiOperation, request: DraftRequest): void {
    const { document } = this
    const inPath = new Map<string, string>()
    const sampler = new ValueSampler(document, !isCreating(operation), (leaf) => this.valueFor(leaf, operation, inPath))
    const path = this.pathOf(operation, inPath)
    for (const parameter of operation.parameters) {
      const [name, place] = [textOf(parameter.name), parameter.in]
      if (parameter.required !== true || (place !== 'query' && place !== 'header' && place !== 'cookie')) continue
      if (place === 'header' && OWN_HEADER.test(name)) continue
      const value = sampler.valueOf(parameter.schema, name, exampleOf(document, parameter))
      for (const [key, text] of serialized(name, value, parameter)) put(request, place, key, text)
    }
    if (operation.body && (operation.body.isRequired || !/^(?:GET|HEAD|DELETE)$/.test(operation.method))) {
      const { type, media } = operation.body
      const isUnknown = media.schema === undefined || Object.keys(document.at(media.schema)).length === 0
      const example = exampleOf(document, media) ?? (isUnknown ? {} : undefined)
      if (isUnknown && exampleOf(document, media) === undefined) request.doubts.push(say.unknownBody)
      addBody(request, type, sampler.valueOf(media.schema, '', example))
    }
    if (sampler.isCut) request.doubts.push(say.cutBody)

    const base = URL.parse(bestOf(operation.servers), 'http://localhost')?.pathname ?? ''
    request.path = `${base.replace(/^[^/].*|\/+$/, '')}${path}${request.path}`
    request.name = nameOf(operation)
    request.titles = titlesOf(operation)
    request.ok = operation.statuses.includes('2xx') ? [] : operation.statuses.map((one) => Number(one) || one)
  }

  /** @param values gets the value of each parameter, by its plain name; `id` is the last one */
  private pathOf(operation: ApiOperation, values: Map<string, string>): string {
    const path = withoutPlaceholders(operation.path.split('#')[0]!).replace(
      /(?<!\$)\{([^{}]+)\}/g,
      (_, name: string) => {
        const sources = [...this.ids.ofPath(operation, name), ...this.accountSources(name)]
        const source = sources.find((one) => this.needs.add(operation, one.operation))
        const value = source ? this.placeholderFor(source) : this.fixedValue(operation, name)
        values.set(normalizeName(name), value).set('id', value)
        return value
      },
    )
    return path.replace(/\p{Cc}/gu, '')
  }

  /** `{username}` is the name with which the run has signed up. */
  private accountSources(name: string): IdSource[] {
    const operation = this.login?.signUp?.operation
    const sent =
      operation &&
      this.fields.get(operation)!.find((one) => USER_FIELD.test(one) && normalizeName(one) === normalizeName(name))
    return sent ? [{ operation, from: { sent }, name: sent }] : []
  }

  private fixedValue(operation: ApiOperation, name: string): string {
    const parameter = operation.parameters.find((one) => one.in === 'path' && one.name === name) ?? {}
    const sampler = new ValueSampler(this.document, false, ({ value, isMadeUp }) =>
      isMadeUp ? value : withoutCredentials(name, textOf(value)),
    )
    const value = textOf(sampler.valueOf(parameter.schema, name, exampleOf(this.document, parameter)))
    if (schemaOf(this.document, parameter.schema).enum === undefined)
      this.drafts.get(operation)!.doubts.push(say.fixedParameter(name))
    return queryOf([['', value]]).slice(1)
  }

  /** Makes the source keep the value. */
  private placeholderFor({ operation, from, name: wanted, isGuessed }: IdSource): string {
    const key = `${operationLine(operation)} ${JSON.stringify(from)}`
    if (this.kept.has(key)) return this.kept.get(key)!
    const name = placeholderName(wanted, this.names)
    const { keep, doubts } = this.drafts.get(operation)!
    if ('sent' in from) this.keptAsSent.push({ operation, field: from.sent, name })
    else keep![name] = 'field' in from ? pathText(from.field) : from
    if (isGuessed) doubts.push(say.guessedField(String(keep![name])))
    if ('field' in from && from.field.includes('0')) doubts.push(say.firstOfList(name))
    this.kept.set(key, `\${${name}}`)
    return `\${${name}}`
  }

  private valueFor(leaf: SampleLeaf, operation: ApiOperation, inPath: ReadonlyMap<string, string>): unknown {
    const value =
      this.accountValueFor(leaf, operation) ?? this.idFor(leaf, operation, inPath) ?? this.ownValueFor(leaf, operation)
    const sent = this.sent.get(operation) ?? new Map<string, unknown>()
    if (!sent.has(leaf.name)) this.sent.set(operation, sent.set(leaf.name, value))
    return value
  }

  /** A login uses the account that the sign-up has created, or else one that the environment names. */
  private accountValueFor({ name, schema }: SampleLeaf, operation: ApiOperation): string | undefined {
    const isPassword = isPasswordName(name) && (schema.type ?? 'string') === 'string'
    if (operation !== this.login?.operation)
      return isPassword && this.roleOf(operation) !== 'login' ? PASSWORD : undefined
    const { user, signUp } = this.login
    if (isPassword) return signUp ? PASSWORD : secretFor('password')
    if (name === 'grant_type') return 'password'
    if (name !== user) return undefined
    if (!signUp) return secretFor('api_user')
    return this.placeholderFor({ operation: signUp.operation, from: { sent: signUp.user }, name: signUp.user })
  }

  /** A body repeats the ids of the path. `PUT /pets` has the id only in its body. */
  private idFor(
    { name, depth, value }: SampleLeaf,
    operation: ApiOperation,
    inPath: ReadonlyMap<string, string>,
  ): unknown {
    const isSubject = normalizeName(name) === 'id' && depth === 1 && !isCreating(operation)
    const repeated =
      isSubject || (normalizeName(name) !== 'id' && depth <= 2) ? inPath.get(normalizeName(name)) : undefined
    if (repeated !== undefined) return repeated.startsWith('${') ? repeated : value
    const sources = this.ids.ofField(operation, isSubject ? `${nounOfPath(operation.path)}Id` : name)
    const source = sources.find((one) => this.needs.add(operation, one.operation))
    return source ? this.placeholderFor(source) : isSubject ? value : undefined
  }

  private ownValueFor({ name, schema, value, isMadeUp, depth }: SampleLeaf, operation: ApiOperation): unknown {
    if (schema.enum !== undefined || schema.const !== undefined)
      return typeof value === 'string' ? withoutInnerCredentials(name, value) : value
    const { doubts } = this.drafts.get(operation)!
    const isWrite = /^(?:POST|PUT|PATCH)$/.test(operation.method)
    // An update of one thing must not give it the name of another, so it gets fresh values too.
    const role = this.roleOf(operation) ?? (isWrite ? 'creation' : 'read')
    const field = {
      name,
      value: textOf(value),
      isNumber: typeof value === 'number' || isWrittenNumber(value),
      parent: depth > 1 ? 'other' : undefined,
    }
    const made = madeFor(
      { ...field, place: depth > 0 ? 'body' : 'query' },
      { role, noun: nounOfPath(operation.path), method: operation.method, last: undefined },
    )
    if (made && (field.isNumber || schema.format === 'uuid' || fits(filled(made.text), schema))) return made.text
    if (made) doubts.push(say.notUnique(name))
    if (typeof value !== 'string') return value
    if (!isMadeUp) {
      const safe = withoutCredentials(name, value)
      if (mayBeSecret(name, safe)) doubts.push(message.drafts.doubts.random(name || null))
      return safe
    }
    if (isSecret(name, value)) {
      doubts.push(say.sampleSecret(name))
      return SAMPLE_SECRET
    }
    if (!fits(value, schema)) doubts.push(say.pattern(name))
    return value
  }
}

const titlesOf = (operation: ApiOperation): string[] => [
  ...(operation.id ? [nameOf(operation)] : []),
  operation.summary,
]

/** FastAPI appends the path and the method to the name of the function. */
function nameOf({ id, method, path }: ApiOperation): string {
  const suffix = `${path.replace(/\W/g, '_')}_${method.toLowerCase()}`
  const own = id.endsWith(suffix) ? id.slice(0, -suffix.length) : id
  return /[a-z]/i.test(own) ? own : nameByPath(method, path)
}

/** Returns a text of the length that it has when it is sent. */
const filled = (text: string): string =>
  text.replaceAll('${uuid}', '0'.repeat(36)).replaceAll('${run}', 'r1234abcd').replaceAll('${counter}', '123456')
