/**
 * Writes the plans of a check-up. All share one base with the system, the load and the objective. Each expectation
 * stands for one kind of finding, so a plan that reproduces a finding does not hold.
 */
import { Scalar } from 'yaml'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { has } from '@shared/plan/capabilities'
import { applyEdits, setValue } from '@shared/yaml/edit'
import { formatDuration } from '@shared/yaml/units'
import { votersOf } from '@shared/plan/targets/outage'
import { holdMsOf } from '@shared/plan/time/phases'
import { baselinePhase, inLine, loweredRates, MARGIN_MS } from './base-plan'
import type { Basis, Experiment, TimedEntry } from './experiments/experiment'
import { wholeSeconds } from './experiments/lengths'

const RETURN_MS_MIN = 10_000
/** The first start also loads seeds and runs steps, which no restart repeats. */
const RESTART_MS_MAX = 30_000
const RESTARTING = ['crash', 'power-cut', 'rolling-restart']

/** @param settings of the description, which replace those of the base */
export function planOf(experiment: Experiment, basis: Basis, settings: Record<string, string> = {}): string {
  if (experiment.planText) return experiment.planText(basis)
  const { id, name } = experiment
  const lengthMs = experiment.lengthMs(basis)
  const timeline = timelineOf(experiment, lengthMs)
  // Only where nodes take over can service seem to be back while the fault still lasts.
  const mayRelapse = has(basis.plan, 'peers') || experiment.demand.kind === 'failover'
  const holdMs = Math.max(holdMsOf(basis.plan), mayRelapse ? Math.min(5_000, lengthMs - MARGIN_MS) : 0)
  const returnMs = Math.max(RETURN_MS_MIN, 2 * basis.faultMs, wholeSeconds(2 * restartMsOf(experiment, basis)))
  const trial = { ...basis, fault: id, lengthMs, returnMs }
  const values = {
    'phases.faults': formatDuration(Math.max(lengthMs, ...timeline.map(({ atMs, forMs }) => atMs + forMs))),
    'phases.recovery': `until recovered or ${formatDuration(returnMs + holdMs + MARGIN_MS)}`,
    'phases.hold': formatDuration(holdMs),
    ...(timeline.length > 0 && baselinePhase(basis.plan, basis.control)),
    ...loweredRates(basis.plan, basis.control),
    ...experiment.values?.(trial),
    ...Object.fromEntries(Object.entries(settings).map(([key, value]) => [`cluster.settings.${key}`, value])),
    // Last, so that many plans have the same text until here, which is then parsed once.
    title: inLine(texts.grammar.labelled(basis.description?.name ?? basis.plan.cluster.system, translated(name))),
  }
  const edits = Object.entries(values).map(
    ([path, value]) =>
      (text: string) =>
        setValue(text, path, value),
  )
  const voters = votersOf(basis.plan.cluster.nodes).length
  const isWhole = has(basis.plan, 'peers') && (experiment.demand.kind !== 'failover' || voters < 3)
  const faults = [
    ...(isWhole ? [`blastRadius: { nodes: ${voters}, allowQuorumLoss: true }`] : []),
    'timeline:',
    ...timeline.map(
      (one) =>
        `  - ${inLine({ id: one.id, at: formatDuration(one.atMs), for: formatDuration(one.forMs), ...one.keys })}`,
    ),
  ]
  return [
    applyEdits(basis.text, edits).trimEnd(),
    ...(timeline.length === 0 ? [] : faults),
    'expect:',
    ...experiment.expect(trial).map((one) => `  - ${inLine({ ...one, is: quoted(one.is) })}`),
    '',
  ].join('\n')
}

/** Returns how long the whole system took to start, if the experiment starts a part of it again. A JVM can need 20 s. */
function restartMsOf({ entries }: Experiment, { control }: Basis): number {
  if (!entries.some(({ keys }) => RESTARTING.includes(keys.fault)) || !control?.started || !control.load_start) return 0
  return Math.min(RESTART_MS_MAX, Date.parse(control.load_start) - Date.parse(control.started))
}

/** Returns the entries of an experiment with all their times. @param lengthMs of the judged one */
export function timelineOf({ id, entries }: Experiment, lengthMs: number): TimedEntry[] {
  const endMs = (entries.find((entry) => entry.id === id)?.atMs ?? 0) + lengthMs
  return entries.map(({ atMs = 0, endsEarlyMs = 0, forMs = endMs - endsEarlyMs - atMs, ...entry }) => ({
    ...entry,
    atMs,
    forMs,
  }))
}

const quoted = (text: string): Scalar => Object.assign(new Scalar(text), { type: Scalar.QUOTE_DOUBLE })
