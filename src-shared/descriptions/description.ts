/**
 * The types of a parsed system description: how to start, watch and use a system that Faultline has no code for. All
 * defaults are filled in. Texts still have their placeholders (`placeholders.ts`).
 */
import { type Mixes, sendable } from '../workload/workload'
import { UNNAMED } from '../services/names'
import type { Speaks } from '../protocols/protocols'
import type { DeclaredCheck } from './checks/check'
import type { ClientProgram } from './client/program'
import type { Body, NamedClient, NamedRequest, Trust } from './named/request'
import type { Acceptance } from './sections/accepted'
import type { KnownAs } from './sections/known-as'
import type { Promises, Remedy } from './sections/promises'
import type { SettingRule } from './sections/rules'
import type { Setting } from './sections/settings'

export type { ClientProgram }

/** The file of a team's own part. */
export interface OwnFile {
  file: string
  /** changes with the text of the file, and with its place */
  version: string
}

export interface Description {
  system: 1
  name: string
  /** ids of all nodes, unless a plan names others */
  nodes: string[]
  /** those of them with a task of their own, such as a load balancer; a plan's `nodes` doesn't count them */
  support: string[]
  /** names of the ports that each node listens on */
  ports: string[]
  settings: Record<string, Setting>
  /** for the settings and the number of nodes */
  rules: SettingRule[]
  /** the programs that may have to be installed */
  programs: Record<string, Program>
  values: Record<string, Value>
  /** environment variables of all processes of a node */
  env: Record<string, ByNode>
  /** config files by name, in the node's folder */
  files: Record<string, ByNode>
  /** the processes of a node by name */
  run: Record<string, ByNode>
  /** names of programs that these processes start, so that a fault can name them too */
  children: string[]
  readyWithinMs: number
  ready: ReadyCheck[]
  /** the command that runs after each start, when a node has passed `ready`; null = there is none */
  setup: string | null
  /** by the extension of a seed file: the command that loads it */
  loaders: Record<string, string>
  /** null = no node leads */
  status: StatusQuery | null
  /** names in `run` of the processes that refuse to run as root */
  unprivileged: string[]
  /** what a service that calls this system can write after its name, such as `url` for `${db.url}` */
  offers: Record<string, Value>
  /** for a part: what other tools call it; null = the key is absent */
  knownAs: KnownAs | null
  /** of a part: the protocol of its first port */
  speaks: Speaks
  client: ClientDescription
  /** those that are written, then those that follow from the requests */
  checks: DeclaredCheck[]
  /** for a check-up */
  promises: Promises
  remedies: Remedy[]
  accepted: Acceptance[]
  /** as written (see `servicesOf`). If there are any, each describes its own nodes, and this one starts nothing */
  services: Service[]
  /** the entries of `services` that run once. They have ended before the load begins, so plans don't know them */
  steps: Service[]
  /** present if services come from a compose project */
  compose?: ComposeChoice & {
    /** changes with the resolved project, but not with its secrets */
    version: string
    /** also changes with its secrets, which may be commands. It is keyed, so it holds for one data folder */
    fingerprint: string
    /** false = ports, links and steps are only guessed, so it has to be surveyed before a run */
    isSurveyed: boolean
    /** false = its requests are the pages that the survey has found, if any */
    hasOwnRequests: boolean
  }
}

/** The key `compose`. Paths are relative to the description. */
export interface ComposeChoice {
  /** with the override file that Compose would add */
  files: string[]
  profiles: string[]
  /** keys of the services that don't start */
  without: string[]
  /** mounted folders that begin empty, instead of as a copy */
  empty: string[]
  /** the outside hosts that containers may reach, or `all`; absent = none */
  allow?: string[]
}

