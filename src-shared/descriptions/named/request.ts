/** The types of named requests: what a description says about them, and what the load generator gets. */
import type { CheckWith } from '../checks/kinds'
import type { Intended } from '../../workload/intended'
import type { ClientProgram, StartableProgram } from '../client/program'
import { namesIn } from '../texts/names'

/** The client of a description with `requests`. Its texts still have their placeholders. */
export interface NamedClient extends Trust {
  kind: 'named'
  requests: NamedRequest[]
  lists: Record<string, List>
  /** makes the requests without `http`; null = there are none */
  program: ClientProgram | null
  /** in a cluster: the only node that clients use (null = all), and the name of the port */
  node: string | null
  port: string
  /** whether all requests use HTTPS, whatever their service says */
  isHttps: boolean
}

/** The certificates that clients accept. */
export interface Trust {
  /** a file with those to trust, relative to the description; null = the usual ones */
  ca: string | null
  /** whether any certificate is accepted */
  isInsecure: boolean
}

export interface NamedRequest {
  name: string
  /** the service; null in a cluster */
  to: string | null
  isRead: boolean
  /** whether it may be sent again while its outcome is unknown */
  isIdempotent: boolean
  /** such as a login: unless `mix` names it, it is sent only when another request needs a value that it keeps */
  isSetup: boolean
  /** its share of a load without `mix`; 0 = it is sent only if a `mix` names it */
  weight: number
  /** requests that have to succeed before it is sent */
  after: string[]
  /** null = the client program makes the request. The headers include those for all requests */
  http: { method: string; path: string; headers: Record<string, string>; basicAuth: string | null } | null
  body: Body | null
  /** the good statuses, each from and to */
  ok: [number, number][]
  /** the path to which a good answer redirects, with `*` for a segment; null = any, or none */
  redirect: string | null
  /** texts that a good answer contains */
  contains: string[]
  has: FieldCheck[]
  /** fields that a good answer doesn't have; absent = none */
  lacks?: FieldPath[]
  /** the errors of GraphQL or JSON-RPC that a good answer may have: codes, fields that fail, or `any`; absent = none */
  okErrors?: string[]
  /** by the name of the placeholder */
  keep: Record<string, KeptFrom>
  /** kept values that no later request may use, because this one deletes what they name */
  forget: string[]
  /** findings of call by call that are no bugs; absent = none */
  intended?: Intended[]
}

export type Body =
  | { kind: 'text'; text: string }
  | { kind: 'form'; fields: [string, string][] }
  /** The even parts are JSON as it is sent. The odd parts are the strings with placeholders, without quotes. */
  | { kind: 'json'; parts: string[] }

/** Keys and indexes that lead to a value in JSON: `items[0].id` is `['items', '0', 'id']`. */
export type FieldPath = string[]

export interface FieldCheck {
  path: FieldPath
  /** the expected value as a text, without quotes; null = any value but null. A missing field counts as `null` */
  is: string | null
}

/** Where an answer has a value, other than in its JSON. */
export const KEPT_PLACES = [
  ...(['header', 'location', 'cookie', 'decodedCookie', 'cookies'] as const),
  ...(['input', 'meta', 'link', 'following'] as const),
]

export type KeptFrom =
  | { kind: 'field'; path: FieldPath }
  /** `name` is a pattern for `location` and `link`, a text for `following`, and `all` for `cookies` */
  | { kind: (typeof KEPT_PLACES)[number]; name: string }
  /** a text with placeholders of the request, such as the `${uuid}` that it has sent */
  | { kind: 'sent'; text: string }

export type ListItem = string | number | boolean

/** Values, rows with named columns, or a file relative to the description. */
export type List = { items: (ListItem | Record<string, ListItem>)[] } | { file: string }

/** Placeholders that every request can have. */
export const BUILT_IN = ['key', 'counter', 'uuid', 'run', 'now', '$'] as const

