/**
 * `sim`: runs whole clusters in virtual time, one for each seed. Prints what was covered, and the shortest replay of a
 * failure.
 */
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
import { EXIT } from '../../setup/exit-codes.mjs'
import { COVERAGE_EVENTS, type CoverageEvent } from '../../raft/sim/coverage'
import type { SimulatedFault } from '../../raft/sim/fault-schedule'
import { hex } from '../../raft/sim/history-hash'
import { judgeHistory } from '../../raft/sim/judge-history'
import { planOf, type PlanOptions, type SimulationPlan } from '../../raft/sim/plan'
import { runSeeds, type RunSeedsOptions } from '../../raft/sim/runner'
import { shrink } from '../../raft/sim/shrink'
import { runSimulation } from '../../raft/sim/simulation'
import { addResult, emptyTally, missedCoverageGoals, type SeedFailure, type SeedTally } from '../../raft/sim/tally'
import { onInterrupt } from '../interrupt'
import { optional, type OptionValues, withDefault } from '../options'
import type { Output } from '../output'
import { StatusLine } from '../progress'
import { choice, integer, usageError, type ValueType } from '../values'
import { type Invocation, form } from '../verb'

const help = texts.help.verbs.sim
const say = texts.simulator.seeds
const refusal = message.simulator.seeds

const NODES_MAX = 9

/** Reads the first and the last seed. */
const seedRange: ValueType<[number, number]> = {
  placeholder: 'N|A..B',
  read(text, option) {
    const ends = text.split('..')
    if (ends.length === 1) return [1, integer(1).read(text, option)]
    if (ends.length > 2 || ends.some((end) => end.trim() === '' || !Number.isInteger(Number(end))))
      throw usageError(message.usage.invalidValue(option, text), refusal.writeRange)
    const range = ends.map((end) => integer(0).read(end, option)) as [number, number]
    if (range[1] < range[0]) throw usageError(refusal.emptyRange(option, text), refusal.smallerFirst)
    return range
  },
}

const faultIds: ValueType<number[]> = {
  placeholder: 'N,N…',
  read: (text, option) => text.split(',').map((id) => integer(0).read(id, option)),
}

const declared = {
  seeds: withDefault(seedRange, 100, help.seeds),
  nodes: optional(integer(1, NODES_MAX), help.nodes),
  faults: withDefault(choice('WHICH', ['all', 'none']), 'all', help.faults),
  keep: optional(faultIds, help.keep),
}

export const simSeeds = form({ options: declared, run: simulate })

interface SeedOptions extends PlanOptions {
  from: number
  to: number
  keep: readonly number[] | null
}

