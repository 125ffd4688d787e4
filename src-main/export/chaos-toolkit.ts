/**
 * Writes a plan's timeline as an experiment of the Chaos Toolkit. Its actions call `faults.py`, which finds the leader
 * when a fault begins and makes the same calls as a run: to Toxiproxy, and commands of `target.yaml` for processes.
 */
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { expand } from '@shared/plan/expand'
import type { TapBody } from '@shared/plan/faults/call-hook'
import type { Plan, Target } from '@shared/plan/plan'
import { type Call, isOnProxy, type ScheduledFault } from '@shared/plan/schedule'
import { votersOf } from '@shared/plan/targets/outage'
import { isRole } from '@shared/plan/targets/roles'
import { unfold } from '@shared/plan/time/unfold'
import { type Exported, headOf, type Note, type LastResult, unusedSections, yamlOf } from './exported'
import type { ProxyTarget } from './proxy-target'

const say = message.exporting.toolkit

/** More steps would make an experiment of many pages. */
const STEPS_MAX = 20
const ACTION_WITHIN_S = 120

interface Step {
  /** since the fault began */
  afterMs: number
  calls: Call[]
}

export function chaosToolkitExperiment(
  plan: Plan,
  seed: number,
  target: ProxyTarget,
  script: string,
  observed: LastResult,
): Exported {
  const { schedule, duration_ms: durationMs } = expand(plan, seed)
  const [specs, voters] = [unfold(plan, seed), votersOf(plan.cluster.nodes)]
  const notes: Note[] = []
  const actions: { atMs: number; name: string; words: string[] }[] = []
  const faults: Record<string, { needsLeader: boolean; steps: { calls: Call[] }[]; undo: Call[] }> = {}
  for (const fault of schedule) {
    const steps = stepsOf(fault)
    const spec = specs.find(({ id }) => id === fault.id)!
    const why = hasRoleInZone(spec.target, voters) ? say.roleInZone : reasonAgainst(fault, steps, target)
    if (why !== null) {
      notes.push({ what: fault.id, isLost: true, why: message.grammar.labelled(fault.fault, why) })
      continue
    }
    faults[fault.id] = {
      needsLeader: [...fault.calls, ...fault.undo].flatMap(namesIn).some(isRole),
      steps: steps.map(({ calls }) => ({ calls })),
      undo: fault.undo,
    }
    const [atMs, untilMs] = [fault.at_ms!, fault.until_ms!]
    steps.forEach(({ afterMs }, step) =>
      actions.push({
        atMs: atMs + afterMs,
        name: step === 0 ? `${fault.id} begins` : `${fault.id} goes on`,
        words: ['begin', fault.id, String(step)],
      }),
    )
    actions.push({ atMs: untilMs, name: `${fault.id} ends`, words: ['end', fault.id] })
  }
  notes.push(
    ...overlappingDelays(
      schedule.filter(({ id }) => Object.hasOwn(faults, id)),
      plan,
    ),
    ...unusedSections(plan, 'Chaos Toolkit'),
  )
  const inOrder = actions.toSorted((a, b) => a.atMs - b.atMs)
  // as `steady` in faults.py decides
  const asksForLeader = Object.keys(target.status).length > 0 || Object.values(faults).some((one) => one.needsLeader)
  const experiment = {
    version: '1.0.0',
    title: plan.title,
    description:
      [plan.hypothesis, ...(observed === null ? [] : [`Observed with Faultline: ${observed}`])]
        .filter(Boolean)
        .join(' ') || plan.title,
    tags: ['faultline'],
    runtime: { rollbacks: { strategy: 'always' } }, // by default, Ctrl-C would leave the faults in place
    'steady-state-hypothesis': {
      title: asksForLeader ? 'There is a leader, and Toxiproxy answers' : 'Toxiproxy answers',
      probes: [{ type: 'probe', name: 'steady', tolerance: 0, provider: provider(['steady']) }],
    },
    method: inOrder.map(({ atMs, name, words }, index) => ({
      type: 'action',
      name,
      provider: provider(words),
      pauses: {
        before: (atMs - (inOrder[index - 1]?.atMs ?? 0)) / 1000,
        ...(index === inOrder.length - 1 ? { after: (durationMs - atMs) / 1000 } : {}),
      },
    })),
    rollbacks: [{ type: 'action', name: 'undo all faults', provider: provider(['end']) }],
  }
  const undo = 'Run it in this folder: chaos run experiment.yaml. To undo all faults by hand: python3 faults.py end'
  const data = { target, nodes: voters, faults }
  return {
    faults: Object.keys(faults).length,
    notes,
    files: {
      'experiment.yaml': `${headOf(plan, notes, undo)}${yamlOf(experiment)}`,
      'faults.json': `${JSON.stringify(data, null, 2)}\n`,
      'faults.py': script,
    },
  }
}

