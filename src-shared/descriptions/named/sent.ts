/** Reads what a named request sends: method, path, headers and body. */
import { isMap, isScalar, isSeq, type Node } from 'yaml'
import { message } from '../../languages/message'
import { describeValue } from '../../yaml/field'
import { openAnyMap, openList, type PlanMap } from '../../yaml/map'
import { writtenText } from '../../yaml/source'
import { recognizeRpc, type RpcRequest } from '../../protocols/rpc/request'
import { jsonOf } from '../../text'
import { namesIn, PLACEHOLDER } from '../texts/placeholders'
import type { Body, NamedRequest } from './request'
import { readRequestText, type RequestNames } from './texts'

const say = message.requests.read

export const BODY_KEYS = ['body', 'json', 'form'] as const
export const METHODS = ['GET', 'HEAD', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS']
/** The client sets them from the body. */
const FRAMING = /^(?:content-length|transfer-encoding)$/i
const JSON_NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+)?(?:e[+-]?\d+)?$/i
/** Aliases can make a short text stand for a huge value, or an endless one. */
const JSON_VALUES_MAX = 20_000
const JSON_DEPTH_MAX = 50

/** The headers and credentials of all requests, or of one. */
export type Common = Pick<NonNullable<NamedRequest['http']>, 'headers' | 'basicAuth'>

