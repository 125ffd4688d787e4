/**
 * Reads the query of a check as it is written in MongoDB's shell: `db.orders.find({ ref: "${uuid}" }).limit(5)`.
 * Nothing is evaluated, and the placeholders are filled in after parsing. So a value never becomes an operator or a path.
 */
import { type CallExpression, type Expression, type Node, parseExpressionAt } from 'acorn'
import { messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import { PLACEHOLDER } from '@shared/descriptions/texts/names'
import type { Bson } from './mongodb-copies'
import { Unreadable, type ValueOf } from './reader'

const say = message.stores.query

export interface Statement {
  /** null = it names none */
  database: string | null
  collection: string
  /** the method of the collection, and then those of its cursor */
  calls: { method: string; args: unknown[] }[]
}

/** A mark is valid within a string, and also by itself. */
const MARK = /__placeholder(\d+)__/g
const markOf = (index: number): string => `__placeholder${index}__`
/** They write, or run a text as JavaScript. */
const REFUSED = new Set(['$out', '$merge', '$where', '$function', '$accumulator'])
const NUMBER = /^-?(?:0|[1-9]\d*)(?:\.\d+)?$/

/** How the server takes a string: as it is, as a path if it begins with `$`, or as a regular expression. */
type Place = 'filter' | 'expression' | 'pattern'

function placeOf(field: string, outer: Place): Place {
  if (field === '$regex' || (field === 'regex' && outer === 'expression')) return 'pattern'
  return field === '$match' ? 'filter' : field === '$expr' ? 'expression' : outer
}

/** By the shell's name. Each throws on a text that would otherwise become 0, and match other documents. */
const TYPES: Readonly<Record<string, (value: string | number | undefined, bson: Bson) => unknown>> = {
  ObjectId: (value, { ObjectId }) => new ObjectId(String(value)),
  UUID: (value, { UUID }) => new UUID(String(value)),
  ISODate: (value = Date.now()) => new Date(new Date(value).toISOString()),
  NumberInt: (value) => Number(BigInt(value!)),
  NumberLong: (value, { Long }) => Long.fromBigInt(BigInt(value!)),
  NumberDecimal: (value, { Decimal128 }) => Decimal128.fromString(String(value)),
}
const SYNONYMS = new Map(Object.entries({ Date: 'ISODate', Long: 'NumberLong', Decimal128: 'NumberDecimal' }))

/** @throws Unreadable */
export function readStatement(written: string, valueOf: ValueOf, bson: Bson): Statement {
  const values: (string | null)[] = []
  const marked = written.replace(PLACEHOLDER, (_, name: string) => markOf(values.push(valueOf(name)) - 1))
  const text = marked.trim().replace(/;$/, '')
  try {
    const root = parseExpressionAt(text, 0, { ecmaVersion: 2020 })
    if (root.end < text.length) throw new Unreadable(say.notMongodb)
    return statementOf(stepsOf(root), new Literals(values, bson))
  } catch (error) {
    throw error instanceof Unreadable ? error : new Unreadable(say.failed(messageOf(error)))
  }
}

/** A part of `db.orders.find(…)`. It has `args` if it is called. */
interface Step {
  name: string
  args?: Node[]
}

function stepsOf(node: Node): Step[] {
  const one = node as Expression
  if (one.type === 'Identifier') return [{ name: one.name }]
  if (one.type === 'MemberExpression') return [...stepsOf(one.object), { name: nameOf(one.property, one.computed) }]
  if (one.type !== 'CallExpression') throw new Unreadable(say.notMongodb)
  const steps = stepsOf(one.callee)
  return [...steps.slice(0, -1), { ...steps.at(-1)!, args: one.arguments }]
}

function statementOf([first, ...steps]: Step[], literals: Literals): Statement {
  const named = (method: string): string | null =>
    steps[0]?.name === method ? nameOf(steps.shift()!.args?.[0], true) : null
  const database = named('getSiblingDB')
  const path = [named('getCollection') ?? []].flat()
  while (steps[0] && !steps[0].args) path.push(steps.shift()!.name)
  if (first!.name !== 'db' || path.length === 0 || steps.length === 0) throw new Unreadable(say.notMongodb)
  const calls = steps.map(({ name: method, args = [] }) => {
    const filterAt = method === 'aggregate' ? null : method === 'distinct' ? 1 : 0
    return { method, args: args.map((node, at) => literals.valueOf(node, at === filterAt ? 'filter' : 'expression')) }
  })
  return { database, collection: path.join('.'), calls }
}

/** Returns the name of a field or a collection. @param isComputed it has to be in quotes */
function nameOf(node: Node | undefined, isComputed: boolean): string {
  const one = node as Expression | undefined
  const name = one?.type === 'Literal' ? String(one.value) : one?.type === 'Identifier' && !isComputed ? one.name : null
  if (name === null) throw new Unreadable(say.notMongodb)
  if (name.match(MARK)) throw new Unreadable(say.onlyValues)
  if (REFUSED.has(name)) throw new Unreadable(say.refusedOperator(name))
  return name
}

class Literals {
  constructor(
    private readonly values: readonly (string | null)[],
    private readonly bson: Bson,
  ) {}

  valueOf(node: Node | null, place: Place): unknown {
    const one = node as Expression | null
    switch (one?.type) {
      case 'Literal':
        if (one.regex?.pattern.match(MARK)) throw new Unreadable(say.onlyValues)
        return typeof one.value === 'string' ? this.filled(one.value, place) : one.value
      case 'Identifier': {
        if (one.name.replace(MARK, '') !== '') break
        const value = this.filled(one.name, place)
        if (typeof value !== 'string' || !NUMBER.test(value)) return value
        return value.includes('.') || Number.isSafeInteger(+value) ? +value : BigInt(value)
      }
      case 'UnaryExpression':
        if (one.operator !== '-') break
        return -Number(this.valueOf(one.argument, place))
      case 'ArrayExpression':
        return one.elements.map((element) => this.valueOf(element, place))
      case 'ObjectExpression':
        return Object.fromEntries(
          one.properties.map((property) => {
            if (property.type !== 'Property') throw new Unreadable(say.notMongodb)
            const name = nameOf(property.key, property.computed)
            return [name, this.valueOf(property.value, placeOf(name, place))]
          }),
        )
      case 'CallExpression':
      case 'NewExpression':
        return this.typed(one)
    }
    throw new Unreadable(say.notMongodb)
  }

  /** A string with a NULL is null. */
  private filled(text: string, place: Place): unknown {
    const used = [...text.matchAll(MARK)].map(([, index]) => this.values[Number(index)])
    if (used.includes(null)) return null
    const escaped = (value: string): string => (place === 'pattern' ? value.replace(/[^\w\s]/gu, '\\$&') : value)
    const whole = text.replace(MARK, () => escaped(used.shift() ?? ''))
    if (whole === text || place !== 'expression' || !whole.startsWith('$')) return whole
    return { $literal: whole }
  }

  /** Returns the value of `ObjectId("…")` and the like. */
  private typed({ callee, arguments: [argument] }: Pick<CallExpression, 'callee' | 'arguments'>): unknown {
    const name = nameOf(callee, false)
    const type = SYNONYMS.get(name) ?? name
    if (!Object.hasOwn(TYPES, type)) throw new Unreadable(say.notMongodb)
    const value = argument && (this.valueOf(argument, 'filter') as string | number | null)
    try {
      return value === null ? null : TYPES[type]!(value, this.bson)
    } catch {
      throw new Unreadable(say.notOfType(name)) // the error itself may quote the value
    }
  }
}