/** The place of a service in a compose project. */
export interface Composed {
  /** its key in the compose file; null = only the description has it */
  key: string | null
  /** the names that the compose file gives it */
  hostNames: string[]
  /** false = the description says how it runs, and containers reach it through an ambassador */
  isContainer: boolean
  /** by the names in `description.ports`: the numbers at which containers reach it. Empty for workers and steps */
  ports: Record<string, number>
  /** the variables of a container that the description or a plan has set */
  changedVariables: string[]
  /** `description.env` without the values of a plan; absent = no plan has been applied */
  usualEnv?: Description['env']
  /** the variables of a container that contain a secret. `description.env` has all others */
  secretVariables: string[]
  /** the services whose host names are in the variables or the command of a container */
  named: string[]
  /** what the description says, which no survey changes; null = the survey decides */
  written: {
    kind: Service['kind'] | null
    port: number | null
    speaks: Service['speaks'] | null
    calls: ServiceCall[]
    /** with `depends_on` */
    after: string[]
  }
  /** what the compose file suggests. Its `calls` are all that are possible */
  expected: ServiceSurvey
}

/** What watching a service of a compose project has shown. */
export interface ServiceSurvey {
  /** those on which it listens */
  ports: number[]
  /** null = it listens on none */
  mainPort: number | null
  speaks: Service['speaks']
  isStep: boolean
  calls: string[]
  /** the services and steps that it needs while it starts */
  after?: string[] | undefined
  /** a path whose GET has returned 2xx */
  page: string | null
}

export interface Service {
  name: string
  /**
   * A program of the user is a `server`, a `worker` that listens on no port, or a `step` that runs once. `nodes` is a
   * part or a cluster, whose servers run in the folders of their nodes.
   */
  kind: 'server' | 'worker' | 'step' | 'nodes'
  /** how many nodes it has, unless a plan changes the setting `replicasFrom` */
  replicas: number
  replicasFrom: string | null
  speaks: Speaks
  /** absent = `speaks` is that of its part, or follows from its addresses and from what was seen */
  hasWrittenSpeaks?: true
  calls: ServiceCall[]
  /** all services that have to be ready before it starts, and all steps that have to have ended */
  after: string[]
  /** a line that it prints when it is ready; null = its output isn't read */
  readyLine: Pattern | null
  /** where it already runs; null = the lab starts it */
  at: Address | null
  /** the commands that stop and start it at that address */
  commands: { stop: string; start: string } | null
  /** the port on which it listens when the lab starts it; null = the lab chooses one */
  port: number | null
  /** where the commands of an application run, relative to the description */
  cwd: string
  /** `settings` are as written, and may name those of the whole description. `seed` has paths relative to it */
  part: {
    name: string
    home: string
    /** absent for a part that ships */
    own?: OwnFile
    /** the names under `offers` in its file; the service has more, such as `hosts` */
    offered: string[]
    settings: Record<string, string>
    seed: string[]
  } | null
  /** present if it consists of canned answers. `host`: the HTTPS address that they stand in for */
  canned?: { answers: CannedAnswer[]; host: Address | null }
  /** present on every service of a description with `compose` */
  composed?: Composed
  description: Description
}

export interface CannedAnswer {
  /** the calls that get it, such as `GET /charges/:id` */
  route: string
  status: number
  headers: Record<string, string>
  body: Body | null
  /** ms, or the name of a setting */
  delay: number | { setting: string }
}

export interface ServiceCall {
  /** a service */
  to: string
  /** the port at which the caller reaches it; null = the lab chooses one */
  port: number | null
  /** names of the ports for which the caller also gets an address of each node */
  each: string[]
  /** the caller uses the service's own HTTPS address, which the lab's HTTPS proxy leads into the link */
  isByName: boolean
  /** present if the caller has the link only because no service names that stand-in */
  isImplied?: true
}

export interface Address {
  host: string
  port: number
  isTls: boolean
}

export interface Program {
  /** how to install it */
  get: string
  /** a program that takes the same arguments, for a computer without the first one */
  or: string | null
  /** by setting: the first version that takes another value than the default, such as `2.10` */
  since: Record<string, string>
  /** extensions of seed files, if only their loaders need it; empty = it is always needed */
  for: string[]
}