const provider = (words: readonly string[]): object => ({
  type: 'process',
  path: 'python3',
  arguments: ['faults.py', ...words],
  timeout: ACTION_WITHIN_S,
})

/** Groups calls that are performed at the same time. As in a run, those after the fault's end are left out. */
function stepsOf({ calls, at_ms: atMs, until_ms: untilMs }: ScheduledFault): Step[] {
  const steps: Step[] = [{ afterMs: 0, calls: [] }]
  for (const { after_ms: earliestMs = 0, gap_ms: gapMs = 0, ...call } of calls) {
    const afterMs = Math.max(earliestMs, steps.at(-1)!.afterMs + gapMs)
    if (afterMs > steps.at(-1)!.afterMs) steps.push({ afterMs, calls: [] })
    steps.at(-1)!.calls.push(call)
  }
  return steps.filter(({ afterMs }) => afterMs === 0 || afterMs < (untilMs ?? Infinity) - (atMs ?? 0))
}

/** Returns the node of a call, or both ends of its proxy. */
const namesIn = (call: Call): string[] => (isOnProxy(call) ? call.path.split('/')[2]!.split('-') : [call.path])

/** Whether a target is like "a follower in zone a". `faults.py` knows roles, but no zones. */
function hasRoleInZone(target: Target, voters: readonly string[]): boolean {
  const isSome = (ids: readonly string[]): boolean =>
    voters.some((id) => ids.includes(id)) && !voters.every((id) => ids.includes(id))
  return (
    target.kind === 'set' && target.isByRole && target.parts.some((part) => [part.leading, part.others].some(isSome))
  )
}

/** A run adds up the delays on a link (`ActiveToxics`). Toxiproxy alone doesn't. */
function overlappingDelays(faults: readonly ScheduledFault[], { cluster }: Plan): Note[] {
  const delays = faults.filter(({ calls }) => calls.some(({ body }) => (body as { type?: string })?.type === 'latency'))
  const overlaps = (one: ScheduledFault): boolean =>
    delays.some((other) => other !== one && other.at_ms! < one.until_ms! && one.at_ms! < other.until_ms!)
  return delays
    .filter((one) => cluster.network.latencyMs > 0 || overlaps(one))
    .map(({ id }) => ({ what: id, isLost: false, why: say.delaysOverlap }))
}

/** @returns why a fault can't be exported; null = it can */
function reasonAgainst(
  { calls, undo, when, target }: ScheduledFault,
  steps: readonly Step[],
  { commands }: ProxyTarget,
): Text | null {
  if (when !== undefined) return message.exporting.conditional(when)
  if (/^(same|other)#/.test(target)) return say.dependent
  if (steps.length > STEPS_MAX) return say.tooManySteps(STEPS_MAX)
  if (calls.some(({ method }) => method === 'DISCARD')) return message.powerCut.notExported
  for (const call of [...calls, ...undo]) {
    if (isOnProxy(call)) continue
    if (call.process !== undefined) return message.exporting.oneProcess
    if (call.method === 'TAP')
      return 'silence' in (call.body as TapBody)
        ? message.interventions.dead.notExported
        : message.links.calls.notInToxiproxy
    if (call.method === 'STOP' && call.body !== null) return message.interventions.grace.notExported
    if (call.method === 'NAMES') return message.containerLinks.unresolvable.notInToxiproxy
    if (call.method === 'SETTINGS') return message.deployments.notExported
    if (call.method === 'LOAD') return say.changesLoad
    const name = call.method === 'SIGNAL' ? String(call.body) : call.method
    if (call.method !== 'SIGNAL' && call.body !== null) return say.insideNodes
    if (!Object.hasOwn(commands, name)) return say.noCommand(name)
  }
  return null
}
