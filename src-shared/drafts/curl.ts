/** Reads requests from `curl` commands, as people type them or browsers copy them, and from lines such as `GET /a`. */
import { FaultlineError } from '../failure'
import { message } from '../languages/message'
import { jsonOf } from '../text'
import { type CurlOptions, curlOptionsOf, urlsIn } from './curl-options'
import { LOCAL_HOSTS } from './links'
import { firstCommandIn } from './pasted-command'
import { secretFor } from '../descriptions/texts/found-secrets'
import type { DraftRequest, DraftSource } from './types'
import { withoutWrittenSecrets } from './written-secrets'

const { doubts: say, problems } = message.drafts

const START = /^[ \t]*(?:[$%>] +)?curl(?:\.exe)?[ \t]/m
/** Among commands, other lines are taken for a script unless they begin like a request. */
const LIKE_REQUEST =
  /^\s*(?:(?:get|head|post|put|patch|delete|options) +(?:\/|https?:)|https?:\/\/|\/(?!(?:usr\/)?s?bin\/))/i
/** The methods that options imply. */
const METHODS: Record<string, string> = { head: 'HEAD', 'upload-file': 'PUT', form: 'POST', 'form-string': 'POST' }
/** Browsers add them, or the client sets them itself. */
const NOISE =
  /^(?:sec-.*|accept-(?:language|encoding)|priority|dnt|te|connection|content-length|user-agent|referer|pragma|cache-control|upgrade-insecure-requests)$/i

export const isNoise = (header: string, value: string): boolean => NOISE.test(header) || value === '*/*'

export const hasCurl = (text: string): boolean => START.test(text)

/** @throws FaultlineError `usage` for a command that can't be read */
export const requestsOfCurl = (source: DraftSource): DraftRequest[] => commandsIn(source).flatMap((one) => one.requests)

/**
 * Reads commands, and lines such as `POST /orders {"item": "tea"}`: a method, a path, and JSON if there is a body.
 * @throws FaultlineError `usage` for a command or a line that can't be read
 */
