/** Recognizes the requests whose method or name says that they delete something or lock a user out. */
import { message } from '../languages/message'
import type { Message } from '../languages/text'
import { decoded } from '../descriptions/named/pages'
import { PLACEHOLDER } from '../descriptions/texts/names'
import { isPasswordName } from '../descriptions/texts/secret-names'
import { type Asking, bodyFields, toDraftOperation } from './operation'
import type { DraftRequest } from './types'
import { isLoginName, wordsOf } from '../descriptions/texts/words'

const say = message.drafts.withheld

type Named = Asking & Pick<DraftRequest, 'titles'>

/** These count anywhere in the name of a write, also with their object attached, as in `dropdb`. */
const REMOVES =
  /^(?:bulk|batch|mass|force|hard)?(?:(?:delete|remove|purge|truncate|expunge)(?![dr]s?$)\w*|(?:destroy|wipe|erase|drop|nuke|prune)(?:all\w*|db|database|data|tables?|users?)?)$/
/** These count only at the start or the end of a name, unlike in `orderWithEmptyCart`. */
const UNDOES =
  /^(?:(?:clear|flush|reset)(?:all\w*|db|database|data|cache|cart)?|del(?:all)?|initdb|empty|reseed|cleanup|teardown|revoke|deactivate|unsubscribe|shutdown|logout|logoff|signout)$/
/** Delete, empty, reset and log out in other languages. Chinese, Japanese and Korean have no blanks between words. */
const FOREIGN =
  /(?<![a-z])(?:l(?:ö|oe)schen|entfernen|leeren|zur(?:ü|ue)cksetzen|abmelden|eliminar?|borrar|vaciar|supprimer|effacer|vider|excluir|apagar|deletar|verwijder(?:en)?|usu[nń]|hapus|shanchu)(?![a-z])|удал(?:ить|ение)|очистить|删除|刪除|清空|清除|移除|销毁|重置|注销|退出登录|削除|삭제/
/** A field such as `delete=1` is the button of a form. */
const BUTTON = /^_?(?:delete|destroy|remove)(?:[_-]?(?:all|selected))?$/i

export const isDestructiveVerb = (word: string): boolean => REMOVES.test(word) || UNDOES.test(word)

export const isReadMethod = (method: string): boolean => ['GET', 'HEAD', 'OPTIONS'].includes(method)

export const looksDestructive = (request: Named): boolean => destructionBy(request) !== null

/** Says what shows that a request is destructive; null = nothing does. */
export function destructionBy(request: Named): Message | null {
  const { method, procedures, actions, isQuery } = toDraftOperation(request)
  if (method === 'DELETE' || request.method === 'DELETE') return say.deletes
  const isWrite = !isReadMethod(method) && !isQuery
  const segments = segmentsOf(request.path)
  const operations = isQuery ? [] : [...procedures, ...actions]
  const names = [...segments, ...operations].map((name, index) => {
    const words = wordsOf(name)
    // A long name with hyphens may be a slug, such as `how-to-delete-a-branch`.
    const isSlug = words.length > 3 && name.includes('-') && !(isWrite && index >= segments.length - 1)
    return { words, isSlug }
  })
  const inNames = names.flatMap(({ words, isSlug }) =>
    isSlug ? words.slice(0, 1).filter((word) => REMOVES.test(word)) : verbsIn(words, isWrite, possibleVerbs(words)),
  )
  const inTitles = (request.titles ?? []).flatMap((title) => {
    const words = wordsOf(title)
    if (!isWrite) return words.slice(0, 1).filter((word) => REMOVES.test(word))
    return verbsIn(
      words,
      true,
      title.includes(' ') ? [words[0] ?? '', words.slice(0, 2).join('')] : possibleVerbs(words),
    )
  })
  const plain = [...segments.map(decoded), ...operations, ...(isWrite ? (request.titles ?? []) : [])]
  const foreign = plain.flatMap((name) => FOREIGN.exec(name.replace(/(?<=[a-z])(?=[A-Z])/g, ' ').toLowerCase()) ?? [])
  const buttons = [...new URLSearchParams(request.path.split('?')[1]), ...bodyFields(request.body)].flatMap(
    ([name, value]) => (!isQuery && BUTTON.test(name) && !/^(?:false|0|no|off)$/.test(value) ? name : []),
  )
  const [verb] = [...inNames, ...inTitles, ...foreign, ...buttons]
  if (verb !== undefined) return say.named(verb)
  const words = names.flatMap((name) => (name.isSlug ? [] : name.words))
  return !isReadMethod(method) && changesPassword(request, method, words) ? say.password : null
}

/** Returns the segments of a path, without placeholders and extensions. */
export const segmentsOf = (path: string): string[] =>
  path
    .replace(PLACEHOLDER, '')
    .split('?')[0]!
    .split('/')
    .map((segment) => segment.replace(/\.(?:json|xml|html?|php|aspx?|jsp|do)$/, ''))
    .filter(Boolean)

/** Returns the words that can be the verb of a name: `log-out` has `log`, `out` and `logout`. */
export const possibleVerbs = (words: readonly string[]): string[] => [
  words[0] ?? '',
  words.at(-1) ?? '',
  words.join(''),
]

const verbsIn = (words: readonly string[], isWrite: boolean, ends: readonly string[]): string[] => [
  ...ends.filter(isDestructiveVerb),
  ...words.filter((word) => isWrite && REMOVES.test(word)),
  // With its object, a verb counts in the middle too, as in `factory-reset-all-data`.
  ...words.slice(0, -1).filter((word, at) => isWrite && UNDOES.test(word) && UNDOES.test(word + words[at + 1])),
]

/** @param words those of its path and its operation */
function changesPassword({ body }: Asking, method: string, words: readonly string[]): boolean {
  const passwords = bodyFields(body).filter(([name, value]) => isPasswordName(name) && value !== '')
  if (passwords.some(([name]) => method !== 'POST' || /old|current|new/i.test(name))) return true
  const isChange = method !== 'POST' || words.some((word) => /^(?:change|update|set|new|forgot)$/.test(word))
  // `/auth/password` is a change, unlike `/login/password` and `/auth-with-password`.
  const own = words.filter((word) => !/^(?:auth|tokens?|sessions?)/.test(word))
  return words.includes('password') && (isChange || !(own.includes('with') || isLoginName(own.join(' '))))
}
