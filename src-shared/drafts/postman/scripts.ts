/** Reads what a Postman script does from its syntax tree: the variables that it sets, and the statuses that it expects. */
import { type AnyNode, type CallExpression, parse } from 'acorn'
import { fullAncestor } from 'acorn-walk'
import type { FieldPath } from '../../descriptions/named/request'

/** A value, as far as the text of a script tells it. A `text` may contain Postman's `{{variables}}`. */
export type ScriptValue = { field: FieldPath } | { header: string } | { cookie: string } | { text: string }

export interface Script {
  /** by variable; null = it is computed in a way that only running the script would tell */
  sets: Map<string, ScriptValue | null>
  statuses: (number | string)[]
  /** whether it sends requests, changes this one or the order, or can't be parsed */
  doesMore: boolean
}

const SCRIPT_CHARS_MAX = 100_000
/** of a chain such as `a.b().c` */
const STEPS_MAX = 200

const SCOPES = String.raw`pm\.(?:environment|globals|collectionVariables|variables)`
const SETTER = new RegExp(String.raw`^(?:${SCOPES}\.set|postman\.set(?:Environment|Global)Variable)$`)
const GETTER = new RegExp(String.raw`^(?:${SCOPES}\.get|postman\.get(?:Environment|Global)Variable)$`)
const ANSWER_TEXT = /^(?:responseBody|pm\.response\.text\(\))$/
const STATUS = /^(?:pm\.response|responseCode)\.code$/
const DOES_MORE =
  /^(?:eval|pm\.sendRequest|(?:postman|pm\.execution)\.\w+Request|pm\.request\..*\.(?:add\w*|upsert|update))$/
/** Calls that give another value each time, with the dynamic variable that does the same. */
const FRESH: [RegExp, string][] = [
  [/^(?:uuid(?:\.?v4)?|crypto\.randomUUID|require\(\)\.v4)$/, '{{$guid}}'],
  [/^(?:Date\.now|Date\(\)\.getTime|Math\.random|_\.random)$/, '{{$randomInt}}'],
  [/^Date\(\)\.toISOString$/, '{{$isoTimestamp}}'],
]
/** The statuses that `pm.response.to.be.…` stands for. */
const NAMED_STATUSES = new Map<string, number | string>(
  Object.entries({
    ok: 200,
    accepted: 202,
    badRequest: 400,
    unauthorized: 401,
    forbidden: 403,
    notFound: 404,
    success: '2xx',
    redirection: '3xx',
    clientError: '4xx',
  }),
)

export function readScript(text: string): Script {
  try {
    if (text.length <= SCRIPT_CHARS_MAX) return effectsOf(text)
  } catch (error) {
    if (!(error instanceof SyntaxError || error instanceof RangeError)) throw error
  }
  return { sets: new Map(), statuses: [], doesMore: true }
}

function effectsOf(text: string): Script {
  const script: Script = { sets: new Map(), statuses: [], doesMore: false }
  const locals = new Locals()
  const tree = parse(text, { ecmaVersion: 'latest', allowReturnOutsideFunction: true, allowAwaitOutsideFunction: true })
  fullAncestor(tree, (node, _, ancestors) => {
    if (node.type === 'VariableDeclarator' && node.init) locals.bind(node.id, locals.valueOf(node.init))
    if (node.type === 'AssignmentExpression') locals.bind(node.left, locals.valueOf(node.right))
    const statuses = statusesOf(node, ancestors)
    if (statuses.length > 0 && !ancestors.some(({ type }) => type === 'IfStatement')) script.statuses.push(...statuses)
    if (node.type !== 'CallExpression') return
    const [callee, variable] = [nameOf(node.callee), literalOf(node.arguments[0])]
    script.doesMore ||= DOES_MORE.test(callee)
    if (SETTER.test(callee) && typeof variable === 'string' && !script.sets.get(variable))
      script.sets.set(variable, locals.valueOf(node.arguments[1]))
  })
  return script
}

/** The local names of a script, each with the value that it got last. */
class Locals {
  private readonly values = new Map<string, ScriptValue | null>()

  bind(target: AnyNode, value: ScriptValue | null): void {
    if (target.type === 'Identifier') this.values.set(target.name, value)
    if (target.type === 'AssignmentPattern') this.bind(target.left, value)
    if (target.type === 'ArrayPattern')
      target.elements.forEach((one, index) => one && this.bind(one, partOf(value, index)))
    if (target.type !== 'ObjectPattern') return
    for (const one of target.properties)
      if (one.type === 'Property') this.bind(one.value, partOf(value, keyOf(one.key, one.computed)))
  }

  valueOf(node: AnyNode | undefined): ScriptValue | null {
    switch (node?.type) {
      case 'Literal':
        return node.value === null ? null : { text: String(node.value) }
      case 'Identifier':
        return this.values.get(node.name) ?? null
      case 'ChainExpression':
        return this.valueOf(node.expression)
      case 'LogicalExpression':
        return this.valueOf(node.operator === '&&' ? node.right : node.left)
      case 'MemberExpression': {
        const isCookie = nameOf(node) === 'postman.getResponseCookie().value'
        return isCookie
          ? this.valueOf(node.object)
          : partOf(this.valueOf(node.object), keyOf(node.property, node.computed))
      }
      case 'TemplateLiteral':
        return joined(
          node.quasis.flatMap(({ value }, index) => [
            { text: value.cooked ?? '' },
            ...node.expressions.slice(index, index + 1).map((one) => this.valueOf(one)),
          ]),
        )
      case 'BinaryExpression': {
        const [left, right] = [this.valueOf(node.left), this.valueOf(node.right)]
        const random = [left, right].find(isRandom)
        const isSum = typeof literalOf(node.right) === 'number'
        return node.operator === '+' && !isSum ? joined([left, right]) : (random ?? null)
      }
      case 'CallExpression':
        return this.resultOf(node)
      default:
        return null
    }
  }

