/** Recognizes the requests that a load must not repeat unasked, because they delete something or lock a user out. */
import { wordsOf } from './recorded/words'
import type { DraftRequest } from './types'

const VERB =
  /^(?:delete|destroy|remove|purge|wipe|erase|truncate|flush|reset|revoke|deactivate|unsubscribe|shutdown|logout|logoff|signout)$/
/** a form's `_method`, an `action`, a method of JSON-RPC, or the first field of a GraphQL mutation */
const OPERATION =
  /(?:[?&"]|\b_)(?:method|action)"?(?:=|: ?")([\w.-]{1,60})|\bmutation\b[^{]{0,500}\{(?:\s|\\n)*(\w{1,60})/g

export function looksDestructive({ method, path, body }: Pick<DraftRequest, 'method' | 'path' | 'body'>): boolean {
  if (method === 'DELETE') return true
  const content =
    body === null ? '' : 'form' in body ? JSON.stringify(body.form) : 'json' in body ? body.json : body.body
  const operations = [...`${path} ${content}`.matchAll(OPERATION)].map(([, named, field]) => (named ?? field)!)
  const names = [
    ...path
      .split('?')[0]!
      .replace(/\$\{[^{}]*\}/g, '')
      .split('/'),
    ...operations,
  ]
  const isWrite = !['GET', 'HEAD', 'OPTIONS'].includes(method)
  const changesPassword =
    /(?:old|current|new)_?password\d?"\s*:\s*"[^"]/i.test(content) ||
    (method !== 'POST' && /password"\s*:\s*"[^"]/i.test(content))
  return (isWrite && changesPassword) || names.some((name) => isDestructiveName(name, isWrite))
}

/** A longer name is a slug, such as `how-to-delete-a-branch`. */
function isDestructiveName(name: string, isWrite: boolean): boolean {
  const words = wordsOf(name.replace(/\.[a-z]{2,4}$/, ''))
  if (words.length > 3) return false
  const isAboutPassword = isWrite && words.includes('password') && !/log|sign|verify|with/i.test(name)
  return isAboutPassword || [words[0], words.at(-1), words.join('')].some((word) => VERB.test(word ?? ''))
}
