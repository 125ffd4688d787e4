/** Hides the secrets in a request that a person has written: a `curl` command, or a request of Postman. */
import { message } from '../languages/message'
import { jsonOf } from '../text'
import { decoded } from '../descriptions/named/pages'
import { PLACEHOLDER } from '../descriptions/texts/names'
import { AUTH_SCHEME } from '../descriptions/texts/secret-names'
import { mayBeSecret, withoutCredentials, withoutCredentialsInText, withoutInnerCredentials } from './credentials'
import { queryOf } from './imported'
import { keysTo, leavesOf } from './json-leaves'
import { hidden } from '../descriptions/texts/found-secrets'
import type { DraftRequest } from './types'

type Read = (name: string, value: string) => string

/** the head of a part, its name, and its text */
const MULTIPART_FIELD = /(; name="([^"\r\n]*)"\r\n(?:[^\r\n]+\r\n){0,3}\r\n)(.*?)(?=\r\n--|$)/gs
const MEDIA_HEADER = /^(?:accept|content-type)$/i
/** A segment of a path that is a UUID or a hash names a thing. */
const ID_SEGMENT = /^[\da-f-]{24,36}$/i

/** A value that stays, and may be a secret, gets a doubt. */
export function withoutWrittenSecrets(request: DraftRequest): DraftRequest {
  const doubts = [...request.doubts]
  const read: Read = (name, value) => {
    const safe = withoutCredentials(name, value)
    if (mayBeSecret(name, safe)) doubts.push(message.drafts.doubts.random(name || null))
    return safe
  }
  const headers = Object.entries(request.headers).map(([name, value]) => {
    const [scheme = ''] = AUTH_SCHEME.exec(value) ?? []
    return [name, MEDIA_HEADER.test(name) ? value : scheme + read(scheme ? 'token' : name, value.slice(scheme.length))]
  })
  const [, path, query] = /^([^?]*)(.*)$/s.exec(request.path)!
  const segments = withoutInnerCredentials('', path!).split('/')
  return {
    ...request,
    path: segments.map((one) => (ID_SEGMENT.test(one) ? one : read('', one))).join('/') + inFields(query!, read),
    headers: Object.fromEntries(headers),
    basicAuth: request.basicAuth && inAccount(request.basicAuth),
    body: inBody(request, read),
    doubts,
  }
}

/** Without a password, the name is a key. */
function inAccount(account: string): string {
  const [, user, password] = /^([^:]*):?(.*)$/s.exec(account)!
  return password
    ? `${withoutCredentials('api_user', user!)}:${hidden('password', password)}`
    : `${hidden('api_key', user!)}:`
}

function inBody({ body, headers }: DraftRequest, read: Read): DraftRequest['body'] {
  if (body === null) return null
  if ('json' in body) return { json: inJson(body.json, read) ?? withoutCredentialsInText(body.json) }
  if ('form' in body) {
    const fields = Object.entries(body.form).map(([name, value]) => [
      name,
      Array.isArray(value) ? value.map((one) => read(name, one)) : read(name, value),
    ])
    return { form: Object.fromEntries(fields) }
  }
  const type = Object.entries(headers).find(([name]) => name.toLowerCase() === 'content-type')?.[1] ?? ''
  const text = body.body
  if (type.startsWith('multipart/'))
    return { body: text.replace(MULTIPART_FIELD, (_, head: string, name, value) => head + read(name, value)) }
  // curl calls every body a form, unless it is told otherwise.
  const isForm = type.includes('urlencoded') && /^[^\s<{]+=/.test(text)
  return { body: inJson(text, read) ?? (isForm ? inFields(text, read) : withoutCredentialsInText(text)) }
}

/** Reads fields such as `a=1&b=2`. A value without a secret stays as it is written. */
const inFields = (text: string, read: Read): string =>
  text.replace(/(?<=^|[?&])(?:([^=&?]+)=)?([^&?][^&]*)/g, (whole, name: string | undefined, written: string) => {
    const value = decoded(written)
    const safe = read(decoded(name ?? ''), value)
    return safe === value ? whole : whole.slice(0, -written.length) + queryOf([['', safe]]).slice(1)
  })

/** Returns null if the text is not JSON. Placeholders may stand in it without quotes. */
function inJson(text: string, read: Read): string | null {
  const leaves = leavesOf(text.replace(PLACEHOLDER, (placeholder) => '1'.repeat(placeholder.length)))
  if (leaves === null) return null
  const pieces = leaves.map((leaf, index) => {
    const written = text.slice(leaf.from, leaf.to)
    const value = String(leaf.isNumber ? written : (jsonOf(written) ?? written))
    const safe = read(keysTo(leaf).at(-1) ?? '', value)
    return text.slice(leaves[index - 1]?.to ?? 0, leaf.from) + (safe === value ? written : JSON.stringify(safe))
  })
  return pieces.join('') + text.slice(leaves.at(-1)?.to ?? 0)
}
