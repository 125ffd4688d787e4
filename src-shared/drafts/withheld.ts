/**
 * Decides which drafted requests stay out of the load, for every importer. A load repeats a request thousands of times,
 * maybe on a system whose data the user needs.
 *
 * Values decide first: the method, and whether the load itself has created what a request changes. A name can add a
 * reason. Where neither shows what a write does, it is withheld, and the user decides.
 */
import { message } from '../languages/message'
import type { Message } from '../languages/text'
import { namesIn } from '../descriptions/texts/names'
import { isPasswordName } from '../descriptions/texts/secret-names'
import { destructionBy, possibleVerbs, isReadMethod, looksDestructive, segmentsOf } from './destructive'
import { leavesOf } from './json-leaves'
import { bodyFields, toDraftOperation } from './operation'
import type { DraftRequest } from './types'
import { isLoginName, isIdWord, nounOfPath, wordsOf } from '../descriptions/texts/words'
import { valuesUsedBy } from './writing'

const say = message.drafts.withheld

/** These are harmless only for a thing that the load has created. */
const ENDS =
  /^(?:close|cancel|terminate|kill|stop|restart|reboot|disable|suspend|ban|block|lock|archive|expire|invalidate|rotate|refund|unpublish|uninstall|unregister|discard|trash|rm|evict|unlink|anonymi[sz]e|deletions?|removals?|resets|migrations?|seed|restore|rollback|revert|migrate|overwrite|replace)$/
/** Some applications do these on a GET. */
const COMMANDS = /^(?:cancel|terminate|kill|restart|reboot|seed|migrate|rollback)$/
/** Forms and remote procedures have no PUT, and say it with these. */
const UPDATES = /^(?:update|edit|set|change|modify|patch|rename)$/
/** The end of a path at which a POST adds something or only asks: a plural such as `orders`, or one of these words. */
const ADDS =
  /^(?:[a-z]{2,}[^su]s|add|create|new|order|checkout|buy|purchase|book|reserve|cart|vote|like|comment|search|query|ping|echo)$/