/** A text for each node: its own one, or `others`. Null = this node has none. */
export interface ByNode {
  own: Record<string, string>
  others: string | null
}

/** A value of the description: a text for each node, or one text for several nodes or for all callers, joined. */
export type Value =
  | ({ kind: 'by-node' } & ByNode)
  | { kind: 'joined'; each: string; isWithItself: boolean; separator: string }
  | { kind: 'callers'; each: string; separator: string }

/** A request and the port that it goes to. */
export type Ask = {
  port: string
  /** set where clients use HTTPS for this port: the certificates that they accept */
  trust?: Trust
} & (
  | { kind: 'http'; method: string; path: string; headers: Record<string, string>; body: string }
  | { kind: 'text'; send: string }
)

/**
 * A regular expression with placeholders. It is matched against `200 BODY` for HTTP, else against the text that
 * arrived.
 */
export type Pattern = string

export interface ReadyCheck {
  /** a node id, or null for all nodes */
  node: string | null
  ask: Ask
  ok: Pattern
}

export interface StatusQuery {
  ask: Ask
  leader: Pattern
  follower: Pattern
  /** its first group is the number of the term; null = the system has none */
  term: Pattern | null
}

export type ClientDescription = {
  /** the only node that clients use, such as a load balancer; null = all */
  node: string | null
  /** the port that clients use */
  port: string
} & (ClientRequests | ClientProgram | NamedClient | NoClient)

/** A service has no client of its own. */
interface NoClient {
  kind: 'none'
}

/** The load generator makes the requests itself. */
export interface ClientRequests {
  kind: 'requests'
  write: { ask: Ask; ok: Pattern }
  /** the first group of `ok` is the value; null = nothing can be read */
  read: { ask: Ask; ok: Pattern; absent: Pattern | null } | null
  /** answers of a node that can't serve now, and did nothing; null = there are none */
  elsewhere: Pattern | null
}

/** Returns all entries of the key `services`. Use it for callers and commands, since steps have these too. */
export const servicesAndSteps = ({ services, steps }: Description): Service[] => [...services, ...steps]

/** Returns the services and steps that a description starts. A file without `services` describes the nodes of its only one. */
export function servicesOf(description: Description): Service[] {
  if (description.services.length > 0) return servicesAndSteps(description)
  return [serviceOfNodes(UNNAMED, description)]
}

/** Returns a service whose nodes have a description of their own, and call no other service. */
export const serviceOfNodes = (name: string, description: Description): Service => ({
  name,
  kind: 'nodes',
  replicas: description.nodes.length,
  replicasFrom: null,
  speaks: description.speaks,
  calls: [],
  after: [],
  readyLine: null,
  at: null,
  commands: null,
  port: null,
  cwd: '.',
  part: null,
  description,
})

/** Whether a service is a program of the user: it runs in the user's folder, gets `PORT`, and can name other services. */
export const isApplication = (service: Service | undefined): boolean =>
  service !== undefined && service.kind !== 'nodes'

export const isContainer = (service: Service | undefined): boolean => service?.composed?.isContainer === true

/** Returns the descriptions that say how nodes start. */
export const groupsOf = (description: Description): Description[] =>
  servicesOf(description).map((service) => service.description)

export const namedRequestsOf = ({ client }: Description): NamedRequest[] =>
  client.kind === 'named' ? client.requests : []

/** Returns a description without the requests that can't be sent, whose secrets are therefore not needed. */
export function withSendable(description: Description, loads?: Mixes): Description {
  const { client } = description
  return client.kind === 'named'
    ? { ...description, client: { ...client, requests: sendable(client.requests, loads) } }
    : description
}

/** Returns the program that makes requests, if there is one. */
export const clientProgramOf = ({ client }: Description): ClientProgram | null =>
  client.kind === 'program' ? client : client.kind === 'named' ? client.program : null

export const forAll = (text: string): ByNode => ({ own: {}, others: text })

export const textFor = ({ own, others }: ByNode, node: string): string | null =>
  Object.hasOwn(own, node) ? own[node]! : others
