/**
 * The playground: a cluster under load without planned faults. A person injects faults by hand, and the plan of the run
 * then contains them, so that it can be repeated.
 */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import type { Systems } from '../../descriptions/in-plan'
import { has } from '../capabilities'
import { addItem, applyEdit, applyEdits, asYaml, setValue } from '../../yaml/edit'
import { parsePlan } from '../parse'
import { type Plan, type PlanPhase, SYSTEMS, type TimelineEntry } from '../plan'
import { formatDuration, formatRate } from '../../yaml/units'
import type { RoleView } from '../schedule'
import { upToText } from '../sections/open-rate'
import { symbolicFollower } from '../targets/roles'
import { holdMsOf, phaseTimes, RECOVERY_MARGIN_MS } from '../time/phases'
import { SERVICES_RATE_PER_S } from '../topology/services'

/** The title by which the list of runs recognizes a playground. */
export const PLAYGROUND_TITLE = 'Playground'

/** @param system as in a plan. A system that a file describes has its own number of nodes. */
export function playgroundPlan({ nodes, system }: { nodes: number; system: string }, systems: Systems): string {
  const isKnown = SYSTEMS.some((name) => name === system)
  const cluster = [
    ...(system === 'faultline' ? [] : [`system: ${asYaml(system)}`]),
    ...(isKnown ? [`nodes: ${nodes}`] : []),
  ]
  const head = `# Faults that are injected by hand are added to this plan.
faultline: 1
title: ${PLAYGROUND_TITLE}
seed: 42
cluster: { ${cluster.join(', ')} }
`
  const { plan } = parsePlan(head, systems)
  const ofServices = plan !== null && has(plan, 'services')
  const radius = `blastRadius: { ${isKnown ? `nodes: ${nodes}, ` : ''}allowQuorumLoss: true }\n`
  const rate = (isKnown ? formatRate : upToText)(ofServices ? SERVICES_RATE_PER_S : 100)
  return `${head}${plan && !has(plan, 'peers') ? '' : radius}load: { rate: ${rate} }
phases: { warmup: ${isKnown ? '0s' : 'until steady'}, baseline: 1s, faults: 1h, recovery: 10s }
slos:
  - { name: availability, objective: 99%, good: { outcome: ok, within: 500ms${ofServices ? '' : ', check: value'} } }
`
}

/** A fault that a person injects now. Values are written as in a plan. */
export interface ManualFault {
  fault: string
  target: string
  values: Readonly<Record<string, string>>
  /** a comment for its entry in the plan */
  note?: string
}

/**
 * Describes the nodes of a fault by their roles at that moment, because another node may lead when the plan is
 * repeated. The note says which nodes they were. Nodes without a vote keep their names.
 */
export function byRole({ fault, target, values }: ManualFault, { leader, followers, down }: RoleView): ManualFault {
  const running = followers.toSorted((a, b) => Number(down?.includes(a) ?? false) - Number(down?.includes(b) ?? false))
  const roleOf = (id: string): string =>
    id === leader ? 'leader' : running.includes(id) ? symbolicFollower(running.indexOf(id)) : id
  const withRoles = (text: string): string =>
    text
      .split(/(<->|->)/)
      .map(roleOf)
      .join('')
  const changed = Object.entries(values).filter(([, value]) => withRoles(value) !== value)
  const was = [target === 'leader' ? leader : target, ...changed.map(([name, value]) => `${name} ${value}`)].join(' ')
  const note =
    withRoles(target) === target && changed.length === 0
      ? {}
      : { note: `${was}${was === leader ? '' : ` while ${leader} led`}` }
  return {
    fault,
    target: withRoles(target),
    values: { ...values, ...Object.fromEntries(changed.map(([name, value]) => [name, withRoles(value)])) },
    ...note,
  }
}

/**
 * Adds a fault to the text of a running plan, and checks it like any other.
 *
 * @param atMs since load start
 * @param forMs null = until the phase ends; 'end' = until the run ends
 */
export function withFault(
  text: string,
  { fault, target, values, note }: ManualFault,
  id: string,
  atMs: number,
  forMs: number | 'end' | null,
  systems: Systems,
): { text: string; plan: Plan; entry: TimelineEntry } | { refused: Message } {
  const { plan, problems } = parsePlan(text, systems)
  if (!plan) return { refused: problems[0]?.message ?? message.planSyntax.edit.invalidPlan }
  const phase = phaseTimes(plan).findLast(({ fromMs }) => fromMs <= atMs) ?? phaseTimes(plan)[0]!
  const parts = [
    `id: ${id}`,
    ...(phase.phase === 'faults' ? [] : [`phase: ${phase.phase}`]),
    `at: ${formatDuration(Math.max(0, Math.round(atMs - phase.fromMs)))}`,
    ...(forMs === null
      ? []
      : [forMs === 'end' ? 'until: end' : `for: ${formatDuration(Math.max(100, Math.round(forMs)))}`]),
    `fault: ${asYaml(fault)}`,
    ...(target === '' ? [] : [`target: ${asYaml(target)}`]),
    ...Object.entries(values).map(([name, value]) => `${name}: ${asYaml(value)}`),
  ]
  const added = addItem(text, 'timeline', `{ ${parts.join(', ')} }${note === undefined ? '' : ` # ${note}`}`)
  if ('refused' in added) return added
  const next = applyEdit(text, added.edit)
  const parsed = parsePlan(next, systems)
  const entry = parsed.plan?.timeline.find((one) => one.id === id)
  return parsed.plan && entry
    ? { text: next, plan: parsed.plan, entry }
    : {
        refused:
          parsed.problems.find(({ severity }) => severity === 'error')?.message ??
          message.planSyntax.edit.cannotInject(fault),
      }
}

/**
 * Shortens the phases of a run that a person ended: the phase at that time ends then, and recovery is as short as a
 * plan allows.
 */
export function endedAt(text: string, atMs: number, systems: Systems): string {
  const { plan } = parsePlan(text, systems)
  if (!plan) return text
  const shortest: Record<PlanPhase, number> = {
    warmup: 0,
    baseline: 1_000,
    faults: 1_000,
    recovery: holdMsOf(plan) + RECOVERY_MARGIN_MS,
  }
  const unfinished = phaseTimes(plan).filter(({ toMs }) => toMs > atMs)
  return applyEdits(
    text,
    unfinished.map(
      ({ phase, fromMs }) =>
        (now) =>
          setValue(
            now,
            `phases.${phase}`,
            formatDuration(Math.max(shortest[phase], Math.ceil((atMs - fromMs) / 100) * 100)),
          ),
    ),
  )
}
