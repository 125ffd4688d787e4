/**
 * `sim`: runs whole clusters in virtual time, one for each seed. Prints what was covered, and the shortest replay of a
 * failure.
 */
import { FaultlineError } from '@shared/failure'
import { EXIT } from '../../setup/exit-codes.mjs'
import { COVERAGE_EVENTS } from '../../sim/coverage'
import { hex } from '../../sim/history-hash'
import { judgeHistory } from '../../sim/judge-history'
import { planOf, type PlanOptions, type SimulationPlan } from '../../sim/plan'
import { runSeeds, type RunSeedsOptions } from '../../sim/runner'
import { describeFault, shrink } from '../../sim/shrink'
import { runSimulation } from '../../sim/simulation'
import { addResult, emptyTally, missedCoverageGoals, type SeedFailure, type Tally } from '../../sim/tally'
import { onInterrupt } from '../interrupt'
import type { Output } from '../output'
import { StatusLine } from '../progress'
import { oneOf, wholeNumber } from '../values'
import type { VerbArguments } from '../verb'

export const seedHelp = [
  '  --seeds N | A..B     seeds 1 to N, or A to B, both included (default 100)',
  '  --nodes N            voters of every cluster, 1 to 9 (default: 3 to 7, drawn from the seed)',
  '  --faults all | none  whether faults are injected (default all)',
  '  --keep 3,7           replays one seed with only these faults; a failure lists the ones that it needs',
].join('\n')

const SEEDS_DEFAULT = 100
const NODES_MAX = 9

interface SeedOptions extends PlanOptions {
  from: number
  to: number
  keep: readonly number[] | null
}

export async function simSeeds({ values, out }: VerbArguments): Promise<number> {
  const options = readOptions(values)
  const { from, to, faults, nodes, keep } = options
  const wanted = to - from + 1
  out.line(
    `seeds ${from}..${to}, faults ${faults}${keep === null ? '' : `, of these only ${keep.join(', ')}`}${nodes === null ? '' : `, voters ${nodes}`}`,
  )
  const startMs = performance.now()
  const seconds = (): number => Math.round(performance.now() - startMs) / 1000
  using status = new StatusLine()
  const onProgress = ({ seeds, failed }: Tally): void =>
    status.show(
      `${seeds}/${wanted} seeds, ${(seeds / Math.max(0.001, seconds())).toFixed(0)} per second, ${failed.length} failed`,
    )
  const tally = keep === null ? await runUntilInterrupted({ ...options, onProgress }) : await replay(options)
  status.erase()
  const took = seconds()
  for (const [event, seeds] of coverageOf(tally)) if (seeds > 0) out.line(`${String(seeds).padStart(8)}  ${event}`)
  const { seeds, elections, steps, virtualMs, failed } = tally
  const isCanceled = seeds < wanted
  out.line(
    `seeds ${seeds}, steps ${steps}, elections ${elections}, ${Math.round(virtualMs / 1000)} s of virtual time in ${took} s`,
  )
  out.line(`${(seeds / took).toFixed(1)} seeds/s, hash ${hex(tally.hash)}`)
  const safety = failed.filter(({ kind }) => kind === 'safety')
  const first = safety[0] ?? failed[0]
  if (isCanceled) out.line(`canceled after ${seeds} of ${wanted} seeds`)
  if (first === undefined) out.line('all invariants held, and every cluster converged')
  else out.line(`failed seeds: ${failed.length} (safety ${safety.length}, liveness ${failed.length - safety.length})`)
  const replayCommand = first === undefined ? null : await explain(first, options, out, isCanceled)
  // Larger or smaller clusters than usual may miss some events by chance.
  const missedGoals = faults === 'all' && nodes === null ? missedCoverageGoals(tally) : []
  for (const goal of missedGoals) out.line(`coverage goal missed: ${goal}`)
  out.document({
    seeds,
    failed: failed.map(({ seed, kind, invariant, step, detail }) => ({ seed, kind, invariant, step, detail })),
    replay: replayCommand,
    elections,
    steps,
    virtual_s: Math.round(virtualMs) / 1000,
    coverage: Object.fromEntries(coverageOf(tally)),
    broken_promises: missedGoals,
    hash: hex(tally.hash),
    seconds: took,
  })
  if (isCanceled) return EXIT.canceled
  if (failed.length === 0) return missedGoals.length > 0 ? EXIT.inconclusive : EXIT.held
  return safety.length > 0 ? EXIT.notHeld : EXIT.noProgress
}

