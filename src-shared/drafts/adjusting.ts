/** The changes to a description that the window offers as forms. The rest of the text stays, with its comments. */
import { isMap, isScalar } from 'yaml'
import { FaultlineError } from '../failure'
import { applyEdit, type EditResult, pathSteps, removeValue, setValue, startOf, valueAt } from '../yaml/edit'
import { readYaml } from '../yaml/yaml'
import { type KnownPart, knownPartsOf } from '../descriptions/known-parts'
import type { Parts } from '../descriptions/sections/parts'

export const FORM_KEYS = ['run', 'at', 'port', 'ready'] as const

/** An empty text is a missing value. null = the value is a list or a map, which only the editor can change. */
export type ServiceForm = Record<(typeof FORM_KEYS)[number], string | null> & {
  env: { name: string; value: string }[]
  /** by the service that it calls: the fixed port of that link */
  calls: Record<string, string> | null
}

export function readServiceForm(text: string, service: string): ServiceForm {
  const at = (key: string): unknown => nodeAt(text, `services.${service}.${key}`)
  const calls = at('calls')
  return {
    run: scalarText(at('run')),
    at: scalarText(at('at')),
    port: scalarText(at('port')),
    ready: scalarText(at('ready')),
    env: Object.entries(scalarsIn(at('env'))).map(([name, value]) => ({ name, value })),
    calls: calls === undefined || isMap(calls) ? scalarsIn(calls) : null,
  }
}

/**
 * Writes the values that differ from those in the text. A variable without a name is left out.
 * @throws FaultlineError `usage` if a value can't be changed in its place, such as one that comes from an anchor
 */
export function withServiceForm(text: string, service: string, form: ServiceForm): string {
  const [before, now] = [writtenValues(readServiceForm(text, service)), writtenValues(form)]
  const pathOf = (key: string): string => `services.${service}.${key}`
  const changed = [...now].filter(([key, value]) => before.get(key) !== value)
  const withNew = changed.reduce((edited, [key, value]) => applied(edited, setValue(edited, pathOf(key), value)), text)
  return [...before.keys()].filter((key) => !now.has(key)).reduce((left, key) => without(left, pathOf(key)), withNew)
}

/** A part that is reached by one URL, and has a usual name for its service. Clusters need more, and are left to the editor. */
export type ServerPart = KnownPart & { service: string }

export const serverPartsOf = (parts: Parts): ServerPart[] =>
  knownPartsOf(parts).filter((part): part is ServerPart => part.service !== null && part.offered.includes('url'))

/** Adds a server that Faultline starts. Returns its name, and the variable in which callers usually expect its URL. */
export function withPart(text: string, part: ServerPart, taken: readonly string[]) {
  const wanted = part.service
  let name = wanted
  for (let number = 2; taken.includes(name); number++) name = `${wanted}_${number}`
  const owner = wanted === 'db' ? 'database' : (part.names[0] ?? part.use)
  return {
    text: applied(text, setValue(text, `services.${name}`, `{ use: ${part.use} }`)),
    name,
    variable: { name: `${owner.toUpperCase()}_URL`, value: `\${${name}.url}` },
  }
}

export const withoutService = (text: string, name: string): string => without(text, `services.${name}`)
export const withoutRequest = (text: string, name: string): string => without(text, `requests."${name}"`)

/** Takes a request into the load, or leaves it out by the weight 0. The comment that explains this weight goes with it. */
export function withRequestInLoad(text: string, name: string, isInLoad: boolean): string {
  const path = `requests."${name}"`
  if (isInLoad) {
    const unexplained = withoutCommentAbove(text, path, (line) => line.includes('`weight: 0`'))
    return without(unexplained, `${path}.weight`)
  }
  const short = scalarText(nodeAt(text, path))
  return applied(
    text,
    short ? setValue(text, path, `{ http: ${quoted(short)}, weight: 0 }`) : setValue(text, `${path}.weight`, '0'),
  )
}

/** Returns the values of a form as YAML, by their paths below the service. */
function writtenValues(form: ServiceForm): Map<string, string> {
  const typed = [
    ...FORM_KEYS.map((key) => [key, form[key]] as const),
    ...Object.entries(form.calls ?? {}).map(([to, port]) => [`calls.${to}`, port] as const),
  ]
  const named = form.env.filter(({ name }) => name.trim() !== '')
  return new Map([
    ...typed.flatMap(([key, value]) => (value?.trim() ? [[key, quoted(value.trim())] as const] : [])),
    ...named.map(({ name, value }) => [`env."${name.trim()}"`, quoted(value)] as const),
  ])
}

/** Only a whole number stays without quotes, so that YAML reads every text as it was typed. */
const quoted = (typed: string): string => (/^[1-9]\d{0,14}$/.test(typed) ? typed : JSON.stringify(typed))

const nodeAt = (text: string, path: string): unknown => readYaml(text)?.getIn(pathSteps(path), true)

const scalarText = (node: unknown): string | null =>
  node === undefined ? '' : isScalar(node) ? (node.source ?? String(node.value)) : null

const scalarsIn = (node: unknown): Record<string, string> =>
  Object.fromEntries(
    (isMap(node) ? node.items : []).flatMap(({ key, value }) =>
      isScalar(value) ? [[String(key), scalarText(value)!]] : [],
    ),
  )

function applied(text: string, result: EditResult): string {
  if ('refused' in result) throw new FaultlineError('usage', result.refused)
  return applyEdit(text, result.edit)
}

/** Removes a value with the comment above it, and the maps that would be left empty. */
function without(text: string, path: string): string {
  if (valueAt(text, path) === null) return text
  const outer = pathSteps(path)
    .slice(0, -1)
    .map((step) => `"${step}"`)
    .join('.')
  const around = nodeAt(text, outer)
  if (outer !== '' && isMap(around) && around.items.length === 1) return without(text, outer)
  const bare = isMap(around) && !around.flow && outer !== '' ? withoutCommentAbove(text, path, () => true) : text
  return applied(bare, removeValue(bare, path))
}

/** Removes lines of the comment that stands directly above the key of a value. */
function withoutCommentAbove(text: string, path: string, isRemoved: (line: string) => boolean): string {
  const steps = pathSteps(path)
  const map = readYaml(text)?.getIn(steps.slice(0, -1), true)
  const key = isMap(map) ? map.items.find((pair) => String(pair.key) === steps.at(-1))?.key : null
  const end = text.lastIndexOf('\n', isScalar(key) ? key.range![0] : (startOf(text, path) ?? 0)) + 1
  const lines = text.slice(0, end).split(/(?<=\n)/)
  const first = lines.findLastIndex((line) => !line.trimStart().startsWith('#')) + 1
  return lines.filter((line, index) => index < first || !isRemoved(line)).join('') + text.slice(end)
}
