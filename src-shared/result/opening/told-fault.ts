/** Tells in one sentence what a fault did to the system, without its id or the names of plans. */
import { message } from '../../languages/message'
import type { Message, Text } from '../../languages/text'
import { type Fault, faultKinds } from '../../plan/faults'
import { endsOf } from '../../run/figures/impact'
import type { FaultRecord, FaultResult } from '../../run/report'
import { spaced } from '../words/numbers'

const say = message.toldFaults

const NAMED_MAX = 3
/** It takes a moment to apply and undo a fault, so its length is rounded to this. */
const LENGTH_STEP_MS = 100

/** @param result of a fault that took effect */
export function toldFault(result: FaultResult, records: readonly FaultRecord[]): Message {
  const record = records.find(({ id }) => id === result.id)
  const definition = faultKinds.find(({ kind }) => kind === result.fault)
  if (!record || !definition || isIncomplete(record, definition))
    return say.unknown(result.fault, named(result.targets))
  const values = Object.fromEntries(record.parameters.map(({ name, value }) => [name, spaced(value)]))
  const names = record.targets.map(({ name, role }) => (role === 'leader' ? say.leader(name) : name))
  const nodes = named(names)
  const ms = lengthOf(result)
  const { kind, targets } = definition
  if (targets !== 'nodes or links') return say.kinds[kind](nodes, ms, values)
  const path =
    linksOf(result.targets) ??
    linkAsWritten(record.target, names) ??
    (values.path === 'client' ? say.paths.clients(clientsOf(result)) : null)
  if (path !== null || kind !== 'partition') return say.kinds[kind](path ?? say.paths.around(nodes), ms, values)
  const { shape = 'around' } = values
  const isAround = shape === 'around' || shape === 'in' || shape === 'out'
  return isAround ? say.partitions[shape](nodes, ms) : say.partitions.split(nodes, ms, shape)
}

const named = (names: readonly Text[]): Message =>
  names.length <= NAMED_MAX + 1 ? say.many(names, 0) : say.many(names.slice(0, NAMED_MAX), names.length - NAMED_MAX)

const clientsOf = ({ targets }: FaultResult): Message => named(targets.map((name) => name.replace(/^client-/, '')))

/** Returns where a fault on links acted; null = its targets are nodes. */
function linksOf(targets: readonly string[]): Message | null {
  if (!targets.every((target) => target.includes('->'))) return null
  const ends = targets.map(endsOf)
  const [callers, called] = [[...new Set(ends.map(([from]) => from))], [...new Set(ends.map(([, to]) => to))]]
  if (callers.length === 1 || called.length === 1) return say.paths.link(named(callers), named(called))
  const [from, to] = ends[0]!
  const isPair = targets.length === 2 && targets[1] === `${to}->${from}`
  return isPair ? say.paths.between(from, to) : say.paths.links(targets.length)
}

/** The result of a target such as `leader<->follower` or `*->db` lists only the nodes at its ends. */
function linkAsWritten(target: string, names: readonly Text[]): Message | null {
  const [, from, arrow, to] = /^\s*([^\s<>,]+?)\s*(<?->)\s*([^\s<>,]+)\s*$/.exec(target) ?? []
  const [first, second] = names
  if (arrow === undefined || first === undefined) return target.includes('->') ? say.paths.written(target) : null
  const hasStar = from === '*' || to === '*'
  if (names.length !== (hasStar ? 1 : 2)) return say.paths.written(target)
  if (!hasStar) return (arrow === '->' ? say.paths.link : say.paths.between)(first, second!)
  return (arrow === '<->' ? say.paths.around : from === '*' ? say.paths.to : say.paths.from)(first)
}

const isIncomplete = ({ parameters }: FaultRecord, fault: Fault): boolean =>
  parameters.length === 0 && Object.values(fault.parameters).some(({ initial }) => initial === undefined)

function lengthOf({ effective_ms: fromMs, undone_ms: toMs }: FaultResult): number | null {
  if (fromMs === null || toMs === null) return null
  return Math.round((toMs - fromMs) / LENGTH_STEP_MS) * LENGTH_STEP_MS || null
}
