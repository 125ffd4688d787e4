/** Finds the line in which the user has written the value of a variable or setting. */
import { type Document, isAlias, isMap, isNode, isScalar, isSeq, type Pair, parseDocument } from 'yaml'
import type { ValuePlace } from '../timeouts/advice'
import type { TimeoutSetting } from '../timeouts/timeouts'
import { startOf, valueAt } from '../yaml/edit'

export interface UserFile {
  file: string
  text: string
}

export interface UserFiles {
  /** the description, then the compose files with the overriding ones first */
  yaml: readonly UserFile[]
  env: readonly UserFile[]
}

type Part = UserFile & { from: number; to: number }

/**
 * Returns null if no line has the value, as when it comes from the shell or a plan, or if several lines could be meant.
 * @param serviceKeys the keys of the service under `services`
 */
export function placeOfValue(
  { kind, name, value }: Pick<TimeoutSetting, 'kind' | 'name' | 'value'>,
  serviceKeys: readonly string[],
  { yaml, env }: UserFiles,
): ValuePlace | null {
  if (kind === 'setting')
    return (
      matches(
        partsAt(yaml.slice(0, 1), ['settings']),
        assignment(name, String.raw`(?:\{[^}\n]*?default:\s*)?`),
        value,
      )[0] ?? null
    )
  const [assigned] = yaml.flatMap((file) =>
    ofService(file, serviceKeys, ['env', 'environment'], (document, node) => variableIn(document, node, name)),
  )
  const textOf = ({ text, from, to }: Part): string => text.slice(from, to)
  const only = (places: ValuePlace[]): ValuePlace | null => (places.length === 1 ? places[0]! : null)
  const baseName = (path: string): string => path.split(/[\\/]/).at(-1)!
  if (!assigned) {
    const lists = yaml.flatMap((file) => ofService(file, serviceKeys, ['env_file'], (_, node) => spanOf(node)))
    const named = new Set(lists.flatMap((part) => textOf(part).split(/[\s"',[\]{}]+/)).map(baseName))
    return only(matches(env.filter(({ file }) => named.has(baseName(file))).map(whole), assignment(name), value))
  }
  // Compose fills `${OTHER:-default}`, and a name without a value, from the file `.env`.
  const isPassedOn = /^["']?[\w.-]+["']?:?\s*$/.test(textOf(assigned))
  const other = isPassedOn ? name : new RegExp(String.raw`${assignment(name)}\$\{?(\w+)`).exec(textOf(assigned))?.[1]
  if (other === undefined) return only(matches([assigned], assignment(name), value))
  const filled = matches(env.filter(({ file }) => baseName(file) === '.env').map(whole), assignment(other), value)
  return only(filled.length > 0 ? filled : matches([assigned], assignment(name, String.raw`\$\{\w+:?-`), value))
}

type Span = Pick<Part, 'from' | 'to'>

/** Returns what `find` finds under some keys of a service. It follows the anchors that the service uses. */
function ofService(
  file: UserFile,
  serviceKeys: readonly string[],
  keys: readonly string[],
  find: (document: Document, node: unknown) => Span | null,
): Part[] {
  const document = parseDocument(file.text)
  const at = (path: string[]): unknown =>
    path.reduce<unknown>((node, key) => pairIn(document, node, key)?.value, document.contents)
  return serviceKeys.flatMap((service) =>
    keys.flatMap((key) => {
      const span = find(document, resolved(document, at(['services', service, key])))
      return span ? { ...file, ...span } : []
    }),
  )
}

/** Returns where a map or a list assigns a variable. */
function variableIn(document: Document, node: unknown, name: string): Span | null {
  if (isSeq(node))
    return spanOf(node.items.findLast((one) => isScalar(one) && String(one.value).split('=')[0] === name))
  const pair = pairIn(document, node, name)
  const key = spanOf(pair?.key)
  return key && { from: key.from, to: spanOf(pair!.value)?.to ?? key.to }
}

/** Returns the entry of a map, or else that of a map which it merges with `<<`. */
function pairIn(document: Document, node: unknown, key: string, seen = new Set<unknown>()): Pair | undefined {
  const map = resolved(document, node)
  if (!isMap(map) || seen.has(map)) return undefined
  seen.add(map)
  const own = (wanted: string) => map.items.find((one) => isScalar(one.key) && one.key.source === wanted)
  const merged = own('<<')?.value
  const others: unknown[] = isSeq(merged) ? merged.items : [merged]
  return own(key) ?? others.map((other) => pairIn(document, other, key, seen)).find(Boolean)
}

const resolved = (document: Document, node: unknown): unknown => (isAlias(node) ? node.resolve(document) : node)

const spanOf = (node: unknown): Span | null =>
  isNode(node) && node.range ? { from: node.range[0], to: node.range[1] } : null

const escaped = (text: string): string => text.replaceAll(/[^\w]/g, String.raw`\$&`)

/** Returns a pattern for what stands before a value, such as `NAME: "` or `NAME=`. */
const assignment = (name: string, inner = ''): string =>
  String.raw`(?<![\w{.-])${escaped(name)}["']?[ \t]*[:=][ \t]*["']?${inner}`

const whole = (file: UserFile): Part => ({ ...file, from: 0, to: file.text.length })

const partsAt = (files: readonly UserFile[], paths: readonly string[]): Part[] =>
  files.flatMap((file) =>
    [...new Set(paths)].flatMap((path) => {
      const from = startOf(file.text, path)
      return from === null ? [] : { ...file, from, to: from + (valueAt(file.text, path)?.length ?? 0) }
    }),
  )

function matches(parts: readonly Part[], before: string, value: string): ValuePlace[] {
  return parts.flatMap(({ file, text, from, to }) =>
    [...text.matchAll(new RegExp(String.raw`(${before})${escaped(value)}(?![\w.])(\}?["']?)`, 'g'))].flatMap(
      (found) => {
        const lines = text.slice(0, found.index).split('\n')
        if (found.index < from || found.index >= to || /(^|\s)#/.test(lines.at(-1)!)) return []
        const opened = found[1]!
        const closers = [...found[2]!].filter((one) => opened.includes(one === '}' ? '${' : one))
        return { file, line: lines.length, before: opened, after: closers.join('') }
      },
    ),
  )
}