/** Reads `headers` and `basicAuth`. They replace the inherited ones, and a header that is null removes one. */
export function readCommon(map: PlanMap, names: RequestNames, inherited?: Common): Common {
  const own = map.openMap('headers')
  const replaced = [...(own?.keys ?? []), ...(map.has('basicAuth') ? ['authorization'] : [])].map((name) =>
    name.toLowerCase(),
  )
  const headers = Object.entries(inherited?.headers ?? {}).filter(([name]) => !replaced.includes(name.toLowerCase()))
  for (const name of own?.keys ?? []) {
    const [path, node] = [own!.at(name), own!.node(name)]
    if (!/^[\w!#$%&'*+.^`|~-]+$/.test(name)) map.source.error(path, say.notHeaderName(name), null, own!.keyNode(name))
    else if (FRAMING.test(name)) map.source.warn(path, say.framingHeader(name))
    else if (!isNull(node)) {
      const value = readRequestText(path, node, names).trim()
      if (/[\r\n]/.test(value)) map.source.error(path, say.lineEndInHeader, null, node)
      headers.push([name, value])
    }
  }
  const basicAuth = isNull(map.node('basicAuth'))
    ? null
    : readRequestText(map.at('basicAuth'), map.node('basicAuth'), names)
  return {
    headers: Object.fromEntries(headers),
    basicAuth: replaced.includes('authorization') ? basicAuth : (inherited?.basicAuth ?? null),
  }
}

/** Reads a text such as `GET /orders/${id}`. A path alone is a GET. */
export function readLine(path: string, node: Node | null, names: RequestNames): { method: string; path: string } {
  const written = readRequestText(path, node, names).trim()
  const [, word = 'GET', target = ''] = /^(?:([A-Za-z]+)\s+)?(.*?)(?: HTTP\/1\.[01])?$/s.exec(written)!
  const method = word.toUpperCase()
  const inUrl = /^https?:\/\/[^/?]*(.*)$/s.exec(target)?.[1]
  if (inUrl !== undefined) names.source.error(path, say.wholeUrl, `${method} /${inUrl.replace(/^\//, '')}`, node)
  else if (!names.source.isBroken(path) && !(METHODS.includes(method) && /^(?:\/|\$\{).*$/.test(target)))
    names.source.error(
      path,
      message.descriptions.requests.notMethodAndPath(describeValue(node)),
      METHODS.includes(method) && /^[a-z]\S*$/.test(target) ? `${method} /${target}` : 'GET /health',
      node,
    )
  return { method, path: target }
}

export function readBody(map: PlanMap, names: RequestNames): Body | null {
  const [key, second] = BODY_KEYS.filter((one) => map.has(one))
  if (key === undefined) return null
  if (second !== undefined) map.source.error(map.at(second), say.twoBodies(key, second), null, map.keyNode(second))
  const [path, node] = [map.at(key), map.node(key)]
  if (key === 'form') return { kind: 'form', fields: readForm(map, names) }
  if (key === 'body' && (isMap(node) || isSeq(node))) {
    map.source.error(path, say.bodyIsText, 'json', map.keyNode(key))
    return null
  }
  if (key === 'body') return { kind: 'text', text: readRequestText(path, node, names) }
  const written = writtenText(node) ?? ''
  if (/^\s*[[{]/.test(written) && jsonOf(written.replace(PLACEHOLDER, '1')) !== null)
    map.source.error(path, say.jsonInQuotes, 'body', map.keyNode(key))
  return { kind: 'json', parts: jsonPartsOf(path, node, names) }
}

/** Returns what a request is as GraphQL or JSON-RPC, whatever values its placeholders get; null = neither. */
export function recognizeWritten(http: NamedRequest['http'], body: Body | null): RpcRequest | null {
  if (http === null) return null
  const [, contentType = ''] = Object.entries(http.headers).find(([name]) => /^content-type$/i.test(name)) ?? []
  const filled = (text: string): string => text.replace(PLACEHOLDER, '0')
  const written =
    body?.kind === 'json'
      ? body.parts.map((part, index) => (index % 2 === 0 ? part : JSON.stringify(filled(part)))).join('')
      : body?.kind === 'form'
        ? String(new URLSearchParams(body.fields.map(([name, value]) => [name, filled(value)])))
        : filled(body?.text ?? '')
  return recognizeRpc({ target: filled(http.path), contentType, body: written })
}

/** A list repeats its field. */
function readForm(map: PlanMap, names: RequestNames): [string, string][] {
  const form = map.openMap('form')
  return (form?.keys ?? []).flatMap((name) => {
    const values = isSeq(form!.node(name)) ? form!.items(name) : [{ path: form!.at(name), node: form!.node(name) }]
    return values.map(({ path, node }): [string, string] => [name, readRequestText(path, node, names)])
  })
}

/** Writes a value as JSON. Numbers keep their digits, since an id can have more of them than a double holds. */
function jsonPartsOf(rootPath: string, root: Node | null, names: RequestNames): string[] {
  const { source } = names
  const parts = ['']
  const write = (text: string): void => void (parts[parts.length - 1] += text)
  let values = 0
  const add = (path: string, node: Node | null, depth: number): void => {
    if (depth > JSON_DEPTH_MAX) values = Infinity
    if (++values > JSON_VALUES_MAX) return
    if (isSeq(node)) {
      write('[')
      openList(source, path, node).forEach((item, index) => {
        if (index > 0) write(',')
        add(item.path, item.node, depth + 1)
      })
      return write(']')
    }
    if (isMap(node)) {
      const map = openAnyMap(source, path, node)!
      write('{')
      map.keys.forEach((key, index) => {
        if (namesIn(key).length > 0) source.error(map.at(key), say.placeholderInKey, null, map.keyNode(key))
        write(`${index > 0 ? ',' : ''}${JSON.stringify(key)}:`)
        add(map.at(key), map.node(key), depth + 1)
      })
      return write('}')
    }
    const value = isScalar(node) ? node.value : null
    if (value === null || typeof value === 'boolean') return write(String(value))
    const text = readRequestText(path, node, names)
    if (namesIn(text).length > 0) parts.push(text, '')
    else write(typeof value === 'number' && JSON_NUMBER.test(text) ? text : JSON.stringify(text))
  }
  add(rootPath, root, 0)
  if (values > JSON_VALUES_MAX) source.error(rootPath, say.tooLarge)
  return parts
}

export const isNull = (node: Node | null): boolean => node === null || (isScalar(node) && node.value === null)
