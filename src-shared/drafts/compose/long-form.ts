/**
 * Writes the short forms of a compose file as long ones, so that files can be merged key by key. A value in no known
 * form stays as it is, and `projectOf` reports it.
 */
import { pathIn } from '../../descriptions/compose/paths'
import { nameAndValue } from '../../descriptions/compose/interpolation'
import { isMapping, type Mapping, mapValues, Replacement, applyReplacements, type ComposeValue } from './values'

/** @param folder in which the paths of the file begin */
type Form = (value: ComposeValue, folder: string) => ComposeValue

/** Of a range of ports, only so many are kept. */
const RANGE_MAX = 20

/** Applies a form also inside `!override`. */
function applied(form: Form | undefined, value: ComposeValue, folder: string): ComposeValue {
  if (form === undefined) return value
  if (!(value instanceof Replacement)) return form(value, folder)
  return value.value === undefined ? value : new Replacement(form(value.value, folder))
}

const withKeys =
  (forms: Record<string, Form>): Form =>
  (value, folder) =>
    isMapping(value)
      ? mapValues(value, (one, key) => applied(Object.hasOwn(forms, key) ? forms[key] : undefined, one, folder))
      : value
const eachValue =
  (form: Form): Form =>
  (value, folder) =>
    isMapping(value) ? mapValues(value, (one) => applied(form, one, folder)) : value
/** One item can stand for a list, and can become several. */
const eachItem =
  (form: Form): Form =>
  (value, folder) =>
    value === null ? null : (Array.isArray(value) ? value : [value]).flatMap((item) => form(item, folder))
const orText =
  (expand: (text: string) => ComposeValue, form: Form = (value) => value): Form =>
  (value, folder) =>
    form(typeof value === 'string' ? expand(value) : value, folder)
const replacing =
  (form: Form): Form =>
  (value, folder) =>
    new Replacement(form(value, folder))

const path: Form = (value, folder) => (typeof value === 'string' ? pathIn(folder, value) : value)

/** `[NAME=value, NAME]` as a map. A name without a value replaces an earlier value too. */
const variables: Form = (value) => {
  const map = isTexts(value) ? Object.fromEntries(value.map(nameAndValue)) : value
  return isMapping(map) ? mapValues(map, (one) => one ?? new Replacement(null)) : map
}

/** `[a, b]` as a map with these keys. */
const names =
  (entry: ComposeValue): Form =>
  (value) =>
    isTexts(value) ? Object.fromEntries(value.map((name) => [name, entry])) : value

const volume = orText(volumeOf, (value, folder) =>
  isMapping(value) && value['type'] === 'bind' ? withKeys({ source: path })(value, folder) : value,
)
const grants = eachItem(orText((source) => ({ source })))
const files = eachValue(withKeys({ file: path }))

const service = withKeys({
  build: orText((context) => ({ context }), withKeys({ context: path, args: variables })),
  command: replacing(orText(wordsOf)),
  entrypoint: replacing(orText(wordsOf)),
  environment: variables,
  env_file: eachItem(orText((file) => ({ path: file }), withKeys({ path }))),
  extends: orText((name) => ({ service: name }), withKeys({ file: path })),
  depends_on: names({ condition: 'service_started' }),
  networks: names(null),
  healthcheck: withKeys({ test: replacing(orText((line) => ['CMD-SHELL', line])) }),
  ports: eachItem(orText(portsOf)),
  volumes: eachItem(volume),
  configs: grants,
  secrets: grants,
})

/** By each key with a command: the one that keeps what `wordsOf` cuts off, and that is merged along with it. */
const REST_KEYS = { command: 'x-rest-of-command', entrypoint: 'x-rest-of-entrypoint' }

function withRests(value: ComposeValue): ComposeValue {
  if (!isMapping(value)) return value
  const rests = Object.entries(REST_KEYS).flatMap(([key, restKey]) => {
    const line = applyReplacements(value[key] ?? null)
    return Object.hasOwn(value, key) ? [[restKey, typeof line === 'string' ? line.replace(WORD, '').trim() : '']] : []
  })
  return { ...value, ...Object.fromEntries(rests) }
}

/** Whether the command of a service in the long form has lost its end. */
export const isCut = (written: ComposeValue): boolean =>
  isMapping(written) && Object.values(REST_KEYS).some((key) => written[key])

export const longForm: Form = withKeys({
  include: eachItem(
    orText(
      (file) => ({ path: file }),
      withKeys({ path: eachItem(path), env_file: eachItem(path), project_directory: path }),
    ),
  ),
  services: eachValue((value, folder) => service(withRests(value), folder)),
  configs: files,
  secrets: files,
})

const isTexts = (value: ComposeValue): value is string[] =>
  Array.isArray(value) && value.every((item) => typeof item === 'string')

const WORD = /[ \t\r\n]*((?:'[^']*'|"[^"\\]*(?:\\.[^"\\]*)*"|\\.|[^ \t\r\n'"\\;&|<>])+)/gsy
const QUOTED = /'([^']*)'|"([^"\\]*(?:\\.[^"\\]*)*)"|\\./gs

/** Splits a command as Compose does. No shell runs it, and it ends at an operator such as `&&`. */
function wordsOf(line: string): string[] {
  return [...line.matchAll(WORD)].map(([, word]) =>
    word!.replace(
      QUOTED,
      (piece, literal?: string, quoted?: string) =>
        literal ?? (quoted ?? piece).replace(/\\(.)/gs, (_, char: string) => ({ n: '\n', t: '\t' })[char] ?? char),
    ),
  )
}

/** Reads `[[address:]published:]target[/protocol]`, where both ports can be ranges. */
function portsOf(written: string): Mapping[] {
  const [numbers = '', protocol = 'tcp'] = written.split('/')
  const [target = '', published = ''] = numbers.split(':').toReversed()
  const [first = NaN, last = first] = target.split('-').map(Number)
  return Array.from({ length: Math.min(last - first + 1, RANGE_MAX) }, (_, step) => ({
    target: String(first + step),
    published: String(Number.parseInt(published, 10) + step),
    protocol,
  }))
}

/** Reads `[source:]target[:mode]`. A source that is no path is the name of a volume. */
function volumeOf(written: string): Mapping {
  const [source = '', target] = written.split(':')
  if (target === undefined) return { type: 'volume', target: source }
  return { type: /^[./~]/.test(source) ? 'bind' : 'volume', source, target }
}
