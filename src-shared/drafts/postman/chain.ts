/** Turns the variables that one request of a collection sets, and another one uses, into kept values. */
import { message } from '../../languages/message'
import { pathText } from '../../descriptions/named/request'
import { isSecretName } from '../../descriptions/texts/secret-names'
import { withoutCredentials } from '../credentials'
import { looksDestructive } from '../destructive'
import { placeholderName } from '../imported'
import { Needs } from '../needs'
import type { DraftRequest } from '../types'
import { reasonsToWithhold } from '../withheld'
import type { CollectionItem } from './collection'
import type { ScriptValue } from './scripts'
import { sentBy } from './sent'
import { isSignUp, itemRole } from './sign-up'
import { VARIABLE, type CollectionVariables } from './variables'

const say = message.importers.doubts

/** A script can set a variable from one that another script has set. */
const DEPTH_MAX = 5

export class Chain {
  /** by variable, in the order of the collection; empty if only running a script would tell its value */
  private readonly setters = new Map<string, { item: CollectionItem; value: ScriptValue }[]>()
  private readonly needs = new Needs<CollectionItem>()
  /** by variable */
  private readonly placeholders = new Map<string, string>()
  private readonly taken = new Set<string>()
  private readonly keeps: Map<CollectionItem, NonNullable<DraftRequest['keep']>>

  /** @param withheld are never sent, so no request can have a value from them */
  constructor(
    private readonly items: readonly CollectionItem[],
    private readonly variables: CollectionVariables,
    private readonly withheld: ReadonlySet<CollectionItem> = new Set(),
  ) {
    this.keeps = new Map(items.map((item) => [item, {}]))
    for (const item of items) {
      // Where two requests would wait for each other, the earlier one goes first, as in Postman's runner.
      sentBy(item, (text) => variables.fill(text, item, (name) => void this.canWait(item, name)))
      if (withheld.has(item)) continue
      for (const [name, value] of [...item.before, ...item.after].flatMap(({ sets }) => [...sets])) {
        if (!this.setters.has(name)) this.setters.set(name, [])
        if (value !== null && !('text' in value && value.text === '')) this.setters.get(name)!.push({ item, value })
      }
    }
  }

  requests(): DraftRequest[] {
    const requests = this.drafts()
    const reasons = reasonsToWithhold(requests)
    const withheld = this.items.filter((_, index) => reasons.has(requests[index]!))
    if (withheld.every((item) => Object.keys(this.keeps.get(item)!).length === 0)) return requests
    return new Chain(this.items, this.variables, new Set([...this.withheld, ...withheld])).requests()
  }

  private drafts(): DraftRequest[] {
    const requests = this.items.map((item) => this.requestOf(item))
    return requests.map((request, index) => {
      const item = this.items[index]!
      const keep = this.keeps.get(item)!
      const names = Object.keys(keep)
      const isAboutAccount = itemRole(item) === 'login' || isSignUp(item) || names.every(isSecretName)
      const isSetup = item.method !== 'GET' && names.length > 0 && isAboutAccount && !looksDestructive(request)
      return { ...request, keep, isSetup }
    })
  }

  private requestOf(item: CollectionItem): DraftRequest {
    const computed = new Set<string>()
    const request = sentBy(this.withoutLackingCredentials(item), (text) =>
      this.variables.fill(text, item, (name) => {
        if (this.setters.get(name)?.length === 0) computed.add(name)
        return this.valueOf(name, item, 0)
      }),
    )
    request.doubts.push(...[...computed].map((name) => say.computed(name)))
    if ([...item.before, ...item.after].some(({ doesMore }) => doesMore)) request.doubts.push(say.script)
    if (itemRole(item) === 'signUp' && !/\$\{(?:uuid|counter)\}/.test(JSON.stringify(request.body)))
      request.doubts.push(say.sameAccount)
    const statuses = new Set(item.after.findLast((script) => script.statuses.length > 0)?.statuses)
    statuses.delete('2xx')
    return { ...request, name: item.name, titles: [item.name], ok: [...statuses] }
  }

  /** A login inherits the header with the token that it is about to get, and goes without it. */
  private withoutLackingCredentials(item: CollectionItem): CollectionItem {
    const isLacking = (text: string): boolean =>
      [...text.matchAll(VARIABLE)].some(([, name]) => this.setters.get(name!)?.[0] && !this.canWait(item, name!))
    return {
      ...item,
      headers: item.headers.filter(([name, value]) => !(isSecretName(name) && isLacking(value))),
      auth: [...(item.auth?.settings.values() ?? [])].some(isLacking) ? null : item.auth,
    }
  }

  private canWait(item: CollectionItem, variable: string): boolean {
    const first = this.setters.get(variable)?.[0]
    return first !== undefined && this.needs.add(item, first.item)
  }

  /** Returns what a request sends for a variable that scripts set; undefined = it can't have it from them. */
  private valueOf(variable: string, user: CollectionItem, depth: number): string | undefined {
    const [first] = this.setters.get(variable) ?? []
    if (first === undefined || depth > DEPTH_MAX) return undefined
    const keptFrom = ({ item, value }: typeof first) => {
      if ('field' in value) return pathText(value.field) || '$'
      if (!('text' in value)) return value
      const text = this.variables.fill(value.text, item, (name) => this.valueOf(name, item, depth + 1))
      return withoutCredentials(variable, text)
    }
    const isKept = (from: unknown, value: ScriptValue): boolean =>
      !('text' in value) || /\$\{(?!env\.)/.test(String(from))
    const from = keptFrom(first)
    if (!isKept(from, first.value)) return String(from)
    if (!this.canWait(user, variable)) return undefined
    if (!this.placeholders.has(variable)) {
      const name = placeholderName(variable, this.taken)
      this.placeholders.set(variable, name)
      for (const setter of this.setters.get(variable)!) {
        const own = keptFrom(setter)
        if (isKept(own, setter.value)) this.keeps.get(setter.item)![name] = own
      }
    }
    return `\${${this.placeholders.get(variable)}}`
  }
}
