/** The containers of the ambassadors, whose program is `bridge/ambassador.ts`. They are removed with the rest of the lab. */
import { randomBytes } from 'node:crypto'
import { z } from 'zod'
import { type Engine, LAB_IMAGE } from '../../lab/containers/engine'
import { framesOf } from '../../lab/containers/streams'
import { addressesOf } from './bridge/addresses'
import { AMBASSADOR_ENV } from './bridge/messages'
import { KEEP_AWAY, type OwnAmbassador } from './generated-project'
import type { LabProject } from './lab-project'

/** Above the ports that Linux gives to outgoing connections. */
const CONTROL_PORT = 64_999
const NOBODY = '65534:65534'
const SCRIPT_ENV = 'FAULTLINE_AMBASSADOR'
const LOG_LINES = 10
/** The engine connects containers to a network one after the other. */
const STARTED_WITHIN_MS = 120_000

const created = z.object({ Id: z.string() })
const inspectedNetwork = z.object({ Containers: z.record(z.string(), z.object({ IPv4Address: z.string() })) })

type Network = ReturnType<LabProject['networksOf']>[number]

/**
 * Starts an ambassador for each service. Beside the service's networks it is on one that only ambassadors share, where its
 * control port is published. So that port works for internal networks too, and while the ambassador has left the others.
 *
 * @param services each with the ports that its ambassador will have. With `own`, that ambassador serves one caller
 * @throws EngineError; the reason of `signal`
 */
export async function startAmbassadors(
  project: LabProject,
  labId: string,
  services: readonly { name: string; ports: readonly number[]; own?: OwnAmbassador }[],
  signal?: AbortSignal,
): Promise<{ token: string; ambassadors: Ambassador[] }> {
  const { engine, labels } = project
  const token = randomBytes(24).toString('base64url')
  // Docker publishes ports on the network whose name comes first, and publishes them anew when that changes.
  const control = `0-faultline-${labId}`
  if (services.length > 0)
    await engine.call('POST', '/networks/create', { body: { Name: control, Labels: labels }, schema: created })
  const start = async ({ name, ports, own }: (typeof services)[number]): Promise<Ambassador> => {
    signal?.throwIfAborted()
    let controlPort = CONTROL_PORT
    while (ports.includes(controlPort)) controlPort--
    const query = { name: `faultline-${labId}-ambassador-${name}${own ? `.${own.caller}` : ''}` }
    const body = { ...containerOn(control, controlPort, token, services.length), Labels: { ...KEEP_AWAY, ...labels } }
    const { Id } = await engine.call('POST', '/containers/create', { query, body, schema: created })
    const networks = project.networksOf(name).map((network) => (own ? { ...network, aliases: [own.alias] } : network))
    const ambassador = new Ambassador(engine, name, Id, controlPort, networks, own?.caller)
    await ambassador.join()
    await engine.call('POST', `/containers/${Id}/start`, { withinMs: STARTED_WITHIN_MS })
    return ambassador
  }
  const starts = services.map((service) => engine.inTurn(() => start(service)))
  await Promise.allSettled(starts) // none may be created after the cleanup
  return { token, ambassadors: await Promise.all(starts) }
}

export class Ambassador {
  private known: Promise<string[]> | null = null

  constructor(
    private readonly engine: Engine,
    readonly service: string,
    readonly id: string,
    readonly controlPort: number,
    private readonly networks: readonly Network[],
    /** the only node that calls it; absent = it is the service's shared ambassador */
    readonly caller?: string,
  ) {}

  get hostNames(): string[] {
    return [...new Set(this.networks.flatMap(({ aliases }) => aliases))]
  }

  /** the first of its names */
  get hostName(): string {
    return this.hostNames[0] ?? this.service
  }

  addresses(): Promise<string[]> {
    return addressesOf(this.engine, this.id)
  }

  /** The same, but it asks the engine only once after each `rejoin`. */
  knownAddresses(): Promise<string[]> {
    return (this.known ??= this.addresses())
  }

  /** Joins the networks of its service, under the service's names. */
  async join(): Promise<void> {
    for (const { id, aliases } of this.networks) await this.connect(id, { Aliases: aliases })
  }

  /** Leaves each network and joins it again. Docker then gives it the lowest free address, and Podman the one it asks for. */
  async rejoin({ isNamed }: { isNamed: boolean }): Promise<void> {
    for (const { id, aliases } of this.networks) {
      const { Containers } = await this.engine.call('GET', `/networks/${id}`, { schema: inspectedNetwork })
      const IPAMConfig = { IPv4Address: Containers[this.id]?.IPv4Address.split('/')[0] }
      await this.engine.call('POST', `/networks/${id}/disconnect`, { body: { Container: this.id } })
      await this.connect(id, { Aliases: isNamed ? aliases : [], ...(this.engine.name === 'Podman' && { IPAMConfig }) })
    }
    this.known = null
  }

  /** Resolves when it has exited, with the code. */
  async exit(signal: AbortSignal): Promise<number> {
    const schema = z.object({ StatusCode: z.number() })
    const request = { schema, signal, withinMs: STARTED_WITHIN_MS }
    return (await this.engine.call('POST', `/containers/${this.id}/wait`, request)).StatusCode
  }

  async lastLines(): Promise<string> {
    const query = { stdout: true, stderr: true, tail: LOG_LINES }
    const logs = await this.engine.stream('GET', `/containers/${this.id}/logs`, { query })
    let output = ''
    for await (const { data } of framesOf(logs)) output += data.toString()
    return output.replaceAll(/data:text\/javascript\S*/g, 'ambassador.js').trim()
  }

  private connect(network: string, EndpointConfig: object): Promise<void> {
    return this.engine.call('POST', `/networks/${network}/connect`, { body: { Container: this.id, EndpointConfig } })
  }
}

/** The script is in a variable, since an engine in a virtual machine may not be able to mount a file of Faultline. */
const containerOn = (network: string, controlPort: number, token: string, count: number): object => ({
  Image: LAB_IMAGE,
  Entrypoint: ['node'],
  Cmd: ['-e', `import('data:text/javascript;base64,' + process.env.${SCRIPT_ENV})`],
  Env: [
    `${SCRIPT_ENV}=${Buffer.from(AMBASSADOR_SCRIPT).toString('base64')}`,
    `${AMBASSADOR_ENV.token}=${token}`,
    `${AMBASSADOR_ENV.controlPort}=${controlPort}`,
    `${AMBASSADOR_ENV.count}=${count}`,
  ],
  User: NOBODY,
  Healthcheck: { Test: ['NONE'] },
  ExposedPorts: { [`${controlPort}/tcp`]: {} },
  HostConfig: {
    NetworkMode: network,
    PortBindings: { [`${controlPort}/tcp`]: [{ HostIp: '127.0.0.1', HostPort: '' }] },
    CapDrop: ['ALL'], // but not `no-new-privileges`, under which Ubuntu's snap of Docker starts no program
    ReadonlyRootfs: true,
    Sysctls: {
      'net.ipv4.ip_unprivileged_port_start': '0', // for port 80; Docker's default, but not Podman's
      'net.ipv4.tcp_tw_reuse': '1', // it has the connections of all callers, which would use up its ports
    },
  },
})
