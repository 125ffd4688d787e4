/** Lists the operations of a document, each with all that it inherits and refers to. */
import type { FieldPath } from '../../descriptions/named/request'
import { type Fields, fieldsOf, listOf, textOf } from '../data'
import type { OpenApiDocument } from './document'
import { pathsInExample, pathsInSchema } from './schemas'

export interface ApiOperation {
  /** its `operationId`, or an empty text */
  id: string
  summary: string
  method: string
  /** as written, such as `/pets/{petId}` */
  path: string
  /** one with `content` also has the schema and the examples of that */
  parameters: Fields[]
  /** the kind of body that suits a draft best, with its Media Type Object */
  body: { type: string; media: Fields; isRequired: boolean } | null
  /** the documented statuses of success */
  statuses: string[]
  /** the fields of a good answer; empty if the file doesn't describe it */
  answer: FieldPath[]
  /** the Link Objects of a good answer */
  links: Fields[]
  /** alternatives, each with the names of the security schemes that it needs */
  security: string[][]
  /** URLs, which may be relative */
  servers: string[]
  isDeprecated: boolean
}

const METHOD = /^(?:get|put|post|delete|options|head|patch|trace|query)$/
/** in the order of preference */
const BODY_TYPES = [/^application\/json/, /json|^\*\/\*/, /x-www-form-urlencoded/, /^multipart\/form-data/, /./]

/** Each is read on demand, so that a caller with a limit opens no more files than it needs. */
export const operationsOf = (document: OpenApiDocument): (() => ApiOperation)[] =>
  Object.entries(document.at(document.root.paths)).flatMap(([path, written]) => {
    const item = path.startsWith('/') ? document.at(written) : {}
    const methods = Object.keys(item).filter((key) => METHOD.test(key))
    return methods.map((method) => () => operationOf(document, path, method, item))
  })

/** Returns the example of a parameter or a media type; undefined = it has none. */
export const exampleOf = (document: OpenApiDocument, holder: Fields): unknown =>
  holder.example ?? document.at(Object.values(fieldsOf(holder.examples))[0]).value ?? holder['x-example']

export const operationLine = ({ method, path }: ApiOperation): string => `${method} ${path}`

function operationOf(document: OpenApiDocument, path: string, method: string, item: Fields): ApiOperation {
  const own = document.at(item[method])
  const parameters = [...listOf(item.parameters), ...listOf(own.parameters)]
    .map((one) => document.at(one))
    .map((one): Fields => ({ ...bestOf(one.content)?.media, ...one }))
  const requestBody = document.at(own.requestBody)
  const body = bestOf(requestBody.content)
  const responses = document.at(own.responses)
  const documented = (pattern: RegExp): string[] => Object.keys(responses).filter((status) => pattern.test(status))
  const good = documented(/^2(?:\d\d|xx)$/i)
  const statuses = good.length > 0 || 'default' in responses ? good : documented(/^3(?!04)(?:\d\d|xx)$/i)
  const response = document.at(responses[statuses[0] ?? 'default'])
  const media = bestOf(response.content)?.media ?? {}
  const described = pathsInSchema(document, media.schema)
  const servers = [own.servers, item.servers, document.root.servers].map(listOf).find((some) => some.length > 0)
  return {
    id: textOf(own.operationId),
    summary: textOf(own.summary),
    method: method.toUpperCase(),
    path,
    parameters: [...new Map(parameters.map((one) => [`${textOf(one.in)} ${textOf(one.name)}`, one])).values()],
    body: body && { ...body, isRequired: requestBody.required === true },
    statuses: statuses.map((status) => status.toLowerCase()),
    answer: described.length > 0 ? described : pathsInExample(exampleOf(document, media)),
    links: Object.values(fieldsOf(response.links)).map((link) => document.at(link)),
    security: listOf(own.security ?? document.root.security).map((one) => Object.keys(fieldsOf(one))),
    servers: urlsOf(servers),
    isDeprecated: own.deprecated === true,
  }
}

function bestOf(content: unknown): { type: string; media: Fields } | null {
  const types = Object.keys(fieldsOf(content))
  const type = BODY_TYPES.flatMap((pattern) => types.filter((one) => pattern.test(one)))[0]
  return type === undefined ? null : { type, media: fieldsOf(fieldsOf(content)[type]) }
}

export const urlsOf = (servers: unknown): string[] => listOf(servers).map((server) => urlOf(fieldsOf(server)))

/** `localhost:3000/api`, `api.example.com` and `//example.com` begin with a host, unlike `api/v1` and `v1.2`. */
const WITHOUT_SCHEME = /^(?:\/\/|(?=(?:localhost|[\w.-]+\.[a-z]{2,}|\d+(?:\.\d+){3}|[^/]+:\d+)(?:\/|$)))/i

function urlOf({ url, variables }: Fields): string {
  const valueOf = (_: string, name: string): string => textOf(fieldsOf(fieldsOf(variables)[name]).default) || name
  return textOf(url)
    .trim()
    .replace(/\{([^{}]*)\}/g, valueOf)
    .replace(WITHOUT_SCHEME, 'http://')
}
