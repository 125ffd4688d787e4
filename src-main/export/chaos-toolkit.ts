/**
 * Writes a plan's timeline as an experiment of the Chaos Toolkit. Its actions call `faults.py`, which finds the leader
 * when a fault begins and makes the same calls as a run: to Toxiproxy, and commands of `target.yaml` for processes.
 */
import { stringify } from 'yaml'
import { expand } from '@shared/plan/expand'
import type { Plan } from '@shared/plan/plan'
import { type Call, isOnProxy, type ScheduledFault } from '@shared/plan/schedule'
import { type Exported, headOf, type Note, type Observed, unusedSections } from './exported'
import type { ProxyTarget } from './proxy-target'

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
  observed: Observed,
): Exported {
  const { schedule, duration_ms: durationMs } = expand(plan, seed)
  const notes: Note[] = []
  const actions: { atMs: number; name: string; words: string[] }[] = []
  const faults: Record<string, { needsLeader: boolean; steps: { calls: Call[] }[]; undo: Call[] }> = {}
  for (const fault of schedule) {
    const steps = stepsOf(fault.calls)
    const why = reasonAgainst(fault, steps, target)
    if (why !== null) {
      notes.push({ what: fault.id, isLost: true, why: `${fault.fault}: ${why}` })
      continue
    }
    faults[fault.id] = {
      needsLeader: /leader|follower/.test(JSON.stringify([fault.calls, fault.undo])),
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
  notes.push(...unusedSections(plan, 'The Chaos Toolkit'))
  const inOrder = actions.toSorted((a, b) => a.atMs - b.atMs)
  const experiment = {
    version: '1.0.0',
    title: plan.title,
    description:
      [plan.hypothesis, ...(observed === null ? [] : [`Observed with Faultline: ${observed}`])]
        .filter(Boolean)
        .join(' ') || plan.title,
    tags: ['faultline'],
    'steady-state-hypothesis': {
      title: 'There is a leader, and Toxiproxy answers',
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
  const undo =
    'Run it in this folder: chaos run --rollback-strategy always experiment.yaml. To undo all faults by hand: python3 faults.py end'
  const data = { target, nodes: plan.cluster.nodes.filter(({ spare }) => !spare).map(({ id }) => id), faults }
  return {
    faults: Object.keys(faults).length,
    notes,
    files: {
      'experiment.yaml': `${headOf(plan, notes, undo)}${stringify(experiment, { lineWidth: 0 })}`,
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

/** Groups calls that are performed at the same time. */
function stepsOf(calls: readonly Call[]): Step[] {
  const steps: Step[] = [{ afterMs: 0, calls: [] }]
  for (const { after_ms: afterMs, ...call } of calls) {
    if (afterMs !== undefined && afterMs > steps.at(-1)!.afterMs) steps.push({ afterMs, calls: [] })
    steps.at(-1)!.calls.push(call)
  }
  return steps
}

/** @returns why a fault can't be exported; null = it can */
function reasonAgainst(
  { calls, undo, when, target }: ScheduledFault,
  steps: readonly Step[],
  { commands }: ProxyTarget,
): string | null {
  if (when !== undefined) return `it waits for a condition (${when})`
  if (/^(same|other)#/.test(target)) return 'its target depends on an earlier fault'
  if (steps.length > STEPS_MAX) return `it has more than ${STEPS_MAX} steps`
  for (const call of [...calls, ...undo]) {
    if (isOnProxy(call)) continue
    const name = call.method === 'SIGNAL' ? String(call.body) : call.method
    if (call.method !== 'SIGNAL' && call.body !== null) return "it acts inside Faultline's own nodes"
    if (!Object.hasOwn(commands, name)) return `target.yaml has no command ${name}`
  }
  return null
}