export function requestsOfTyped(source: DraftSource): DraftRequest[] {
  const commands = commandsIn(source)
  return commands.flatMap(({ requests, rest, restLine }) => [
    ...requests,
    ...rest.split('\n').flatMap((line, index) => {
      const isRequest = commands.length > 1 ? LIKE_REQUEST.test(line) : !/^\s*(?:#|$)/.test(line)
      return isRequest ? [requestOfLine(line, restLine + index, source)] : []
    }),
  ])
}

/** Returns each command with the lines up to the next one. The first entry has the lines before all commands. */
function commandsIn(source: DraftSource): { requests: DraftRequest[]; rest: string; restLine: number }[] {
  const lineEndsIn = (text: string): number => text.split('\n').length - 1
  let lastLine = 1
  return source.text
    .replace(/\r\n?/g, '\n')
    .split(START)
    .map((text, number) => {
      lastLine += lineEndsIn(text)
      if (number === 0) return { requests: [], rest: text, restLine: 1 }
      const command = firstCommandIn(text)
      if (command === null) throw new FaultlineError('usage', problems.openQuote(source.name, number))
      const all = curlOptionsOf(command.words)
      const next = all.findIndex(([name]) => name === 'next')
      const options = next < 0 ? all : all.slice(0, next)
      const [url = '', ...others] = urlsIn(options)
      const request = requestOf(url, options, source)
      if (request === null) throw new FaultlineError('usage', problems.noUrl(source.name, number))
      if (others.length > 0 || next >= 0 || /^[^#]*\bcurl\b/.test(command.tail)) request.doubts.push(say.moreRequests)
      return { requests: [request], rest: command.rest, restLine: lastLine - lineEndsIn(command.rest) }
    })
}

function requestOfLine(line: string, number: number, source: DraftSource): DraftRequest {
  const [, method, path, json] =
    /^(?:([a-z]+) +)?(?:https?:\/\/[^/\s]+)?(\/\S*)(?: +([[{].*))?$/i.exec(line.trim()) ?? []
  if (path === undefined) throw new FaultlineError('usage', problems.notRequest(number))
  if (json !== undefined && jsonOf(json) === null) throw new FaultlineError('usage', problems.notJson(number))
  const options = Object.entries({ request: method, json })
  const given = options.filter((option): option is CurlOptions[number] => option[1] !== undefined)
  return requestOf(`localhost${path}`, given, source)!
}

function requestOf(url: string, options: CurlOptions, source: DraftSource): DraftRequest | null {
  const all = (pattern: RegExp): CurlOptions => options.filter(([name]) => pattern.test(name))
  const last = (name: string): string | undefined => options.findLast((option) => option[0] === name)?.[1]
  const [, scheme = 'http', account, host, target = ''] =
    /^(?:(https?):\/\/)?(?:([^/@]*)@)?([^/?#]+)([^#]*)/i.exec(url) ?? []
  const origin = host === undefined || host.includes('$') ? null : URL.parse(`${scheme}://${host}`)
  if (origin === null) return null

  const doubts = all(/^(?:form.*|upload-file)$/).length > 0 ? [say.upload] : []
  const read = (file: string): string => {
    const text = source.read(file)
    if (text === null) doubts.push(say.bodyFile(file))
    return text ?? ''
  }
  const data = all(/^(?:data.*|json)$/).map(([name, value]) => {
    if (name === 'data-urlencode')
      return urlEncoded(value.replace(/^([^=@]*)@(.*)/s, (_, field, file) => `${field}=${read(file)}`))
    if (name === 'data-raw' || !value.startsWith('@')) return value
    const text = read(value.slice(1))
    return name === 'data-binary' || name === 'json' ? text : text.replace(/[\r\n]/g, '')
  })
  const isGet = last('get') !== undefined
  const added = [
    ...(isGet ? data : []),
    ...all(/^url-query$/).map(([, value]) => (value.startsWith('+') ? value.slice(1) : urlEncoded(value))),
  ]
  const query = added.length > 0 ? `${target.includes('?') ? '&' : '?'}${added.join('&')}` : ''
  const path = `${target.startsWith('/') ? '' : '/'}${target}${query}`
  const headers = withOwnHost(curlHeaders(options), origin)
  const body = isGet || data.length === 0 ? null : bodyOf(data.join('&'), headers, last('json') !== undefined)
  // Without a colon, curl asks for the password of `--user`.
  const basicAuth = last('user')?.replace(/^[^:]*$/, (user) => `${user}:${secretFor('password')}`) ?? account ?? null
  if (/\/(?:\d+|[\da-f-]{32,36})(?:[/?]|$)/i.test(path)) doubts.push(say.fixedId)
  const implied = all(/^(?:head|upload-file|form.*)$/)[0]?.[0]
  return withoutWrittenSecrets({
    method: last('request')?.toUpperCase() ?? METHODS[implied ?? ''] ?? (body ? 'POST' : 'GET'),
    origin,
    path,
    headers,
    basicAuth,
    body,
    isInsecure: last('insecure') !== undefined,
    doubts,
  })
}

/** Encodes what follows the name in `name=value`, but no placeholder. */
const urlEncoded = (field: string): string =>
  field.replace(/^=|^[^=]+=|\$\{[^{}]*\}|([^$]+|\$)/g, (kept, text?: string) =>
    text === undefined ? kept.replace(/^=$/, '') : encodeURIComponent(text),
  )

/**
 * A check against CSRF compares `Origin` with `Host`. The lab reaches a service at another port than the browser did,
 * so a request that names its own origin keeps its host.
 */
export function withOwnHost(headers: Record<string, string>, { origin, host, hostname }: URL): Record<string, string> {
  const valueOf = (wanted: string) => Object.entries(headers).find(([name]) => name.toLowerCase() === wanted)?.[1]
  const isAtRisk = LOCAL_HOSTS.includes(hostname) && valueOf('origin') === origin && valueOf('host') === undefined
  return isAtRisk ? { ...headers, Host: host } : headers
}

export function curlHeaders(options: CurlOptions): Record<string, string> {
  const lines = options.flatMap(([name, value]) => {
    if (name === 'header') return [value]
    if (name === 'cookie') return [`Cookie: ${value}`]
    if (name === 'range') return [`Range: bytes=${value}`]
    return name === 'oauth2-bearer' ? [`Authorization: Bearer ${value}`] : []
  })
  return Object.fromEntries(
    lines.flatMap((line) => {
      const [, name, written = ''] = /^([\w-]+):\s*(\S.*)$/s.exec(line) ?? []
      if (name === undefined || isNoise(name, written)) return []
      return [[name, written]]
    }),
  )
}

/** `json` and `form` set the content type themselves, so it is removed from the headers. */
export function bodyOf(data: string, headers: Record<string, string>, isJson: boolean): DraftRequest['body'] {
  const header = Object.keys(headers).find((name) => name.toLowerCase() === 'content-type') ?? 'Content-Type'
  const type = headers[header] ?? (isJson ? 'application/json' : 'application/x-www-form-urlencoded')
  const fields = [...new URLSearchParams(data)]
  const isForm = /^[^\s={[]+=/.test(data) && new Set(fields.map(([name]) => name)).size === fields.length
  delete headers[header]
  if (type.startsWith('application/json') && /^\s*[[{]/.test(data) && jsonOf(data) !== null) return { json: data }
  if (type.includes('x-www-form-urlencoded') && isForm) return { form: Object.fromEntries(fields) }
  headers[header] = type
  return { body: data }
}