async function simulate({ options: values, out }: Invocation<unknown, typeof declared>): Promise<number> {
  const options = seedOptions(values)
  const { from, to, faults, nodes, keep } = options
  const wanted = to - from + 1
  out.line(say.start(from, to, faults === 'all', keep?.map(String) ?? null, nodes))
  const startMs = performance.now()
  const seconds = (): number => Math.round(performance.now() - startMs) / 1000
  using status = new StatusLine()
  const onProgress = ({ seeds, failed }: SeedTally): void =>
    status.show(say.progress(seeds, wanted, Math.round(seeds / Math.max(0.001, seconds())), failed.length))
  const tally = keep === null ? await runUntilInterrupted({ ...options, onProgress }) : await replay(options)
  status.erase()
  const took = seconds()
  out.line(say.covered)
  for (const [event, seeds] of coverageOf(tally))
    if (seeds > 0) out.line(`${String(seeds).padStart(8)}  ${texts.simulator.coverage[event]}`)
  const { seeds, elections, steps, virtualMs, failed } = tally
  const isCanceled = seeds < wanted
  out.line(say.total(seeds, steps, elections, Math.round(virtualMs / 1000), took))
  out.line(say.speed((seeds / took).toFixed(1), hex(tally.hash)))
  const safety = failed.filter(({ kind }) => kind === 'safety')
  const first = safety[0] ?? failed[0]
  if (isCanceled) out.line(say.canceled(seeds, wanted))
  if (first === undefined) out.line(say.held)
  else out.line(say.failed(safety.length, failed.length - safety.length))
  const replayCommand = first === undefined ? null : await explain(first, options, out, isCanceled)
  // Larger or smaller clusters than usual may miss some events by chance.
  const missedGoals = (faults === 'all' && nodes === null ? missedCoverageGoals(tally) : []).map(
    ({ event, covered, least }) =>
      message.simulator.seeds.goal(message.simulator.coverage[event], covered, seeds, least),
  )
  for (const goal of missedGoals) out.line(say.goalMissed(translated(goal)))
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
async function runUntilInterrupted(options: RunSeedsOptions): Promise<SeedTally> {
  const stop = new AbortController()
  using _interrupt = onInterrupt(() => stop.abort())
  return await runSeeds({ ...options, signal: stop.signal })
}

function coverageOf({ coverage }: SeedTally): [CoverageEvent, number][] {
  return COVERAGE_EVENTS.map((event) => [event, coverage[event] ?? 0])
}

/** Runs one seed with a part of its fault schedule, in this thread. */
async function replay({ from, keep, ...planOptions }: SeedOptions): Promise<SeedTally> {
  const tally = emptyTally()
  addResult(tally, await runSimulation(onlyKept(planOf(from, planOptions), keep), judgeHistory))
  return tally
}

/** Prints a failure and the fewest faults found that cause it. @returns the command that replays it */
async function explain(failure: SeedFailure, options: SeedOptions, out: Output, isCanceled: boolean): Promise<string> {
  out.line(say.failure(failure.seed, failure.step, (failure.atMs / 1000).toFixed(3), failure.kind))
  out.line(`  ${failure.detail}`)
  let keep = ''
  if (!isCanceled) {
    const whole = planOf(failure.seed, options)
    const {
      plan,
      failure: replayed,
      runs,
    } = await shrink(onlyKept(whole, options.keep), failure, (smaller) => runSimulation(smaller, judgeHistory))
    out.line(say.shortest(runs, plan.faultSchedule.length, whole.faultSchedule.length, replayed.step))
    for (const fault of plan.faultSchedule) out.line(`  ${describeFault(fault)}`)
    keep = options.faults === 'all' ? ` --keep ${plan.faultSchedule.map(({ id }) => id).join(',') || '0'}` : ''
  }
  const nodes = options.nodes === null ? '' : ` --nodes ${options.nodes}`
  const faults = options.faults === 'all' ? '' : ` --faults ${options.faults}`
  const command = `faultline sim --seeds ${failure.seed}..${failure.seed}${nodes}${faults}${keep}`
  out.line(`  ${command}`)
  return command
}

function describeFault({ id, kind, atMs, forMs, target }: SimulatedFault): string {
  const [at, lasts] = [(atMs / 1000).toFixed(2), (forMs / 1000).toFixed(2)]
  return say.fault(id, at, lasts, kind, typeof target === 'number' ? `n${target + 1}` : target)
}

const onlyKept = (plan: SimulationPlan, keep: readonly number[] | null): SimulationPlan =>
  keep === null ? plan : { ...plan, faultSchedule: plan.faultSchedule.filter(({ id }) => keep.includes(id)) }

/** @throws FaultlineError if `--keep` doesn't fit the other options */
function seedOptions({ seeds: [from, to], faults, nodes: voters, keep }: OptionValues<typeof declared>): SeedOptions {
  const nodes = voters ?? null
  if (keep === undefined) return { from, to, faults, nodes, keep: null }
  if (from !== to) throw usageError(refusal.keepNeedsOne, refusal.selectOne)
  const { length } = planOf(from, { faults, nodes }).faultSchedule
  const unknown = keep.find((id) => id > length)
  if (unknown !== undefined) throw usageError(message.usage.notInteger('--keep', String(unknown), 0, String(length)))
  return { from, to, faults, nodes, keep }
}
