/** Tells in one sentence what a fault did to the system, without its id or the names of plans. */
import { message } from '../../languages/message'
import type { Message, Text } from '../../languages/text'
import type { Fault } from '../../plan/faults'
import { endsOf } from '../../vocabulary/links'
import type { FaultRecord, FaultResult } from '../../run/report'
import type { FaultFacts } from '../facts/faults'
import { spaced } from '../words/numbers'

const say = message.toldFaults

const NAMED_MAX = 3
/** It takes a moment to apply and undo a fault, so its length is rounded to this. */
const LENGTH_STEP_MS = 100

export function toldFault({ result, record, definition, fromMs, toMs, status }: FaultFacts): Message {
  if (!record || !definition || isIncomplete(record, definition))
    return say.unknown(result.fault, named(result.targets))
  const values = Object.fromEntries(record.parameters.map(({ name, value }) => [name, spaced(value)]))
  if (status !== undefined) values.status = status
  // The targets of a run that was judged from elsewhere are known only as its plan has them.
  const isDrawn = result.targets.length !== 1 || result.targets[0] !== record.target || /^[\w.-]+$/.test(record.target)
  const names = record.targets.map(({ name, role }) => (role === 'leader' ? say.leader(name) : name))
  const nodes = isDrawn ? named(names) : message.grammar.quoted(record.target)
  const ms = toMs === Infinity ? null : Math.round((toMs - fromMs) / LENGTH_STEP_MS) * LENGTH_STEP_MS || null
  const { kind, targets, hook } = definition
  if (targets !== 'nodes or links') return say.kinds[kind](nodes, ms, values)
  const path = record.target.includes('->')
    ? linksOf(record.target, isDrawn ? result.targets : [], names)
    : values.path === 'client'
      ? say.paths.clients(clientsOf(result))
      : null
  if (path !== null || kind !== 'partition')
    return say.kinds[kind](path ?? (hook ? say.paths.to : say.paths.around)(nodes), ms, values)
  const { shape = 'around' } = values
  const isAround = shape === 'around' || shape === 'in' || shape === 'out'
  return isAround ? say.partitions[shape](nodes, ms) : say.partitions.split(nodes, ms, shape)
}

const named = (names: readonly Text[]): Message =>
  names.length <= NAMED_MAX + 1 ? say.many(names, 0) : say.many(names.slice(0, NAMED_MAX), names.length - NAMED_MAX)

const clientsOf = ({ targets }: FaultResult): Message => named(targets.map((name) => name.replace(/^client-/, '')))

/**
 * Returns where a fault on links acted.
 *
 * @param target as the plan has it, such as `leader<->follower` or `*->db`
 * @param drawn the links that the target stood for, or else the nodes at its ends; empty = they are not known
 * @param names the names of `drawn`, with their roles
 */
function linksOf(target: string, drawn: readonly string[], names: readonly Text[]): Message {
  const [, from, arrow, to] = /^\s*([^\s<>,]+?)\s*(<?->)\s*([^\s<>,]+)\s*$/.exec(target) ?? []
  if (from === undefined || to === undefined) return say.paths.written(target)
  const links = drawn.filter((one) => one.includes('->')).map(endsOf)
  const [callers, called] = [new Set(links.map(([one]) => one)), new Set(links.map(([, one]) => one))]
  if (arrow === '->' && (callers.size === 1 || called.size === 1))
    return say.paths.link(named([...callers]), named([...called]))
  const written = [from, to].filter((end) => end !== '*')
  const [first, second] = links.length === 0 && drawn.length === written.length ? names : written
  if (first === undefined) return say.paths.written(target)
  if (second !== undefined) return (arrow === '->' ? say.paths.link : say.paths.between)(first, second)
  return (arrow === '<->' ? say.paths.around : from === '*' ? say.paths.to : say.paths.from)(first)
}

const isIncomplete = ({ parameters }: FaultRecord, fault: Fault): boolean =>
  parameters.length === 0 && Object.values(fault.parameters).some(({ initial }) => initial === undefined)
