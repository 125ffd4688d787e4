/** Runs a repeat with its progress on the terminal. `run --repeat`, `gate` and `baseline` use it. */
import { FaultlineError } from '@shared/failure'
import { repeatWords as say } from '@shared/languages'
import { planDurationMs, runsMs } from '@shared/plan/phases'
import type { Plan } from '@shared/plan/plan'
import { duration } from '@shared/result/numbers'
import { summaryOf } from '@shared/result/outcome'
import type { RepeatModel } from '@shared/result/repeat'
import type { Archive } from '../engine/archive'
import { RepeatRun, type RepeatRequest, seedsFor } from '../engine/repeat/repeat-run'
import { onInterrupt } from './interrupt'
import { note, type Output } from './output'
import { readPlan } from './plan-file'
import { Progress } from './progress'
import { trustSystemOf } from './trust'

interface Request extends Pick<RepeatRequest, 'isNew' | 'extended' | 'allowConcurrent'> {
  text: string
  plan: Plan
  /** of the first run */
  seed: number
  count: number
}

const noteLine = (line: string): void => note(`${line}\n`)

/** Performs all runs, or those until a person stops them. @throws FaultlineError when they can't begin */
export async function repeatRuns(
  { text, plan, seed, count, ...request }: Request,
  archive: Archive,
  out: Output,
): Promise<RepeatModel> {
  const { seeds, leftOut } = seedsFor(plan, seed, count)
  if (leftOut.length > 0) noteLine(say.leftOut(leftOut))
  using progress = new Progress(out.line, plan)
  const isTerminal = process.stderr.isTTY
  const repeat = new RepeatRun({
    ...request,
    plan,
    planText: text,
    seeds,
    store: archive.store,
    data: archive.data,
    onNote: noteLine,
    onStep: (step) => progress.step(step),
    onFrame: (frame) => void (isTerminal && progress.frame(frame)),
    onResult: (report) => {
      progress.erase()
      out.line(say.ended(seeds.indexOf(report.plan.seed) + 1, seeds.length, report.plan.seed, summaryOf(report)))
    },
  })
  using _ = onInterrupt((reason) => {
    noteLine(`\nStopping the run (${reason}) and cleaning up.`)
    repeat.stop('person')
  })
  await repeat.begin()
  out.line(say.estimate(repeat.missing, duration(runsMs(planDurationMs(plan), repeat.missing))))
  await repeat.execute()
  return (await archive.repeat(repeat.id))!
}

export interface NamedPlan {
  /** as on the command line */
  name: string
  text: string
  plan: Plan
}

/** Reads several plans. Their titles identify them, so they have to differ. @throws FaultlineError */
export async function readPlans(
  names: readonly string[],
  sets: readonly string[],
  isTrusted: boolean,
): Promise<NamedPlan[]> {
  const plans: NamedPlan[] = []
  for (const name of names) {
    const { text, plan } = readPlan(name, sets)
    const same = plans.find((other) => other.plan.title === plan.title)
    if (same)
      throw new FaultlineError(
        'usage',
        `${same.name} and ${name} have the same title: "${plan.title}".`,
        'Give each plan a title of its own.',
      )
    await trustSystemOf(plan, isTrusted)
    plans.push({ name, text, plan })
  }
  return plans
}
