/** Finds the operation whose answer has the id that another one needs: by `links`, or by paths and the answers' fields. */
import type { FieldPath } from '../../descriptions/named/request'
import { fieldsOf, textOf } from '../data'
import { nounOf } from '../../descriptions/texts/words'
import type { ApiOperation } from './operations'

/** Where a value can be kept. */
export interface IdSource {
  operation: ApiOperation
  /** `sent`: the field of the request's body, since the client chooses the id */
  from: { field: FieldPath } | { header: string } | { sent: string }
  /** for the placeholder, such as `petId` */
  name: string
  /** whether the file doesn't describe the answer, so that the field is a guess */
  isGuessed?: boolean
}

/** Fields that name a thing, if none has the name of the parameter. */
const ID_FIELDS = ['id', 'uuid', 'pk']
/** Objects that only wrap the thing itself. */
const WRAPPER = /^(?:data|result|item|record|content|payload|value)$/

export class IdSources {
  /** POST and GET, by their paths without the names of parameters */
  private readonly byRoute: Map<string, ApiOperation[]>
  /** POST, by the last word of their paths */
  private readonly byNoun: Map<string, ApiOperation[]>
  /** by the `operationId` or the line of the link's target, and the parameter */
  private readonly byLink = new Map<string, IdSource>()

  /** @param sentFieldsOf returns the names of the fields in the body of an operation */
  constructor(
    operations: readonly ApiOperation[],
    private readonly sentFieldsOf: (operation: ApiOperation) => string[],
  ) {
    const creating = operations.filter(({ method }) => method === 'POST')
    const listing = operations.filter(({ method }) => method === 'GET')
    this.byRoute = Map.groupBy([...creating, ...listing], ({ path }) => routeOf(path))
    this.byNoun = Map.groupBy(creating, ({ path }) => lastNounOf(path))
    for (const operation of operations) this.addLinksOf(operation)
  }

  /** Returns the sources for a parameter of a path, the best first. What was created is better than what was there. */
  ofPath(operation: ApiOperation, parameter: string): IdSource[] {
    const collection = operation.path.slice(0, operation.path.indexOf(`{${parameter}}`))
    const noun = lastNounOf(collection)
    const above = this.byRoute.get(routeOf(collection)) ?? []
    const elsewhere = this.byNoun.get(noun)?.length === 1 ? this.byNoun.get(noun)! : []
    const candidates = [...above.filter(isCreating), ...elsewhere, ...above.filter((one) => !isCreating(one))]
    const described = candidates.flatMap((one) => this.sourceIn(one, noun, parameter))
    const guessed = above
      .filter((one) => isCreating(one) && one.answer.length === 0 && normalizeName(parameter).endsWith('id'))
      .map((one) => ({ operation: one, from: { field: ['id'] }, name: nameFor(noun, 'id'), isGuessed: true }))
    const related = this.ofName(parameter)
    return [...this.linkedTo(operation, parameter), ...described, ...guessed, ...related]
  }

  /** Returns the sources for another parameter, or a field of the body. */
  ofField(operation: ApiOperation, field: string): IdSource[] {
    return [...this.linkedTo(operation, field), ...this.ofName(field)]
  }

  /** `owner_id` is the id of what `POST /owners` creates. */
  private ofName(name: string): IdSource[] {
    const noun = /^(.+?)(?:[_-]id|Id|ID)$/.exec(name)?.[1]
    if (noun === undefined) return []
    const creating = this.byNoun.get(singular(noun)) ?? []
    return creating.slice(0, 3).flatMap((one) => this.sourceIn(one, singular(noun), name))
  }

  private sourceIn(operation: ApiOperation, noun: string, parameter: string): IdSource[] {
    const own = normalizeName(parameter)
    const short = own.startsWith(noun) ? own.slice(noun.length) : own
    const names = [own, short, ...(own.endsWith('id') || short === '' ? ID_FIELDS : [])]
    const isOwn = (path: FieldPath): boolean =>
      isCreating(operation)
        ? path.slice(0, -1).every((step) => WRAPPER.test(step) || singular(step) === noun)
        : path.at(-2) === '0' && path.indexOf('0') === path.length - 2
    const paths = operation.answer.filter(isOwn)
    const field = names.flatMap((name) => paths.filter((path) => normalizeName(path.at(-1)!) === name))[0]
    if (field) return [{ operation, from: { field }, name: nameFor(noun, field.at(-1)!) }]
    const sent = isCreating(operation) ? this.sentFieldsOf(operation) : []
    const chosen = sent.find((name) => [own, short].includes(normalizeName(name)))
    return chosen === undefined ? [] : [{ operation, from: { sent: chosen }, name: nameFor(noun, chosen) }]
  }

  private linkedTo({ id, method, path }: ApiOperation, parameter: string): IdSource[] {
    return [id, `${path}/${method.toLowerCase()}`].flatMap((target) => this.byLink.get(`${target} ${parameter}`) ?? [])
  }

  private addLinksOf(operation: ApiOperation): void {
    for (const { operationId, operationRef, parameters } of operation.links) {
      const target = textOf(operationId) || unescaped(textOf(operationRef).replace(/^#\/paths\//, ''))
      for (const [written, expression] of Object.entries(fieldsOf(parameters))) {
        const [, pointer, header] = /^\$response\.(?:body#\/(.+)|header\.(.+))$/.exec(textOf(expression)) ?? []
        const field = pointer?.split('/').map(unescaped)
        const from = field ? { field } : header === undefined ? null : { header }
        const name = nameFor(lastNounOf(operation.path), field?.at(-1) ?? header ?? '')
        const key = `${target} ${written.replace(/^(?:path|query|header|cookie)\./, '')}`
        if (from && target !== '' && (isCreating(operation) || !this.byLink.has(key)))
          this.byLink.set(key, { operation, from, name })
      }
    }
  }
}

export const isCreating = ({ method }: ApiOperation): boolean => method === 'POST'

/** Returns a name without what differs between `pet_id`, `pet-id` and `petId`. */
export const normalizeName = (name: string): string => name.toLowerCase().replace(/[^a-z\d]/g, '')

const routeOf = (path: string): string => path.replace(/\{[^{}]*\}/g, '{}').replace(/(?:\.json|\/)$/, '')

const lastNounOf = (path: string): string => singular(routeOf(path).split('/').at(-1)!)

/** `pet-types` is `pettype`, as in `petTypeId`. */
const singular = (word: string): string => nounOf(normalizeName(word)) || normalizeName(word)

const nameFor = (noun: string, field: string): string =>
  normalizeName(field).startsWith(noun) ? field : `${noun}${field.charAt(0).toUpperCase()}${field.slice(1)}`

const unescaped = (pointer: string): string =>
  pointer.replace(/~1|~0|%7B|%7D/gi, (code) => ({ '~1': '/', '~0': '~' })[code] ?? decodeURIComponent(code))
