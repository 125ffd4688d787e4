/** Runs a repeat with its progress on the terminal. `run --repeat`, `gate` and `baseline` use it. */
import { repeatWords as say, texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { translated } from '@shared/languages/translated'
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
import { usageError } from './values'

interface Request extends Pick<RepeatRequest, 'isNew' | 'extended' | 'allowConcurrent'> {
  text: string
  plan: Plan
  /** of the first run */
  seed: number
  count: number
  isVerbose: boolean
}

/** Performs all runs, or those until a person stops them. @throws FaultlineError when they can't begin */
export async function repeatRuns(
  { text, plan, seed, count, isVerbose, ...request }: Request,
  archive: Archive,
  out: Output,
): Promise<RepeatModel> {
  const { seeds, leftOut } = seedsFor(plan, seed, count)
  if (leftOut.length > 0) note(say.leftOut(leftOut))
  using progress = new Progress(out.line, plan, isVerbose ? 'log' : 'none')
  const repeat = new RepeatRun({
    ...request,
    plan,
    planText: text,
    seeds,
    store: archive.store,
    data: archive.data,
    ...progress.listener,
    onNote: (text) => note(translated(text)),
    onResult: (report) => {
      progress.line(
        say.ended(seeds.indexOf(report.plan.seed) + 1, seeds.length, report.plan.seed, translated(summaryOf(report))),
      )
    },
  })
  using _ = onInterrupt((reason) => {
    note(`\n${texts.commands.run.stopping(reason)}`)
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
    if (same) throw usageError(message.input.sameTitle(same.name, name, plan.title), message.input.ownTitles)
    await trustSystemOf(plan, isTrusted)
    plans.push({ name, text, plan })
  }
  return plans
}
