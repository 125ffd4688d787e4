/** Turns the addresses in a draft's commands and variables into links between its services, and hides its secrets. */
import { message } from '../languages/message'
import { serviceName } from '../descriptions/sections/services'
import { companionsOf, type AddressReplacement, withLinkedFields, withLinkedOptions, withLinkedUrls } from './addresses'
import { filledLine } from './commands'
import { type KnownPart, partKnownAs, partOf } from '../descriptions/known-parts'
import { ownerOf, processMeantBy, processesWithoutPort } from './meant-process'
import { isSecret, withoutPasswords, withoutSecret, withoutSecretSettings } from '../descriptions/texts/found-secrets'
import { DRAFTED_MAX, type DraftService, draftService } from './types'
import { withoutUnnamedSecrets } from '../descriptions/texts/unnamed-secrets'

const say = message.drafts.doubts

export const LOCAL_HOSTS = ['localhost', '127.0.0.1', '0.0.0.0', '[::1]', 'host.docker.internal']
/** Such a variable has an address that browsers use, so no server has to listen there. */
const FOR_BROWSERS = /^(?:APP|BASE|ROOT|SITE|WEB|NEXTAUTH)_URL$|PUBLIC|ORIGIN|CORS|FRONTEND|REDIRECT|CALLBACK/

/** Returns the service at an address, as a container or as this computer sees it. */
export const serviceAt = (services: readonly DraftService[], host: string, port: number): DraftService | undefined =>
  services.find(({ hosts, published }) => hosts.includes(host) || (LOCAL_HOSTS.includes(host) && published.has(port)))

/** Adds a service that the files name only by its address. */
export function addService(services: DraftService[], wanted: string, known: Parameters<typeof draftService>[1]) {
  let name = wanted
  for (let number = 2; services.some((other) => serviceName(other) === serviceName({ name })); number++)
    name = `${wanted}_${number}`
  services.push(draftService(name, known))
  return services.at(-1)!
}

/** Changes a service in place, adds the services that only its addresses name, and returns those that it calls. */
export const linkFrom = (caller: DraftService, services: DraftService[], parts: readonly KnownPart[]) =>
  new Caller(caller, services, parts).link()

class Caller {
  private readonly called = new Set<DraftService>()

  constructor(
    private readonly caller: DraftService,
    private readonly services: DraftService[],
    private readonly parts: readonly KnownPart[],
  ) {}

  link(): Set<DraftService> {
    const { env, is } = this.caller
    const names = Object.keys(env)
    const passwords = Object.entries(env).filter(([name, value]) => /pass|pwd/i.test(name) && isSecret(name, value))
    for (const name of names) this.linkVariable(name)
    for (const to of this.called) {
      const [{ password }, ofContainer] = [linkOf(to, partOf(to, this.parts)), new Set(Object.values(to.env))]
      for (const [name, value] of passwords) if (password !== null && ofContainer.has(value)) env[name] = password
    }
    for (const name of names)
      env[name] = withoutUnnamedSecrets(withoutSecretSettings(withoutPasswords(name, env[name]!), name), name)
    if ('run' in is && is.run !== null) {
      const withUrls = withLinkedUrls(filledLine(is.run, env), (...address) => this.linkTo(true, ...address))
      const linked = withLinkedOptions(withUrls, (...address) => this.linkTo(false, ...address))
      is.run = withoutUnnamedSecrets(withoutPasswords(this.caller.name, withoutSecretSettings(linked, null)), null)
    }
    return this.called
  }

  private linkVariable(name: string): void {
    const { env, doubts } = this.caller
    const links: AddressReplacement[] = []
    const link = (host: string, port: number | null, scheme?: string): AddressReplacement | null => {
      const found = this.linkTo(!FOR_BROWSERS.test(name), host, port, scheme, name)
      if (found) links.push(found)
      return found
    }
    const value = withLinkedFields(withLinkedUrls(withoutSecret(name, env[name]!), link), link)
    env[name] = value
    const companions = /^[\w.-]+$/.test(value) || links.length > 0 ? companionsOf(name, env) : null
    if (!companions) return
    if (links.length === 0) {
      const hint = this.parts.find(({ use, names: others }) =>
        [use, ...others].some((word) => companions.prefix.toLowerCase().startsWith(word)),
      )
      const to = link(value, Number(env[companions.port]) || (LOCAL_HOSTS.includes(value) && hint?.port) || null)
      if (!to) return
      const hasPort = Object.hasOwn(env, companions.port)
      const isWhole = !hasPort && /(?:ur[il]|dsn)$/i.test(name)
      if (!hasPort) doubts.push(isWhole ? say.addedPort(name, to.name) : say.guessedPort(companions.port, to.name))
      Object.assign(env, isWhole ? { [name]: to.address } : { [name]: to.host, [companions.port]: to.port })
    }
    const to = links[0]!
    if (companions.password !== undefined && to.password !== null) env[companions.password] = to.password
  }

