/** Places a description: says what the placeholders stand for in each of its services. */
import type { PlanService } from '../../services/service'
import { type Description, isApplication, isContainer, type Service, servicesOf } from '../description'
import { ACCOUNTS, filledAccounts } from '../sections/accounts'
import { addressText } from '../sections/addresses'
import { LOGIN_VALUES } from '../sections/logins'
import { settingsOfPart } from '../sections/parts'
import { MAIN_PORT } from '../sections/services'
import type { SettingTexts } from '../sections/settings'
import { callersOf, withPortsFor } from './callers'
import { fill, knownNames, type NodeLocation, type PlaceholderContext } from './placeholders'
import type { Secrets } from './secrets'

/** A description with the choices of a plan. */
export interface Configured {
  description: Description
  /** the folder of the description's file */
  home: string
  settings: SettingTexts
}

/** The nodes that a plan gives to its services. */
export type NodeLayout = readonly Pick<PlanService, 'name' | 'nodes'>[]

/** Where the nodes of a running system are. */
export interface Layout {
  placeOf(node: string, group: Description, service: Service): NodeLocation
  /** Returns the port with this `addressName`. */
  portOf(address: string): number
  /** Returns the files that the lab has made for a part. */
  madeFilesOf?(service: string): Record<string, string>
  secrets: Secrets
}

/**
 * Names an address that one node has for a link.
 *
 * @param to a service, or one of its nodes with the name of a port
 */
export const addressName = (from: string, to: string, port?: string): string =>
  port === undefined ? `${from}->${to}` : `${from}->${to}:${port}`

export const contextOf = (contexts: readonly PlaceholderContext[], node: string): PlaceholderContext =>
  contexts.find(({ places }) => places.some(({ id }) => id === node))!

/** Returns the context of the texts at the top of a description, such as the command of the client. */
export function wholeContext(configured: Configured, contexts: readonly PlaceholderContext[]): PlaceholderContext {
  const own = contexts.find(({ description }) => description === configured.description)
  return (
    own ?? { ...configured, places: [{ id: 'client', dir: configured.home, ports: {} }], secrets: contexts[0]!.secrets }
  )
}

/**
 * @param shape a service that it doesn't list has the nodes of its description
 * @param layout absent = nothing runs yet: ports are 0, and addresses of services and secrets stay placeholders
 */
export function contextsOf(configured: Configured, shape: NodeLayout = [], layout?: Layout): PlaceholderContext[] {
  const { description: whole, home, settings } = configured
  const contexts = servicesOf(whole).map((service): PlaceholderContext => {
    const { name, part } = service
    const callers = callersOf(service, whole, shape)
    const description = withPortsFor(callers, service.description)
    const ids = shape.find((one) => one.name === name)?.nodes ?? description.nodes
    const places = ids.map((id) => layout?.placeOf(id, description, service) ?? unplaced(id, description))
    const context = { description, home, settings, places, service, secrets: layout?.secrets }
    if (part) {
      const own: PlaceholderContext = {
        ...context,
        home: part.home,
        settings: settingsOfPart(service, whole, settings).settings,
        ...(layout?.madeFilesOf && { madeFiles: () => layout.madeFilesOf!(name) }),
        ...(layout && { callers: callers.map((id) => ({ id, linkPort: layout.portOf(addressName(id, name)) })) }),
      }
      const hasAccounts = description.values[ACCOUNTS]?.kind === 'by-node'
      return {
        ...own,
        given: (word, node) => (word === ACCOUNTS && hasAccounts ? filledAccounts(own, node) : undefined),
      }
    }
    const given = (word: string, node: string): string | undefined => {
      const isPort = word === MAIN_PORT || word === 'PORT'
      const [head, form = ''] = isPort ? [name, 'port'] : word.split('.')
      const called = contexts.find((other) => other.service!.name === head)
      if (!called) return undefined
      if (!layout) return `\${${word}}`
      if (isContainer(service)) return offered(form, called, inNetwork(called.service!))
      const own = places.find(({ id }) => id === node)!
      if (head !== name) return offered(form, called, onHost(node, head!, layout))
      return offered(form, { ...called, places: [own] }, () => ({ host: LOOPBACK, port: own.ports[MAIN_PORT]!.own }))
    }
    return isApplication(service) ? { ...context, given } : context
  })
  return contexts
}

/**
 * Returns the context of a check, in which `${db.url}` and the like lead to a service directly.
 * @param nodeOf chooses the node of a service that is meant
 */
export function directContext(
  configured: Configured,
  contexts: readonly PlaceholderContext[],
  nodeOf: (context: PlaceholderContext) => string,
): PlaceholderContext {
  const given = (word: string): string | undefined => {
    const [head, form = ''] = word.split('.')
    const called = contexts.find(({ service }) => service!.name === head)
    if (!called) return undefined
    return offered(form, called, ({ node, port } = { node: nodeOf(called), port: called.description.client.port }) => {
      const { at, ports } = called.places.find(({ id }) => id === node)!
      return at ?? { host: LOOPBACK, port: ports[port]!.own }
    })
  }
  return { ...wholeContext(configured, contexts), given }
}

/** Returns the context of a loader, in which `${file}` is this path. */
export const withFile = (context: PlaceholderContext, path: string): PlaceholderContext => ({
  ...context,
  given: (name, node) => (name === 'file' ? path : context.given?.(name, node)),
})

const unplaced = (id: string, { ports }: Description): NodeLocation => ({
  id,
  dir: '',
  ports: Object.fromEntries(ports.map((name) => [name, { own: 0, public: 0 }])),
})

/** Returns the address at which a caller reaches a service, or else the named port of one of its nodes. */
type Reach = (one?: { node: string; port: string }) => { host: string; port: number }

const LOOPBACK = '127.0.0.1'

const onHost =
  (caller: string, called: string, { portOf }: Layout): Reach =>
  (one) => ({ host: LOOPBACK, port: portOf(addressName(caller, one?.node ?? called, one?.port)) })

/** A container calls the ambassador of the service, which leads the connection into its link. */
const inNetwork =
  ({ name, composed }: Service): Reach =>
  (one) => ({
    host: composed!.key ?? name,
    port: composed!.ports[one?.port ?? ''] ?? Object.values(composed!.ports)[0]!,
  })

/** Fills in `${db}`, `${db.url}` and the like for a caller. Every address in it is one of that caller's links. */
function offered(form: string, called: PlaceholderContext, reach: Reach): string {
  const { description, places } = called
  const main = reach()
  if (form === 'host' || form === 'port') return String(main[form])
  if (form === '') return addressText(main)
  const context: PlaceholderContext = {
    ...called,
    description: { ...description, values: { ...description.offers, ...description.values } },
    places: places.map(({ id, dir }) => ({ ...unplaced(id, description), dir })),
    given: (word, node) => {
      if (word === 'address') return addressText(main)
      const [port = '', part] = word.split('.')
      if (description.ports.includes(port) && knownNames(description).includes(word) && part !== 'public')
        return part === 'port' ? String(reach({ node, port }).port) : addressText(reach({ node, port }))
      const isInUrl =
        /url$/i.test(form) && LOGIN_VALUES.some((key) => key === word) && Object.hasOwn(description.values, word)
      return isInUrl ? encodeURIComponent(fill(`\${${word}}`, called, node)) : undefined
    },
  }
  return fill(`\${${form}}`, context, places[0]!.id)
}