/** as in `add-item` and `placeOrder` */
const ADDS_OBJECT = /^(?:add|create|place)$/
const FOR_OPERATORS = /^(?:admin|internal|debug|actuator|maintenance|testing|db|database)$/
/** Such a field only confirms a command. */
const CONFIRMS = /^(?:confirm\w*|force|all|sure|yes)$/i
const REMOVING_STATEMENT =
  /(?:^|;)\s{0,9}((?:drop|alter)\s+(?:table|database|schema)|truncate(?:\s+table|(?=\s+[\w."]+\s*(?:;|$|cascade)))|delete\s+from|update\s+[\w."]+\s+set|flushall|flushdb)\b/i
/** `${counter}` alone is not: a row with the id 1 may exist. */
const FRESH = ['uuid', 'run']
const OF_ACCOUNT = /^(?:user|account|profile|cart|basket|preference)$/

interface Created {
  /** the placeholders that name something that the load has created */
  names: ReadonlySet<string>
  /** whether the load acts only as users that it has signed up */
  hasAccount: boolean
}

/**
 * Sets `withheld` in the requests of one source.
 * @param createdBefore the values that the description's own requests keep of what they create
 */
export function markWithheld(requests: readonly DraftRequest[], createdBefore: readonly string[] = []): void {
  const reasons = reasonsToWithhold(requests, createdBefore)
  const keepers = new Map<string, DraftRequest[]>()
  for (const one of requests) for (const name of keptBy(one)) keepers.set(name, [...(keepers.get(name) ?? []), one])
  const needs = new Map(requests.map((one) => [one, valuesUsedBy(one).flatMap((name) => [keepers.get(name) ?? []])]))
  const lacksValue = (one: DraftRequest): boolean =>
    [...needs.get(one)!, one.after ? [one.after] : []].some(
      (some) => some.length > 0 && some.every((other) => reasons.has(other)),
    )
  for (let count = 0; count < reasons.size;) {
    count = reasons.size
    for (const one of requests) if (!reasons.has(one) && lacksValue(one)) reasons.set(one, say.needsWithheld)
  }
  for (const [request, withheld] of reasons) Object.assign(request, { withheld, isSetup: false })
}

/** Returns the requests that must not be sent unasked, each with the reason. */
export function reasonsToWithhold(
  requests: readonly DraftRequest[],
  createdBefore: readonly string[] = [],
): Map<DraftRequest, Message> {
  const hasAccount = hasOwnAccount(requests)
  const creating = requests.filter((one) => {
    // A list has the load's own rows only if it is that of the load's own user.
    if (isRead(one)) return hasAccount && one.after !== undefined
    if (one.method !== 'POST') return namesIn(subjectOf(one) ?? '').some((name) => FRESH.includes(name))
    return hasAccount || !isLogin(one)
  })
  const created = { names: new Set([...FRESH, ...createdBefore, ...creating.flatMap(keptBy)]), hasAccount }
  return new Map(
    requests.flatMap((request) => {
      const reason =
        destructionBy(request) ?? statementIn(request) ?? (isRead(request) ? commandIn : riskOf)(request, created)
      return reason ? [[request, reason] as const] : []
    }),
  )
}

/** The whole of a body that is no form counts as the name of a field. */
function statementIn({ path, body }: DraftRequest): Message | null {
  const texts = [...new URLSearchParams(path.split('?')[1]), ...bodyFields(body)].flat()
  const statement = texts.map((text) => REMOVING_STATEMENT.exec(text)?.[1]).find(Boolean)
  return statement ? say.statement(statement) : null
}

/** Says why a request that only reads by its method may do harm all the same. */
function commandIn(request: DraftRequest, created: Created): Message | null {
  const last = segmentsOf(request.path).at(-1) ?? ''
  const isOwn = namesIn(subjectOf(request) ?? '').some((name) => created.names.has(name))
  return COMMANDS.test(last) && !isOwn ? say.named(last) : null
}

/** Says why a write may harm what was there before the run; null = it adds something, or changes the load's own. */
function riskOf(request: DraftRequest, created: Created): Message | null {
  const { method, procedures, actions } = toDraftOperation(request)
  const subject = procedures.length > 0 && method === 'POST' ? undefined : subjectOf(request)
  const ids =
    procedures.length > 0 ? valuesUsedBy(request).filter((name) => !FRESH.includes(name) && /id$/i.test(name)) : []
  if ([...namesIn(subject ?? ''), ...ids].some((name) => created.names.has(name))) return null
  const ofUpdate =
    request.isSetup || (subject === undefined && isAboutOwnAccount(request, created)) ? null : say.existing
  if (method !== 'POST') return ofUpdate

  const segments = segmentsOf(request.path)
  const last = segments.at(-1) ?? ''
  const names = [last, ...procedures, ...actions].map(wordsOf)
  const titles = (request.titles ?? []).map((title) => wordsOf(title)[0] ?? '')
  const verb = [...names.flatMap(possibleVerbs), ...titles].find((word) => ENDS.test(word))
  if (verb !== undefined) return say.named(verb)
  if (names.flatMap(possibleVerbs).some((word) => UPDATES.test(word))) return ofUpdate
  if (request.creates || keptBy(request).length > 0 || isLogin(request)) return null
  const area = segments.map((one) => wordsOf(one).join('')).find((word) => FOR_OPERATORS.test(word))
  if (area !== undefined) return say.forOperators(area)
  if (procedures.length > 0 || [wordsOf(last).join(''), ...actions].some((word) => ADDS.test(word))) return null
  if (subject !== undefined) return say.existing
  if (ADDS_OBJECT.test(wordsOf(last)[0] ?? '')) return null
  return hasData(request) ? null : say.unknown
}

const keptBy = ({ keep = {} }: DraftRequest): string[] => Object.keys(keep)

function isRead(request: DraftRequest): boolean {
  const { method, isQuery } = toDraftOperation(request)
  return isReadMethod(method) || (isQuery && method === 'POST')
}

/** Whether a request sends anything but a confirmation. */
function hasData({ path, body }: DraftRequest): boolean {
  if (body !== null && 'body' in body && !/^\s*(?:\{\s*\}\s*)?$/.test(body.body)) return true
  const fields = [...new URLSearchParams(path.split('?')[1]), ...bodyFields(body)]
  return fields.some(([name, value]) => !CONFIRMS.test(name) && !/^(?:true|false)$/.test(value))
}

/** Returns the id of the thing that a request is about: the last one in its path, or else its field `id`. */
function subjectOf({ path, body }: DraftRequest): string | undefined {
  const [route, query] = path.split('?')
  const inPath = route!
    .split('/')
    .findLast((segment) => segment.includes('${') || isIdWord(segment.replace(/\.[a-z]+$/, '')))
  const text = body === null || 'form' in body ? '' : 'json' in body ? body.json : body.body.replace(BARE, '"$&"')
  const inBody =
    body !== null && 'form' in body
      ? bodyFields(body).find(([name]) => name === 'id')?.[1]
      : leavesOf(text)?.find((leaf) => leaf.path.join() === 'id')?.value
  return inPath ?? new URLSearchParams(query).get('id') ?? inBody
}

/** a placeholder that stands without quotes in JSON */
const BARE = /(?<=:\s{0,9})\$\{[^{}]*\}(?=\s*[,}])/g

const sendsPassword = (request: DraftRequest): boolean =>
  request.method === 'POST' && bodyFields(request.body).some(([name]) => isPasswordName(name))

const isSignUp = (request: DraftRequest): boolean =>
  sendsPassword(request) && userNamesIn(request).some((name) => FRESH.includes(name))

const isLogin = (request: DraftRequest): boolean =>
  !isSignUp(request) && (request.isSetup === true || isLoginName(segmentsOf(request.path).at(-1) ?? ''))

/** Returns the placeholders in the fields that say whose account it is. */
const userNamesIn = ({ body }: DraftRequest): string[] =>
  bodyFields(body).flatMap(([name, value]) =>
    /user|mail|login|ident/i.test(name) && !isPasswordName(name) ? namesIn(value) : [],
  )

/** A login with a fixed name is that of a user who was there before. */
function hasOwnAccount(requests: readonly DraftRequest[]): boolean {
  const withPassword = requests.filter((one) => sendsPassword(one) && !looksDestructive(one))
  const isOwn = (one: DraftRequest): boolean => userNamesIn(one).some((name) => !name.startsWith('env.'))
  return withPassword.some(isSignUp) && withPassword.filter(isLogin).every(isOwn)
}

/** With a credential from the environment, a request acts as the user who owns that. */
const isAboutOwnAccount = ({ path, headers, basicAuth }: DraftRequest, { hasAccount }: Created): boolean =>
  hasAccount &&
  OF_ACCOUNT.test(nounOfPath(path.split('?')[0]!)) &&
  !JSON.stringify([headers, basicAuth]).includes('${env.')