  /**
   * @param mayAdd whether a server of this computer that no file starts becomes a service
   * @param variable that has the address; empty = a command has it
   */
  private linkTo(
    mayAdd: boolean,
    host: string,
    written: number | null,
    scheme?: string,
    variable = '',
  ): AddressReplacement | null {
    const { caller, services, parts } = this
    const isLocal = LOCAL_HOSTS.includes(host)
    const ofScheme = partKnownAs(parts, 'schemes', scheme?.split('+')[0] ?? '')
    const dialled = written ?? ofScheme?.port ?? 0
    const isOwn = isLocal && (caller.port === dialled || host === '0.0.0.0')
    const others = services.filter((one) => one !== caller && !one.isStep)
    const to = isOwn
      ? caller
      : (serviceAt([...others, caller], host, dialled) ??
        (mayAdd ? this.unlistedAt(host, dialled, ofScheme, variable) : null))
    if (!to && scheme !== undefined && !isLocal) caller.doubts.push(say.outside(host))
    if (to === caller && isLocal && caller.ports.length === 0) caller.port ??= caller.published.get(dialled) ?? null
    if (!to || to === caller) return null
    const [part, port] = [partOf(to, parts), isLocal ? to.published.get(dialled)! : written]
    if (!part) to.port ??= port
    // A part has one port for all clients of its protocol, where its container can have several, and a web console.
    const isLinked = part ? port === part.port || !scheme?.startsWith('http') : port === null || port === to.port
    if (!isLinked) {
      caller.doubts.push(say.otherPort(serviceName(to), port ?? 80))
      return directLink(to, port ?? 80)
    }
    this.called.add(to)
    return linkOf(to, part)
  }

  /** Returns the server that a process expects at a port that no file names. It is added, unless a process is meant. */
  private unlistedAt(host: string, port: number, ofScheme: KnownPart | null, variable: string): DraftService | null {
    const isOfThisComputer = host === 'host.docker.internal' || (!this.caller.isIsolated && LOCAL_HOSTS.includes(host))
    if (!isOfThisComputer || port === 0 || this.services.length >= DRAFTED_MAX) return null
    const part = ofScheme ?? this.parts.find((one) => one.port === port)
    const at = `127.0.0.1:${port}`
    const ofServers = Object.fromEntries(Object.entries(this.caller.env).filter(([name]) => !FOR_BROWSERS.test(name)))
    const meant = part ? undefined : processMeantBy(variable, ofServers, this.services)
    if (meant) {
      meant.published.set(port, port)
      meant.doubts.push(say.guessedProcess(variable, at))
      return meant
    }
    const others = processesWithoutPort(this.services).filter((one) => one !== this.caller)
    const unlisted = others.length > 0 ? say.maybeProcess(at, others.map(serviceName)) : say.unlisted(at)
    return addService(this.services, part ? (part.service ?? part.use) : ownerOf(variable) || `port_${port}`, {
      is: part ? { use: part.use } : { at },
      published: new Map([[port, port]]),
      doubts: [part ? say.freshPart(at) : unlisted],
    })
  }
}

function linkOf(to: DraftService, part: KnownPart | null): AddressReplacement {
  const name = serviceName(to)
  return {
    name,
    address: `\${${name}}`,
    host: `\${${name}.host}`,
    port: `\${${name}.port}`,
    password: part && (part.offered.includes('password') ? `\${${name}.password}` : ''),
  }
}

/** Returns the address at which this computer reaches a port that has no link. */
function directLink(to: DraftService, own: number): AddressReplacement {
  const published = 'at' in to.is ? [...to.published].find(([, target]) => target === own)?.[0] : undefined
  const [host, port] = ['127.0.0.1', String(published ?? own)]
  return { name: serviceName(to), address: `${host}:${port}`, host, port, password: null }
}
