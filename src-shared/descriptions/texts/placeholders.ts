/** Placeholders in the texts of a description: `${http}`, `${n1.http.port}`, `${timeout.ms}`. */
import { FaultlineError } from '../../failure'
import { message } from '../../languages/message'
import { type Address, type ByNode, type Description, type Service, textFor } from '../description'
import { type SettingTexts, settingValue } from '../sections/settings'
import { type Caller, CALLER_NAMES, callerValues, portFor } from './callers'
import { namesIn, PLACEHOLDER } from './names'

export { namesIn, PLACEHOLDER }

export const SECRET = /^env\.[A-Za-z_]\w*$/
/** `${$}{HOME}` is the text `${HOME}`. */
export const DOLLAR = '$'
/** Values can contain each other, so a short description can have a text of any length. */
const FILLED_CHARS_MAX = 16 * 1024 * 1024
const TOO_LONG = message.systems.tooLong

/** Where a node of the running system is. */
export interface NodeLocation {
  id: string
  /** where a service already runs; absent = on 127.0.0.1, without TLS */
  at?: Address
  /** its folder, in which its processes start */
  dir: string
  /** by name: the port on which it listens, and the one on which others reach it */
  ports: Record<string, { own: number; public: number }>
}

/** What the placeholders stand for. */
export interface PlaceholderContext {
  description: Description
  /** the folder of the description's file */
  home: string
  places: readonly NodeLocation[]
  settings: SettingTexts
  /** the service that the nodes belong to; absent where the client is the only place */
  service?: Service
  /** the nodes that call this part; absent = it has none, or nothing runs yet */
  callers?: readonly Caller[]
  /** Returns the files that the lab has made for the folders of these nodes, such as a certificate, by their names. */
  madeFiles?(): Record<string, string>
  /** Returns the value of a name that the description of the nodes doesn't define, such as another service. */
  given?(name: string, node: string): string | undefined
  /** the values of `${env.NAME}`; absent = these placeholders stay, so that no secret is shown */
  secrets?: { valueOf(variable: string): string } | undefined
  /**
   * Set while the nodes have no folders and ports yet, whose placeholders then stay. `own`: so do the node's id and
   * number, which makes the texts of most nodes equal. `other`: the text is filled in for another node.
   */
  beforeStart?: 'own' | 'other'
}

/** Returns every name that a placeholder can have, without those that begin with a node's id. */
export function knownNames({ ports, settings, values }: Pick<Description, 'ports' | 'settings' | 'values'>): string[] {
  const forms = { duration: ['.ms', '.s'], size: ['.bytes'], integer: [], flag: [], choice: [] }
  return [
    ...['id', 'number', 'dir', 'home'],
    ...ports.flatMap((port) => [port, `${port}.port`, `${port}.public`, `${port}.public.port`]),
    ...Object.entries(settings).flatMap(([name, { kind }]) => [name, ...forms[kind].map((form) => name + form)]),
    ...Object.keys(values),
  ]
}

/**
 * Fills in a text for a node.
 *
 * @param request names that have a meaning only in a client's request: key and value
 * @param change applied to each value that is filled in
 */
export function fill(
  text: string,
  context: PlaceholderContext,
  node: string,
  request: Record<string, string> = {},
  change: (value: string, name: string) => string = (value) => value,
): string {
  let length = 0
  return text.replace(PLACEHOLDER, (_, name: string) => {
    const value = Object.hasOwn(request, name) ? request[name]! : valueOf(name, context, node)
    length += value.length
    if (length <= FILLED_CHARS_MAX) return change(value, name)
    throw new FaultlineError('usage', TOO_LONG)
  })
}

/** Returns a pattern whose placeholders match literally. */
export function patternFor(
  pattern: string,
  context: PlaceholderContext,
  node: string,
  request?: Record<string, string>,
): RegExp {
  return new RegExp(fill(pattern, context, node, request, literally), 's')
}

/** Escapes a text, so that it matches itself in a pattern. */
export const literally = (text: string): string => text.replace(/[\\^$.*+?()[\]{}|/-]/g, '\\$&')

export const filledHeaders = (headers: Record<string, string>, filled: (text: string) => string) =>
  Object.fromEntries(Object.entries(headers).map(([name, value]) => [name, filled(value)]))

/** Returns a node's text, or null if it has none. */
export function filledTextFor(by: ByNode, context: PlaceholderContext, node: string): string | null {
  const text = textFor(by, node)
  return text === null ? null : fill(text, context, node)
}

function valueOf(name: string, context: PlaceholderContext, node: string): string {
  const { description, home, places, settings, beforeStart } = context
  const given = context.given?.(name, node)
  if (given !== undefined) return given
  if (SECRET.test(name) && !knownNames(description).includes(name))
    return context.secrets ? context.secrets.valueOf(name.slice('env.'.length)) : `\${${name}}`
  const ofOthers: PlaceholderContext = beforeStart ? { ...context, beforeStart: 'other' } : context
  const [head = '', ...rest] = name.split('.')
  // The node of a part is named after its service, which can have the name of one of its ports: `pg`.
  if (rest.length > 0 && places.some(({ id }) => id === head) && !knownNames(description).includes(name))
    return valueOf(rest.join('.'), ofOthers, head)
  const place = places.find(({ id }) => id === node)!
  const port = place.ports[head]
  if (beforeStart === 'own' && (port || ['id', 'number', 'dir'].includes(name))) return `\${${name}}`
  if (beforeStart === 'other' && (port || name === 'dir')) return `\${${node}.${name}}`
  if (port) {
    const number = rest[0] === 'public' ? port.public : port.own
    return rest.at(-1) === 'port' ? String(number) : `127.0.0.1:${number}`
  }
  const setting = description.settings[head]
  if (setting) {
    if (rest.length === 0) return settings[head]!
    const amount = settingValue(head, setting, settings[head]) as number
    return String(rest[0] === 's' ? amount / 1_000 : amount)
  }
  const value = description.values[head]
  if (value?.kind === 'by-node') return filledTextFor(value, context, node) ?? ''
  if (value?.kind === 'callers') {
    // Before the start, the text stands for all callers.
    if (!context.callers && beforeStart)
      return (
        fill(value.each, context, node, Object.fromEntries(CALLER_NAMES.map((word) => [word, `\${${word}}`]))) +
        value.separator
      )
    const portOf = ({ id }: Caller): number => place.ports[portFor(id, description) ?? description.client.port]!.own
    return (context.callers ?? [])
      .map((caller, index) => fill(value.each, context, node, callerValues(caller, index, portOf(caller))))
      .join(value.separator)
  }
  if (value)
    return places
      .filter(({ id }) => value.isWithItself || id !== node)
      .map(({ id }) => fill(value.each, ofOthers, id))
      .join(value.separator)
  switch (name) {
    case 'id':
      return node
    case 'number':
      return String(places.indexOf(place) + 1)
    case 'dir':
      return place.dir
    case 'home':
      return home
    case DOLLAR:
      return '$'
    default:
      throw new Error(`\${${name}} has no value`) // the parser refuses unknown names; a node of the description can be absent from a plan
  }
}
