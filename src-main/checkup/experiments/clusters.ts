/** The experiments on a cluster: its members fail role by role, and then all of them. */
import { message } from '@shared/languages/message'
import { UNNAMED } from '@shared/services/names'
import type { PlanService } from '@shared/services/service'
import { judgedFault } from '../judged'
import { FAILOVER, RETURN, ROLLING } from './demands'
import { without } from './dependencies'
import { always } from './expectations'
import {
  type Experiment,
  type ExperimentKind,
  type Family,
  type FaultKeys,
  judgedKeys,
  type EarlierResults,
  single,
} from './experiment'

const say = message.checkups.experiments

/** Between nodes. It exceeds common heartbeat intervals, and a round trip misses the usual limit for a good answer. */
const SLOW_LINK_MS = 300
const CUT = { fault: 'partition', mode: 'drop' }

export const onMembers: Family = ({ service, nodes, inbound, ofNodes }, seen) => {
  if (!service.hasPeers) return []
  const support = nodes.filter((node) => node.support).map(({ id }) => id)
  const members = nodes.filter((node) => !node.support).map(({ id }) => id)
  const naming = namingOf(service)
  const place = { service: service.name, ...ofNodes }
  const powerCut: Experiment = {
    ...naming.ofAll('power-cut', 'powerCut'),
    kind: 'power-cut',
    ...place,
    ...(inbound.length > 0 ? without(service.name, true) : RETURN),
  }
  const alone = (id: string): Experiment => ({
    ...single(`crash-${id}`, { fault: 'crash', target: id }),
    name: say.dies(id),
    kind: 'member-dies',
    ...place,
    ...RETURN,
    ...((support.includes(id) ? support : members).length === 1 && { onlyReplica: id }),
  })
  if (members.length === 1) return [...[...members, ...support].map(alone), powerCut]
  const ofRole = (role: Role, target: string, other: string | null): Experiment[] =>
    faultsOn(target, other).map(([what, keys]) => ({
      ...naming.ofRole(what, role, keys),
      kind: KINDS[what],
      ...place,
      ...FAILOVER,
    }))
  const roles = service.isLed
    ? [...ofRole('leader', 'leader', 'follower#1'), ...ofRole('follower', 'follower#1', 'follower#2')]
    : ofRole('node', members[0]!, support.length > 0 ? null : members[1]!)
  const rolling: Experiment = {
    ...naming.ofAll('rolling-restart', 'rollingRestart'),
    kind: 'rolling-restart',
    ...place,
    ...ROLLING,
  }
  return [...roles, ...slowForLong(roles, inbound.length > 0, seen), ...support.map(alone), rolling, powerCut]
}

/** Delays this small can pass for a death only with a system that reacts to one within this time. */
const QUICK_REACTION_MS = 3_000
/** A detector that is close to its limit needs many attempts. */
const SLOW_FOR_MS = 16_000

/**
 * A leader whose users don't notice its slow links answers before its followers have the write. So it may lose writes
 * if it is replaced, and the delay lasts long enough for that. Only the data and the recovery are judged.
 *
 * @param hasCallers the delay also hits their links, so users notice it anyway
 */
function slowForLong(roles: readonly Experiment[], hasCallers: boolean, { runs }: EarlierResults): Experiment[] {
  const [crash, slow] = (['member-dies', 'member-slow'] as const).map((kind) =>
    roles.find((one) => one.kind === kind && judgedKeys(one)!.target.startsWith('leader')),
  )
  if (!crash || !slow) return []
  const [crashed, slowed] = [crash, slow].map(({ id }) => runs.get(id)?.map(judgedFault)[0])
  const isQuick = crashed && (crashed.elected_ms ?? Infinity) - crashed.effective_ms! <= QUICK_REACTION_MS
  const isUnnoticed = slowed && slowed.elected_ms === null && (hasCallers || slowed.onset_ms === null)
  if (runs.has(crash.id) && runs.has(slow.id) && !(isQuick && isUnnoticed)) return []
  const long: Experiment = {
    ...slow,
    ...single(`${slow.id}-long`, judgedKeys(slow)!),
    name: message.lifeCycle.experiments.forLong(slow.name, SLOW_FOR_MS),
    after: [crash.id, slow.id],
    lengthMs: () => SLOW_FOR_MS,
    expect: always,
  }
  return [long]
}

type Role = 'leader' | 'follower' | 'node'
type RoleFault = keyof typeof KINDS

const KINDS = {
  crash: 'member-dies',
  freeze: 'member-frozen',
  isolate: 'member-cut-off',
  deaf: 'member-cut-off',
  mute: 'member-cut-off',
  partial: 'member-cut-off',
  slow: 'member-slow',
} as const satisfies Record<string, ExperimentKind>

/** @param other the node that it loses in a partial partition; null = the nodes don't talk to each other */
function faultsOn(target: string, other: string | null): [RoleFault, FaultKeys][] {
  const entries: Partial<Record<RoleFault, FaultKeys>> = {
    crash: { fault: 'crash', target },
    freeze: { fault: 'pause', target },
    isolate: { ...CUT, target },
    deaf: { ...CUT, target, shape: 'in' },
    mute: { ...CUT, target, shape: 'out' },
    ...(other !== null && { partial: { ...CUT, target: `${target}<->${other}` } }),
    slow: { fault: 'latency', target: `${target}<->*`, latency: `${SLOW_LINK_MS}ms` },
  }
  return Object.entries(entries) as [RoleFault, FaultKeys][]
}

type Named = Pick<Experiment, 'id' | 'name' | 'entries'>

/** Says how the experiments on a cluster are called: its name, if it has one, is in their ids, texts and targets. */
interface Naming {
  ofRole(what: RoleFault, role: Role, keys: FaultKeys): Named
  ofAll(fault: string, text: 'rollingRestart' | 'powerCut'): Named
}

function namingOf({ name }: PlanService): Naming {
  if (name === UNNAMED)
    return {
      ofRole: (what, role, keys) => ({
        ...single(`${what}-${role}`, keys),
        name: what === 'slow' ? say.ofRole.delayed(role, SLOW_LINK_MS) : say.ofRole[what](role),
      }),
      ofAll: (fault, text) => ({ ...single(fault, { fault, target: 'all' }), name: say[text] }),
    }
  const { inService } = say
  return {
    ofRole: (what, role, keys) =>
      what === 'crash'
        ? { ...single(`${name}-${role}-dies`, { ...keys, target: role }), name: say.roleDies(name, role) }
        : {
            ...single(`${name}-${role}-${what}`, keys),
            name: what === 'slow' ? inService.delayed(name, role, SLOW_LINK_MS) : inService[what](name, role),
          },
    ofAll: (fault, text) => ({ ...single(`${name}-${fault}`, { fault, target: name }), name: inService[text](name) }),
  }
}
