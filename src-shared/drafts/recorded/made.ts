/** Makes up the values that a service accepts only once, in a form that passes the usual validation. */
import { withoutPlaceholders } from '../../descriptions/texts/names'
import type { SentField, Filling } from './sent'
import { isPasswordName } from '../../descriptions/texts/secret-names'
import { isIdName, nounOf, UUID, wordsOf } from '../../descriptions/texts/words'

/** Letters and digits, different for each request and each run. A UUID is too long for most names. */
export const UNIQUE = '${run}${counter}'
/** 20 characters of all four classes, with little resemblance to a name that has `${run}` too. */
export const PASSWORD = 'Qz!-${run}-Xj7qZw'
const ONCE = /idempoten|(?:request|correlation|trace|message|event|transaction|mutation)[_-]?id$|nonce$/i
const PERSON = /^(?:user|account|member|customer|profile)$/
const LOGIN_NAME = /^(?:user|username|login|handle|nickname|account)$/

export interface Making {
  role: 'read' | 'write' | 'creation' | 'signUp' | 'login'
  /** what the path of the request is about */
  noun: string
  method: string
  /** the end of its path, which a PUT creates */
  last: SentField | undefined
}

/** Returns what to send in place of a value; undefined if the recorded one can be sent again. */
export function madeFor(field: SentField, { role, noun, method, last }: Making): Filling | undefined {
  const { place, name, value, isNumber } = field
  const isUuid = UUID.test(value)
  if (value === '' || place === 'text') return undefined
  if (place !== 'path' && ONCE.test(name) && value.length >= 8) return { text: isUuid ? '${uuid}' : '${run}-${uuid}' }
  if (role === 'read' || role === 'login') return undefined
  const isOwnId = place === 'body' && isIdName(name) && [noun, ''].includes(nounOf(name) || nounOf(field.parent ?? ''))
  if (isUuid) return isOwnId || (method === 'PUT' && field === last) ? { text: '${uuid}' } : undefined
  if (place !== 'body') return undefined
  const word = wordsOf(name.replace(/^.*\[/, '')).join('')
  const isTitle = !isNumber && (word === 'name' || word === 'title')
  const extended = { text: `${withoutPlaceholders(value)}${value.includes(' ') ? ' ' : ''}${UNIQUE}` }
  // An update goes to many rows, which may not get the same title.
  if (role === 'write') return isTitle && method !== 'POST' ? extended : undefined
  if (role === 'signUp' && isPasswordName(name)) return { text: PASSWORD }
  if (isOwnId && /^\d+$/.test(value)) return value === '0' ? undefined : { text: '${counter}', isNumber: true }
  if (isNumber) return undefined

  const [, domain] = /^[^\s@:/]+(@[\w.-]+)$/.exec(value) ?? []
  const isUserName = (role === 'signUp' || PERSON.test(noun)) && LOGIN_NAME.test(word)
  if (domain || isUserName) return { text: `${/^[a-z]{0,6}/i.exec(value)![0].toLowerCase()}${UNIQUE}${domain ?? ''}` }
  return isOwnId || isTitle ? extended : undefined
}
