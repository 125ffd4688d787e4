/** Drafts what one request of a collection sends: its path, headers, credentials and body. */
import { message } from '../../languages/message'
import { jsonOf } from '../../text'
import { PLACEHOLDER } from '../../descriptions/texts/names'
import { withoutCredentials } from '../credentials'
import { bodyOf, curlHeaders } from '../curl'
import { emptyRequest, multipartOf, queryOf } from '../imported'
import { toDraftOperation } from '../operation'
import { hidden } from '../../descriptions/texts/found-secrets'
import type { DraftRequest } from '../types'
import { withoutWrittenSecrets } from '../written-secrets'
import type { CollectionItem, ItemBody, Pairs } from './collection'

const say = message.importers.doubts

type Fill = (text: string) => string

/** a string of JSON, or a comment, which Postman removes from JSON */
const STRING_OR_COMMENT = /("[^"\\]*(?:\\.[^"\\]*)*"?)|\/\/[^\n]*|\/\*.*?(?:\*\/|$)/gs
const PATH_VARIABLE = /(?<=\/):([\w-]+)(?=[/?#.]|$)/
/** An export often lacks the token, such as the one from Postman's OAuth dialog. */
const NO_TOKEN = '{{api_token}}'

/**
 * Splits a URL whose variables are filled in. `server` is scheme, host and port; it is empty if the URL begins with a
 * path, or with a kept value such as a `Location`.
 */
export function partsOfUrl(url: string): { server: string; account: string | undefined; target: string } {
  if (/^\$\{(?!env\.)/.test(url)) return { server: '', account: undefined, target: url }
  const [, scheme = 'http://', account, host = '', target = ''] =
    /^([a-z]+:\/\/)?(?:([^/?#]*)@)?([^/?#]*)([^#]*)/is.exec(url)!
  return { server: host && `${scheme}${host}`, account, target: target.startsWith('/') ? target : `/${target}` }
}

export function sentBy(item: CollectionItem, fill: Fill): DraftRequest {
  const request = emptyRequest(item.method)
  const url = item.url
    .split(PATH_VARIABLE)
    .map((part, index) =>
      index % 2 === 0 ? fill(part) : withoutCredentials(part, fill(item.pathValues.get(part) || `{{${part}}}`)),
    )
  const { account, target } = partsOfUrl(url.join(''))
  const credentials = credentialsOf(item, fill, request)
  const query = credentials.query.length > 0 ? `${target.includes('?') ? '&' : '?'}${queryOf(credentials.query)}` : ''
  const headers = [
    ...item.headers.map(([name, value]): Pairs[number] => [fill(name), fill(value)]),
    ...credentials.headers,
  ]
  request.path = `${target}${query}`.replace(/\p{Cc}/gu, '')
  request.headers = curlHeaders(
    headers.map(([name, value]) => ['header', `${name}: ${value.replace(/[\r\n]+/g, ' ')}`]),
  )
  if (account !== undefined) request.basicAuth ??= account
  if (item.body) addBody(request, item.body, fill)
  return withoutWrittenSecrets(request)
}

/** Sets `basicAuth` itself. */
function credentialsOf({ auth }: CollectionItem, fill: Fill, request: DraftRequest): { headers: Pairs; query: Pairs } {
  const setting = (name: string, otherwise = ''): string => fill(auth!.settings.get(name) || otherwise)
  const at = (isInQuery: boolean, name: string, value: string): { headers: Pairs; query: Pairs } =>
    isInQuery ? { headers: [], query: [[name, value]] } : { headers: [[name, value]], query: [] }
  switch (auth?.type) {
    case undefined:
      break
    case 'bearer':
      return at(false, 'Authorization', `Bearer ${hidden('api_token', setting('token', NO_TOKEN))}`)
    case 'oauth2': {
      const token = hidden('api_token', setting('accessToken', NO_TOKEN))
      const isInQuery = setting('addTokenTo') === 'queryParams'
      return isInQuery
        ? at(true, 'access_token', token)
        : at(false, 'Authorization', `${setting('headerPrefix', 'Bearer').trim()} ${token}`)
    }
    case 'apikey': {
      const name = setting('key', 'X-Api-Key')
      return at(setting('in') === 'query', name, hidden(name, setting('value', `{{${name}}}`)))
    }
    case 'basic':
      request.basicAuth = `${setting('username', '{{api_user}}')}:${setting('password')}`
      break
    default:
      request.doubts.push(say.otherAuth(auth!.type))
  }
  return { headers: [], query: [] }
}

function addBody(request: DraftRequest, body: ItemBody, fill: Fill): void {
  const { headers } = request
  const typeHeader = Object.keys(headers).find((name) => name.toLowerCase() === 'content-type') ?? 'Content-Type'
  const asBody = (text: string, type: string): void => {
    headers[typeHeader] ??= type
    request.body = bodyOf(text, headers, false)
  }
  if (body.mode === 'raw') {
    const isJson = (headers[typeHeader] ?? body.type).includes('json')
    asBody(fill(isJson ? body.text.replace(STRING_OR_COMMENT, '$1') : body.text), body.type)
  } else if (body.mode === 'graphql') {
    const variables = fill(body.variables).trim()
    const isValid = jsonOf(variables.replace(PLACEHOLDER, '1')) !== null
    asBody(
      `{"query": ${JSON.stringify(fill(body.query))}${isValid ? `, "variables": ${variables}` : ''}}`,
      'application/json',
    )
    if (!isValid && variables !== '') request.doubts.push(say.graphqlVariables)
    request.isRead = toDraftOperation(request).isQuery
  } else if (body.mode !== 'file') {
    const fields = body.fields.map(([name, value]): Pairs[number] => [fill(name), fill(value)])
    delete headers[typeHeader]
    if (body.mode === 'formdata') multipartOf(request, fields)
    else asBody(queryOf(fields), 'application/x-www-form-urlencoded')
  }
}
