/** The messages between the engine and the bridge, and between the bridge and an ambassador. */
import type { ClosedConnections } from '@shared/run/figures/interventions'
import type { EngineAddress } from '../../../lab/containers/address'
import type { GateState } from '../../../tap/relay/gate'
import type { FollowedOrder } from '../../../tap/messages'
import type { Recognized } from '../../../tap/onlooker'

export interface BridgeConfig {
  engine: EngineAddress
  /** what the ambassadors expect first */
  token: string
  services: ServiceConfig[]
  containers: ContainerConfig[]
}

/** A node or a step that is a container. */
export interface ContainerConfig {
  node: string
  service: string
  /** its name in the engine, which stays when the container is replaced */
  id: string
  isStep: boolean
}

/** A service that has an ambassador. */
export interface ServiceConfig {
  name: string
  /** false = its nodes listen on the host by themselves */
  isContainer: boolean
  /** the shared one first */
  ambassadors: AmbassadorConfig[]
  ports: PortConfig[]
}

export interface AmbassadorConfig {
  id: string
  controlPort: number
  /** the only node to which the service's names resolve as this ambassador; null = it is shared */
  caller: string | null
}

export interface PortConfig {
  /** as containers dial it */
  number: number
  /** where each node is reached on the host. For a container, the bridge listens there */
  replicas: { node: string; host: string; port: number }[]
  /** the containers that have a link to it, each with the tap's address for that link */
  links: { from: string; port: number; isStep: boolean }[]
}

export type BridgeOrder =
  | FollowedOrder
  | { type: 'container'; node: string; isRunning: boolean }
  | { type: 'port'; service: string; port: PortConfig }
  | { type: 'absence'; service: string; absence: Absence }
  | (LookUp & { service: string })

/** Looks names up until all lead to the ambassador, or until none has any address. `looked-up` follows if that is seen in time. */
export interface LookUp {
  type: 'look-up'
  names: string[]
  resolves: boolean
}

/** What the ports of an ambassador do while its service has no names, and nobody reaches it; null = it has them. */
export type Absence = Exclude<GateState, 'open'> | null

/** The connections that one service has opened to a port of another, or of its own. Only those that pass no tap are recognized. */
export interface SeenLink extends Recognized {
  from: string
  to: string
  port: number
  /** one of them began with an HTTP/1 request */
  isHttp: boolean
  /** false = they have passed no tap, since the run has no such link or port */
  isKnown: boolean
  connections: number
  /** the bytes that the caller has sent past the taps */
  bytes: number
  /** the HTTP calls among these, by route, such as `GET /items`. Further routes than the first hundred count as `*` */
  calls: Record<string, number>
}

export type BridgeReport =
  /** @param port on the host */
  | { type: 'listening'; node: string; port: number; isListening: boolean }
  /** `links` are those that have changed. `intervened` counts since the last report */
  | { type: 'seen'; links: SeenLink[]; intervened: ClosedConnections[] }
  | { type: 'looked-up'; service: string; resolves: boolean }
  /** The first connection to a service from an address that no container of the lab has. */
  | { type: 'stranger'; address: string; service: string; port: number }
  | { type: 'lost-ambassador'; id: string }
  | { type: 'lost-port'; port: number }

/** The variables of an ambassador's container. `count` is the number of all ambassadors of the lab. */
export const AMBASSADOR_ENV = {
  token: 'FAULTLINE_TOKEN',
  controlPort: 'FAULTLINE_CONTROL_PORT',
  count: 'FAULTLINE_COUNT',
}

export interface FromBridge {
  /** The ambassador confirms each with `done`. */
  message:
    | {
        type: 'state'
        /** by number */
        ports: Record<number, GateState>
        /** by running node: its IP address */
        nodes: Record<string, string>
      }
    | { type: 'close-connections' }
    | LookUp
  /** a connection to a container */
  header: { node: string; port: number }
}

export interface FromAmbassador {
  message:
    /** An ambassador that then sends nothing for longer than `everyMs` has stalled. */
    | { type: 'alive'; everyMs: number }
    | { type: 'done' }
    | { type: 'looked-up'; resolves: boolean }
    | { type: 'lost-port'; port: number }
    | { type: 'listening'; node: string; port: number; isListening: boolean }
  /** a connection of the caller with this IP address */
  header: { address: string; port: number }
}
