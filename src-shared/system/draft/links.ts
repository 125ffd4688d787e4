/** Finds the addresses of other services in a draft's commands and variables, and turns them into placeholders. */
import { message } from '../../languages/message'
import { isReserved } from '../sections/services'
import { type KnownPart, partKnownAs } from './known-parts'
import { hidden, withoutPasswords, withoutSecret, withoutSecretSettings } from './secrets'
import { type DraftService, draftService } from './types'

const say = message.drafts.doubts

export const LOCAL_HOSTS = ['localhost', '127.0.0.1', '0.0.0.0', '[::1]', 'host.docker.internal']
/** the host of a URL, or a host with a port */
const ADDRESS =
  /(?<![\w.-])(?:([a-z][a-z\d+]*):\/\/(?:([^\s/:?#]*)(?::([^\s/?#]*|(?!\d+[?#])[^\s/@]*))?@)?)?([a-z\d][\w.-]*)(?::(\d{2,5})\b)?/gi

/** Returns the name of a service in a description, which allows fewer characters than other tools. */
export function serviceName({ name }: Pick<DraftService, 'name'>): string {
  const word = name
    .replace(/\W+/g, '_')
    .replace(/^(?![A-Za-z])/, 's')
    .slice(0, 22)
  return isReserved(word) ? `${word}_service` : word
}

/** Returns the service at an address, as a container or as this computer sees it. */
export const serviceAt = (services: readonly DraftService[], host: string, port: number): DraftService | undefined =>
  services.find(
    ({ hosts, published }) => hosts.includes(host) || (LOCAL_HOSTS.includes(host) && published.includes(port)),
  )

/** Adds a service that the files name only by its address. */
export function addService(services: DraftService[], wanted: string, known: Parameters<typeof draftService>[1]) {
  let name = wanted
  for (let number = 2; services.some((other) => serviceName(other) === name); number++) name = `${wanted}_${number}`
  services.push(draftService(name, known))
  return services.at(-1)!
}

/** Changes the services in place, and adds those that only an address names. */
export function linkServices(services: DraftService[], parts: readonly KnownPart[]): void {
  for (const service of services) linkFrom(service, services, parts)
  for (const service of services) useOwnPort(service)
}

function linkFrom(caller: DraftService, services: DraftService[], parts: readonly KnownPart[]): void {
  const called = new Set<DraftService>()
  const callee = (host: string, port: number, part: KnownPart | null = null): DraftService | undefined => {
    const found = serviceAt(services, host, port) ?? unlistedAt(services, caller, host, port, part)
    if (found === undefined || found === caller) return undefined
    if (port > 0 && !found.ports.includes(port)) found.ports.push(port)
    called.add(found)
    return found
  }
  const linked = (text: string): string =>
    text.replace(ADDRESS, (whole: string, ...[scheme, user, password, host, port]: (string | undefined)[]) => {
      if (scheme === undefined && port === undefined) return whole
      const part = partKnownAs(parts, 'schemes', scheme ?? '')
      const to = callee(host!, Number(port ?? part?.port ?? 0), part)
      if (!to && scheme !== undefined && !LOCAL_HOSTS.includes(host!)) caller.doubts.push(say.outside(host!))
      const isOpen = to !== undefined && 'use' in to.is // the parts that ship need no password
      const secret = hidden(`${to?.name ?? host}_password`, password ?? '')
      const account = [user ?? '', ...(password && !isOpen ? [secret] : [])].join(':')
      const address = to ? `\${${serviceName(to)}}` : [host, port].filter(Boolean).join(':')
      return `${scheme === undefined ? '' : `${scheme}://`}${account && `${account}@`}${address}`
    })

  const { env } = caller
  for (const [name, value] of Object.entries(env))
    env[name] = withoutSecretSettings(withoutPasswords(name, linked(withoutSecret(name, value))), name)
  if ('run' in caller.is && caller.is.run !== null) caller.is.run = withoutPasswords(caller.name, linked(caller.is.run))
  for (const [name, value] of Object.entries(env)) {
    const prefix = /^(.+?)(?:HOST(?:NAME)?|SERVER|ADDR(?:ESS)?)$/.exec(name)?.[1]
    const to =
      prefix === undefined || value.includes('$') ? undefined : callee(value, Number(env[`${prefix}PORT`] ?? 0))
    if (to === undefined) continue
    if (!Object.hasOwn(env, `${prefix}PORT`)) caller.doubts.push(say.guessedPort(`${prefix}PORT`, to.name))
    Object.assign(env, { [name]: `\${${serviceName(to)}.host}`, [`${prefix}PORT`]: `\${${serviceName(to)}.port}` })
  }
  const unlinked = services.filter((one) => caller.dependsOn.includes(one.name) && !called.has(one))
  if ('at' in caller.is) useFixedPorts(caller, [...called, ...unlinked], services)
  else caller.doubts.push(...unlinked.map((one) => say.noAddress(serviceName(one))))
}

/** Below the ports that Linux gives to outgoing connections. */
const FIRST_FIXED_PORT = 15_001

/**
 * A service that already runs can't be given addresses, so each of its links gets a fixed port. Its variables stay only
 * if it calls another service: they show what to start it with.
 */
function useFixedPorts(caller: DraftService, called: readonly DraftService[], services: readonly DraftService[]): void {
  if (called.length === 0) caller.env = {}
  for (const to of called) {
    const taken = services.flatMap(({ published, calls }) => [...published, ...Object.values(calls)])
    let port = FIRST_FIXED_PORT
    while (taken.includes(port)) port++
    caller.calls[serviceName(to)] = port
    caller.doubts.push(say.fixedPort(serviceName(to), port))
  }
}

/** Adds the server that a process of this computer expects at a port, although no file starts it. */
function unlistedAt(
  services: DraftService[],
  caller: DraftService,
  host: string,
  port: number,
  part: KnownPart | null,
) {
  const isOfThisComputer = host === 'host.docker.internal' || (caller.hosts.length === 0 && LOCAL_HOSTS.includes(host))
  if (!isOfThisComputer || port === 0 || host === '0.0.0.0') return undefined
  const at = `127.0.0.1:${port}`
  return addService(services, part ? (part.service ?? part.use) : `port_${port}`, {
    is: part ? { use: part.use } : { at },
    published: [port],
    doubts: [part ? say.freshPart(at) : say.unlisted(at)],
  })
}

/** Lets a program listen on a port that Faultline chooses, and only for this computer. */
function useOwnPort(service: DraftService): void {
  const { is, env, ports } = service
  if (!('run' in is)) return
  const [port] = ports
  const own = (text: string): string =>
    text
      .replace(new RegExp(`(?<=^|[ =:])${port ?? '(?!)'}(?![\\w.])`, 'g'), '${port}')
      .replaceAll('0.0.0.0', '127.0.0.1')
  is.run &&= own(is.run)
  for (const name of Object.keys(env).filter((one) => /^(?:\w+_)?(?:PORT|HOST|ADDR|BIND|LISTEN|URLS)$/.test(one)))
    env[name] = own(env[name]!)
  const isTold = [is.run ?? '', ...Object.values(env)].some((text) => text.includes('${port}'))
  if (!isTold && port !== undefined) service.doubts.push(say.ownPort(port))
  if (env['PORT'] === '${port}') delete env['PORT'] // every service gets it
}
