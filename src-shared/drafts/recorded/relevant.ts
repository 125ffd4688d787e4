/** Picks the requests of a recording that are worth repeating, and says which are not. */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { leadsTo } from '../../descriptions/named/pages'
import { named } from '../imported'
import { LOCAL_HOSTS } from '../links'
import { type Answered, type RecordedExchange, headerOf, isPage, locationOf, typeOf } from './exchange'
import { isIdWord, looksRandom } from '../../descriptions/texts/words'

const say = message.recordings.leftOut

const METHODS = ['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS']
const STATIC_TYPE = /^(?:image|font|audio|video)\/|css|(?:java|ecma)script|wasm|font|manifest/
const STATIC_FILE =
  /\.(?:[cm]?js|[jt]sx|ts|vue|s?css|png|jpe?g|gif|svg|ico|webp|avif|woff2?|[ot]tf|eot|mp[34]|webm|wasm)$/i
/** These are static even if they are JSON. */
const STATIC_PATH = /\.(?:map|webmanifest)$|^\/(?:@vite|@fs|_next\/static|__webpack|\.well-known\/appspecific)/i
/** a server, a session and a transport */
const SOCKJS_POLLING = /\/\d{1,3}\/[\w-]+\/(?:xhr|jsonp)(?:_send|_streaming)?$/
/** A fresh database has no second page. */
const NEXT_PAGE = /[?&](?:cursor|(?:next_?)?page_?token|starting_after)=[^&]/i
/** All requests together have to fit into the configuration of the load generator. */
const BODY_CHARS_MAX = 32 * 1024

type Reason = 'static' | 'preflights' | 'otherHosts' | 'failed' | 'streams' | 'polling' | 'uploads' | 'laterPages'

/** @param hasOtherSites whether only the requests to one site count */
export function relevantOf(
  all: readonly RecordedExchange[],
  hasOtherSites: boolean,
): { exchanges: Answered[]; leftOut: Message[] } {
  const overHttp = all.flatMap((one) => {
    const url = /^(?:http|ws)s?:/i.test(one.url) ? URL.parse(one.url) : null
    return url ? [{ ...one, method: one.method.toUpperCase(), url }] : []
  })
  const site = hasOtherSites ? siteOf(overHttp.filter((one) => hasSucceeded(one) && !isStatic(one))) : null
  const accepted = new Set(overHttp.filter(isAcceptedForm).map(lineOf))
  const reasonOf = (one: Seen): Reason | undefined => {
    const { method, url, answer, body } = one
    if (isStatic(one)) return 'static'
    if (site !== null && !isOfSite(url.hostname, site)) return 'otherHosts'
    if (method === 'OPTIONS' && headerOf(one, 'access-control-request-method') !== undefined) return 'preflights'
    if (url.protocol.startsWith('ws') || answer?.status === 101 || (answer && typeOf(answer) === 'text/event-stream'))
      return 'streams'
    if (isPolling(url)) return 'polling'
    if (!hasSucceeded(one) || !METHODS.includes(method)) return 'failed'
    if (isFormShownAgain(one) && accepted.has(lineOf(one))) return 'failed'
    const hasBody = Number(headerOf(one, 'content-length')) > 0 || headerOf(one, 'transfer-encoding') !== undefined
    const isLost = body === null && hasBody
    if (isLost || (body !== null && (body.length > BODY_CHARS_MAX || /[\0\uFFFD]/.test(body)))) return 'uploads'
    return NEXT_PAGE.test(url.search) ? 'laterPages' : undefined
  }
  const groups = Map.groupBy(overHttp, reasonOf)
  const counted = (reason: 'static' | 'preflights'): Message[] =>
    groups.has(reason) ? [say[reason](groups.get(reason)!.length)] : []
  const listed = (reason: Exclude<Reason, 'static' | 'preflights'>, nameOf = lineOf): Message[] =>
    named(say[reason], (groups.get(reason) ?? []).map(nameOf))
  return {
    exchanges: (groups.get(undefined) ?? []) as Answered[],
    leftOut: [
      ...counted('static'),
      ...counted('preflights'),
      ...listed('otherHosts', ({ url }) => url.host),
      ...listed('failed', (one) => `${lineOf(one)}${one.answer ? ` (${one.answer.status})` : ''}`),
      ...listed('streams'),
      ...listed('polling'),
      ...listed('uploads'),
      ...listed('laterPages'),
    ],
  }
}

type Seen = Omit<RecordedExchange, 'url'> & { url: URL }

/** Returns method and path. It has no ids and no query, which may be secret. */
function lineOf({ method, url }: Seen): string {
  const segments = url.pathname.split(';')[0]!.split('/')
  return `${method} ${segments.map((one) => (isIdWord(one) || looksRandom(one) ? '*' : one)).join('/')}`
}

const hasSucceeded = ({ answer }: Seen): boolean => answer !== null && answer.status >= 200 && answer.status < 400

/** An API may answer `/packages/chart.js` with JSON. */
function isStatic({ method, url: { pathname }, answer }: Seen): boolean {
  const type = answer ? typeOf(answer) : ''
  const isFile = STATIC_FILE.test(pathname) && !type.includes('json')
  return method === 'GET' && (isFile || STATIC_PATH.test(pathname) || STATIC_TYPE.test(type))
}

/** Polling stands in for a WebSocket: it belongs to one connection, and its answer waits until the server has news. */
const isPolling = ({ searchParams, pathname }: URL): boolean =>
  (searchParams.has('EIO') && searchParams.has('transport')) || SOCKJS_POLLING.test(pathname)

const isFormShownAgain = ({ method, url, answer }: Seen): boolean =>
  method === 'POST' && answer !== null && (answer.status === 200 || leadsTo(locationOf(answer) ?? '', url.pathname))

const isAcceptedForm = (one: Seen): boolean =>
  one.method === 'POST' && one.answer !== null && locationOf(one.answer) !== undefined && !isFormShownAgain(one)

/** Returns the host that the recording is about: the one with most pages, or else with most requests. */
function siteOf(all: readonly Seen[]): string | null {
  const hosts = [...Map.groupBy(all, ({ url }) => (LOCAL_HOSTS.includes(url.hostname) ? 'localhost' : url.hostname))]
  if (hosts.some(([host]) => host === 'localhost')) return 'localhost'
  const ranked = hosts.map(([host, own]) => ({
    host,
    rank: own.filter(({ answer }) => answer && isPage(answer)).length * all.length + own.length,
  }))
  return ranked.toSorted((a, b) => b.rank - a.rank)[0]?.host ?? null
}

/** `api.example.com` belongs to `example.com` and to `www.example.com`. */
function isOfSite(host: string, site: string): boolean {
  if (site === 'localhost' && LOCAL_HOSTS.includes(host)) return true
  return `.${host}`.endsWith(`.${site.replace(/^(?:www|app)\.(?=.+\.)/, '')}`)
}