  private resultOf({ callee, arguments: [first] }: CallExpression): ScriptValue | null {
    const [name, word] = [nameOf(callee), literalOf(first)]
    if (name === 'pm.response.json' || (name === 'JSON.parse' && ANSWER_TEXT.test(nameOf(first)))) return { field: [] }
    if (typeof word === 'string') {
      if (/^(?:pm\.response\.headers\.get|postman\.getResponseHeader)$/.test(name)) return { header: word }
      if (/^(?:pm\.(?:response\.)?cookies\.get|postman\.getResponseCookie)$/.test(name)) return { cookie: word }
      if (GETTER.test(name)) return { text: `{{${word}}}` }
    }
    if (/^(?:String|Number|parseInt|Math\.(?:floor|round|ceil)|pm\.\w+\.replaceIn)$/.test(name))
      return this.valueOf(first)
    const fresh = FRESH.find(([pattern]) => pattern.test(name))
    if (fresh) return { text: fresh[1] }
    const object = callee.type === 'MemberExpression' ? this.valueOf(callee.object) : null
    return name.endsWith('.toString') || isRandom(object) ? object : null
  }
}

/** What is computed from a random number is random too. */
const isRandom = (value: ScriptValue | null): boolean =>
  value !== null && 'text' in value && value.text === '{{$randomInt}}'

function partOf(value: ScriptValue | null, key: unknown): ScriptValue | null {
  const isKey = (typeof key === 'string' && key !== 'length') || typeof key === 'number'
  if (!isKey || value === null || !('field' in value) || value.field.length >= STEPS_MAX) return null
  return { field: [...value.field, String(key)] }
}

function joined(parts: readonly (ScriptValue | null)[]): ScriptValue | null {
  const texts = parts.flatMap((part) => (part && 'text' in part ? [part.text] : []))
  const text = texts.join('')
  return texts.length === parts.length && text.length <= SCRIPT_CHARS_MAX ? { text } : null
}

/** Returns the statuses that a node asserts. */
function statusesOf(node: AnyNode, ancestors: readonly AnyNode[]): (number | string)[] {
  const numbersIn = (one: AnyNode | undefined): number[] =>
    (one?.type === 'ArrayExpression' ? one.elements : [one])
      .map(literalOf)
      .filter((value): value is number => typeof value === 'number' && /^[2-5]\d\d$/.test(String(value)))
  if (node.type === 'MemberExpression') {
    const named = NAMED_STATUSES.get(/^pm\.response\.to\.be\.(\w+)$/.exec(nameOf(node))?.[1] ?? '')
    return named === undefined ? [] : [named]
  }
  if (node.type === 'BinaryExpression' && /^===?$/.test(node.operator) && STATUS.test(nameOf(node.left))) {
    const isTest = ancestors.some((one) => one.type === 'AssignmentExpression' && nameOf(one.left).startsWith('tests.'))
    return isTest ? numbersIn(node.right) : []
  }
  if (node.type !== 'CallExpression') return []
  const [name, [first]] = [nameOf(node.callee), node.arguments]
  if (/\.not\./.test(name)) return []
  if (/^pm\.(?:response|expect\(\))\.to\.have\.status$/.test(name)) return numbersIn(first)
  if (!/^pm\.expect\(\)\.[\w.]*\.(?:eql?|equals?|oneOf|include)$/.test(name)) return []
  const subject = subjectOf(node.callee)
  return STATUS.test(nameOf(subject)) ? numbersIn(first) : STATUS.test(nameOf(first)) ? numbersIn(subject) : []
}

/** Returns `x` of `pm.expect(x).to.equal`. */
const subjectOf = (node: AnyNode): AnyNode | undefined =>
  node.type === 'MemberExpression' ? subjectOf(node.object) : (node as CallExpression).arguments[0]

/** Returns a chain of names and calls without their arguments, such as `pm.response.json().id`. */
function nameOf(node: AnyNode | undefined, steps = 0): string {
  if (steps > STEPS_MAX) return '?'
  switch (node?.type) {
    case 'Identifier':
      return node.name
    case 'MemberExpression':
      return `${nameOf(node.object, steps + 1)}.${String(keyOf(node.property, node.computed))}`
    case 'CallExpression':
    case 'NewExpression':
      return `${nameOf(node.callee, steps + 1)}()`
    default:
      return '?'
  }
}

const keyOf = (key: AnyNode, isComputed: boolean): unknown =>
  !isComputed && key.type === 'Identifier' ? key.name : literalOf(key)

function literalOf(node: AnyNode | null | undefined): unknown {
  if (node?.type === 'TemplateLiteral' && node.expressions.length === 0) return node.quasis[0]!.value.cooked
  return node?.type === 'Literal' ? node.value : undefined
}
