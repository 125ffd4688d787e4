/** Makes the sign-up of a collection repeatable: it gets fresh values, and the requests with the same ones follow it. */
import { accountRoleOf, USER_FIELD } from '../accounts'
import { isSignUpName } from '../../descriptions/texts/words'
import type { CollectionItem, Pairs } from './collection'
import { textSetBy } from './variables'

const JSON_FIELD = /"([\w-]{1,60})"\s*:\s*"([^"\\]{1,200})"/g

const pathOf = ({ url }: CollectionItem): string => url.replace(/^(?:\w+:\/\/)?[^/]*|\?.*/g, '')

export const itemRole = (item: CollectionItem) =>
  accountRoleOf(
    item.method,
    pathOf(item),
    bodyFieldsOf(item).map(([name]) => name),
  )

/**
 * A request with credentials creates an account for someone else. One that is named as a sign-up often inherits a token
 * from its collection, and doesn't need it.
 */
export function isSignUp(item: CollectionItem): boolean {
  const hasAuth = item.auth !== null && !(item.auth.isInherited && isSignUpName(pathOf(item)))
  return itemRole(item) === 'signUp' && !hasAuth && !item.headers.some(([name]) => /^authorization$/i.test(name))
}

/** Changes the items in place, as if a script of the sign-up had set variables for the user's name and address. */
export function renewAccount(items: readonly CollectionItem[]): void {
  const signUp = items.find(isSignUp)
  for (const [field, value] of signUp ? bodyFieldsOf(signUp).filter(([name]) => USER_FIELD.test(name)) : []) {
    const variable = /^\{\{([^{}$]+)\}\}$/.exec(value)?.[1]
    const isFresh = variable === undefined ? value.includes('{{') : textSetBy(signUp!, variable) !== undefined
    if (isFresh) continue
    const text = /mail/i.test(field) || value.includes('@') ? '{{$randomEmail}}' : '{{$randomUserName}}'
    signUp!.before.push({ sets: new Map([[variable ?? field, { text }]]), statuses: [], doesMore: false })
    if (variable === undefined) for (const item of items) replaceUser(item, value, `{{${field}}}`)
  }
}

function bodyFieldsOf({ body }: CollectionItem): Pairs {
  if (body?.mode === 'raw') return [...body.text.matchAll(JSON_FIELD)].map(([, name, value]) => [name!, value!])
  return body && 'fields' in body ? body.fields : []
}

function replaceUser({ body }: CollectionItem, user: string, variable: string): void {
  const isUser = (name: string, value: string): boolean => value === user && USER_FIELD.test(name)
  if (body?.mode === 'raw')
    body.text = body.text.replace(JSON_FIELD, (field, name, value) =>
      isUser(name, value) ? `"${name}": "${variable}"` : field,
    )
  else if (body && 'fields' in body) for (const field of body.fields) if (isUser(...field)) field[1] = variable
}
