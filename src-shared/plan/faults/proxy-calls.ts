/**
 * The calls of network faults to Toxiproxy, and the parameters that these faults share.
 *
 * A peer link has one proxy per direction, so every toxic on it is `upstream`: Toxiproxy's default stream,
 * `downstream`, carries nothing there. A client path carries both directions, so it gets two toxics.
 */
import { message } from '../../languages/message'
import { choice, type Field } from '../../yaml/field'
import { writtenText } from '../../yaml/source'
import type { ParsedQuantity } from '../../yaml/units'
import type { Call } from '../schedule'
import { type Conflict, type FaultCalls, faultsWith, type FaultContext } from './fault'

export type Path = 'peer' | 'client'

export const pathParameter = choice<Path>({
  help: message.faultHelp.path,
  initial: 'peer',
  options: ['peer', 'client'],
  synonyms: { peers: 'peer', clients: 'client', server: 'peer', node: 'peer' },
})

export type Stream = 'both' | 'up' | 'down'

export const streamParameter = choice<Stream>({
  help: message.faultHelp.stream,
  initial: 'both',
  options: ['both', 'up', 'down'],
  synonyms: {
    upstream: 'up',
    downstream: 'down',
    request: 'up',
    requests: 'up',
    response: 'down',
    answers: 'down',
    all: 'both',
  },
})

export function streamConflict({ path, stream }: { path: Path; stream: Stream }): Conflict | null {
  if (path === 'client' || stream === 'both') return null
  return {
    parameter: 'stream',
    message: message.faultHelp.streamOnPeerLink,
    suggestion: 'both',
  }
}

export const pathAndStream = { path: pathParameter, stream: streamParameter }

/** Defines a network fault with `pathParameter`. */
export const pathFault = faultsWith({
  family: 'network',
  targets: 'nodes or links',
  touches: ({ path }: { path: Path }) => (path === 'client' ? 'clients' : 'links'),
})

/** Name of the toxics of the plan's standing network. No fault can have this id. */
export const BASE_TOXIC = 'base'

/** Names of the toxics that a fault adds to client paths. */
export const clientToxics = (id: string): { up: string; down: string } => ({ up: `${id}-up`, down: `${id}-down` })

export const peerProxy = (link: { from: string; to: string }): string => `${link.from}-${link.to}`
export const clientProxy = (clientGroup: string, node: string): string => `${clientGroup}-${node}`

type NetworkContext = Pick<FaultContext, 'id' | 'drawn' | 'clientGroups'>

export type ToxicKind =
  | { type: 'latency'; attributes: { latency: number; jitter: number } }
  | { type: 'bandwidth'; attributes: { rate: number } }
  | { type: 'timeout'; attributes: { timeout: number } }
  | { type: 'reset_peer'; attributes: { timeout: number } }
  | { type: 'slow_close'; attributes: { delay: number } }
  | { type: 'slicer'; attributes: { average_size: number; size_variation: number; delay: number } }
  | { type: 'limit_data'; attributes: { bytes: number } }

/**
 * Adds one toxic to each peer link, and one per direction to each client path. They are removed in reverse order, as
 * stacked toxics require.
 */
export function toxics(context: NetworkContext, kind: ToxicKind, stream: Stream = 'both'): FaultCalls {
  const { id, drawn } = context
  const { up, down } = clientToxics(id)
  const added = [
    ...drawn.links.map((link) => addition(peerProxy(link), id, 'upstream', kind)),
    ...clientProxies(context).flatMap((proxy) => [
      ...(stream === 'down' ? [] : [addition(proxy, up, 'upstream', kind)]),
      ...(stream === 'up' ? [] : [addition(proxy, down, 'downstream', kind)]),
    ]),
  ]
  return { calls: added.map((one) => one.call), undo: added.toReversed().map((one) => one.undo) }
}

export function addition(
  proxy: string,
  name: string,
  stream: 'upstream' | 'downstream',
  kind: ToxicKind,
): { call: Call; undo: Call } {
  return {
    call: {
      method: 'POST',
      path: `/proxies/${proxy}/toxics`,
      body: { name, type: kind.type, stream, toxicity: 1, attributes: kind.attributes },
    },
    undo: { method: 'DELETE', path: `/proxies/${proxy}/toxics/${name}`, body: null },
  }
}

/**
 * How a link is cut. `stall`: bytes wait and arrive when the link heals. `drop`: the same, and new connections hang.
 * In a cluster, its bytes are lost and the connection ends when the link heals. `refuse`: connections are closed and refused at once.
 */
export type CutMode = 'stall' | 'drop' | 'refuse'

export function cut(mode: CutMode, context: NetworkContext): FaultCalls {
  switch (mode) {
    case 'stall':
      return toxics(context, { type: 'bandwidth', attributes: { rate: 0 } })
    case 'drop':
      return toxics(context, { type: 'timeout', attributes: { timeout: 0 } })
    case 'refuse':
      return disableProxies(context)
  }
}

function disableProxies(context: NetworkContext): FaultCalls {
  const proxies = [...context.drawn.links.map(peerProxy), ...clientProxies(context)]
  const patch = (proxy: string, enabled: boolean): Call => ({
    method: 'PATCH',
    path: `/proxies/${proxy}`,
    body: { enabled },
  })
  return {
    calls: proxies.map((proxy) => patch(proxy, false)),
    undo: proxies.toReversed().map((proxy) => patch(proxy, true)),
  }
}

/** A fault on a node's client path acts on the proxies of all client groups. */
export const clientProxies = ({ drawn, clientGroups }: NetworkContext): string[] =>
  clientGroups.flatMap((group) => drawn.clients.map((node) => clientProxy(group, node)))

/**
 * Returns the field without the value at which nothing gets through, e.g. 100% loss. It suggests a partition instead.
 */
export function exceptCut(
  field: Field<number>,
  parse: (written: string) => ParsedQuantity,
  cutsAt: number,
  mode: CutMode,
): Field<number> {
  return {
    ...field,
    read(node) {
      const written = parse(writtenText(node) ?? '')
      if (!written.ok || written.value !== cutsAt) return field.read(node)
      return {
        ok: false,
        message: message.faultHelp.isPartition,
        suggestion: `fault: partition, mode: ${mode}`,
      }
    },
  }
}

/** Limits the length of the schedule. */
export const PERIODS_MAX = 500

/** Returns the start of each period of a periodic fault, in ms since the fault began. The first is 0. */
export function periodsOf(periodMs: number, durationMs: number): number[] {
  return Array.from({ length: Math.min(PERIODS_MAX, Math.ceil(durationMs / periodMs)) }, (_, index) => index * periodMs)
}