/** A request that others come `after` keeps an empty value under this name, and they need it like any other. */
export const successOf = (request: string): string => `after ${request}`

/** Whether a load without `mix` sends a request for its own sake. */
export const isMixed = ({ isSetup, weight }: { isSetup?: boolean | undefined; weight?: number | undefined }): boolean =>
  !isSetup && weight !== 0

/** What the load generator gets. It reads files and variables itself, so that neither is part of its configuration. */
export interface NamedWorkload extends Pick<NamedClient, 'kind' | 'requests' | 'isInsecure'> {
  /** with absolute paths */
  lists: Record<string, List>
  ca: string | null
  /** the values of the description's own placeholders, such as settings */
  constants: Record<string, string>
  /** by the name of the service, which is empty in a cluster */
  services: Record<string, Endpoint>
  program: StartableProgram | null
  /** all secrets of the description, by variable. A service may repeat its own in an answer */
  variables: string[]
  /** the secrets of a compose project that the generator can't read itself, and hides for the same reason */
  hidden: [name: string, value: string][]
  /** those whose request can be sent */
  checks?: CheckWith<NamedRequest>[]
  /** the value of `${run}`, if the engine needs the same one as the generator; absent = a random one */
  run?: string
}

/** How clients address a service. Its connections go to the ports of the client group, whatever the host is. */
export interface Endpoint {
  /** ids of its replicas; null = all nodes of the client group */
  nodes: string[] | null
  isHttps: boolean
  /** the host and port that the user wrote, for the Host header and the certificate; null = the lab has started it */
  host: string | null
}

/** Returns the names of all placeholders in a request, such as `user.email`. */
export function placeholdersOf({ http, body, contains, has, keep, after }: NamedRequest): string[] {
  const ofBody =
    body?.kind === 'json'
      ? body.parts.filter((_, index) => index % 2 === 1)
      : body?.kind === 'form'
        ? body.fields.map(([, value]) => value)
        : [body?.text]
  const texts = [
    http?.path,
    http?.basicAuth,
    ...Object.values(http?.headers ?? {}),
    ...ofBody,
    ...contains,
    ...has.map(({ is }) => is),
    ...Object.values(keep).map((from) => (from.kind === 'sent' ? from.text : null)),
  ]
  return [...new Set([...texts.flatMap((text) => namesIn(text ?? '')), ...after.map(successOf)])]
}

/** Whether a request says itself what the content of a good answer is. */
export const checksContent = ({ contains, has, lacks = [] }: NamedRequest): boolean =>
  contains.length + has.length + lacks.length > 0

/** Returns the kept values that a request needs. */
export const keptValuesOf = (request: NamedRequest, all: readonly NamedRequest[]): string[] =>
  placeholdersOf(request).filter((name) => all.some(({ keep }) => Object.hasOwn(keep, name)))

/**
 * Returns the requests in an order in which each can be sent: after one that keeps each value that it needs. Those that
 * wait for each other are left out. Those with the weight 0 come as late as possible, so that others keep the values.
 */
export function inOrderOfNeeds(requests: readonly NamedRequest[]): NamedRequest[] {
  const ordered: NamedRequest[] = []
  const isKept = (name: string): boolean => ordered.some(({ keep }) => Object.hasOwn(keep, name))
  for (;;) {
    const next = requests.filter((one) => !ordered.includes(one) && keptValuesOf(one, requests).every(isKept))
    if (next.length === 0) return ordered
    ordered.push(...(next.some(({ weight }) => weight > 0) ? next.filter(({ weight }) => weight > 0) : next))
  }
}

/** Returns a path as people write it. */
export const pathText = (path: FieldPath): string =>
  path
    .map((step, index) => {
      if (/^\d+$/.test(step)) return `[${step}]`
      if (/^\$?$|[.[\]]/.test(step)) return `["${step}"]`
      return index === 0 ? step : `.${step}`
    })
    .join('')