/** Runs the seeds. After Ctrl-C, it returns the tally of those that have ended. */
async function runUntilInterrupted(options: RunSeedsOptions): Promise<Tally> {
  const stop = new AbortController()
  using _interrupt = onInterrupt(() => stop.abort())
  return await runSeeds({ ...options, signal: stop.signal })
}

function coverageOf({ coverage }: Tally): [string, number][] {
  return COVERAGE_EVENTS.map((event) => [event, coverage[event] ?? 0])
}

/** Runs one seed with a part of its fault schedule, in this thread. */
async function replay({ from, keep, ...planOptions }: SeedOptions): Promise<Tally> {
  const tally = emptyTally()
  addResult(tally, await runSimulation(onlyKept(planOf(from, planOptions), keep), judgeHistory))
  return tally
}

/** Prints a failure and the fewest faults found that cause it. @returns the command that replays it */
async function explain(failure: SeedFailure, options: SeedOptions, out: Output, isCanceled: boolean): Promise<string> {
  out.line(`seed ${failure.seed}, step ${failure.step}, ${(failure.atMs / 1000).toFixed(3)} s: ${failure.kind} failure`)
  out.line(`  ${failure.detail}`)
  let keep = ''
  if (!isCanceled) {
    const whole = planOf(failure.seed, options)
    const {
      plan,
      failure: replayed,
      runs,
    } = await shrink(onlyKept(whole, options.keep), failure, (smaller) => runSimulation(smaller, judgeHistory))
    out.line(
      `shortest replay found in ${runs} runs: ${plan.faultSchedule.length} of ${whole.faultSchedule.length} faults, step ${replayed.step}`,
    )
    for (const fault of plan.faultSchedule) out.line(`  ${describeFault(fault)}`)
    keep = options.faults === 'all' ? ` --keep ${plan.faultSchedule.map(({ id }) => id).join(',') || '0'}` : ''
  }
  const nodes = options.nodes === null ? '' : ` --nodes ${options.nodes}`
  const faults = options.faults === 'all' ? '' : ` --faults ${options.faults}`
  const command = `faultline sim --seeds ${failure.seed}..${failure.seed}${nodes}${faults}${keep}`
  out.line(`  ${command}`)
  return command
}

const onlyKept = (plan: SimulationPlan, keep: readonly number[] | null): SimulationPlan =>
  keep === null ? plan : { ...plan, faultSchedule: plan.faultSchedule.filter(({ id }) => keep.includes(id)) }

function readOptions(values: VerbArguments['values']): SeedOptions {
  const faults = oneOf(['all', 'none'], values.faults ?? 'all', 'value of --faults')
  const [from, to] = readSeeds(values.seeds)
  const nodes = values.nodes === undefined ? null : wholeNumber('--nodes', String(values.nodes), 1, NODES_MAX)
  if (values.keep === undefined) return { from, to, faults, nodes, keep: null }
  if (from !== to)
    throw new FaultlineError('usage', '--keep replays exactly one seed', 'select it, e.g. --seeds 42..42')
  const { length } = planOf(from, { faults, nodes }).faultSchedule
  return {
    from,
    to,
    faults,
    nodes,
    keep: String(values.keep)
      .split(',')
      .map((id) => wholeNumber('--keep', id, 0, length)),
  }
}

function readSeeds(value: string | boolean | undefined): [number, number] {
  if (value === undefined) return [1, SEEDS_DEFAULT]
  const ends = String(value).split('..')
  if (ends.length === 1) return [1, wholeNumber('--seeds', value, 1)]
  if (ends.length > 2 || ends.some((end) => end.trim() === '' || !Number.isInteger(Number(end))))
    throw new FaultlineError('usage', `"${String(value)}" is not a valid value for --seeds`, 'use a number, or A..B')
  const range = ends.map((end) => wholeNumber('--seeds', end, 0)) as [number, number]
  if (range[1] < range[0])
    throw new FaultlineError('usage', `--seeds ${String(value)}: the range is empty`, 'put the smaller seed first')
  return range
}
