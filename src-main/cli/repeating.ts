/** Runs a repeat with its progress on the terminal. `run --repeat`, `gate` and `baseline` use it. */
import { repeatWords as say } from '@shared/languages'
import { message } from '@shared/languages/message'
import type { Plan } from '@shared/plan/plan'
import type { RepeatModel } from '@shared/result/studies/repeat'
import type { Tally } from '@shared/vocabulary/studies'
import type { Archive } from '../run/archive/archive'
import { type RepeatRequest, repeatStudy } from '../studies/repeat/repeat'
import { seedsFor } from '../studies/conditions'
import { note, type Output } from './output'
import { readPlanToRun } from './projects'
import { performStudy } from './studying'
import { usageError } from './values'

interface Request extends Pick<RepeatRequest, 'isNew' | 'extended' | 'allowConcurrent'> {
  text: string
  plan: Plan
  /** the seed of the first run */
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
  const { seeds, leftOut } = seedsFor([plan], seed, count)
  if (leftOut.length > 0) note(say.leftOut(leftOut))
  const { store, data } = archive
  const { id } = await performStudy<Tally>(
    (listener) => repeatStudy({ ...request, ...listener, plan, planText: text, seeds, store, data }),
    { plan, print: out.line, isVerbose },
  )
  return (await archive.repeat(id))!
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
  options: Parameters<typeof readPlanToRun>[1],
): Promise<NamedPlan[]> {
  const plans: NamedPlan[] = []
  for (const name of names) {
    const { text, plan } = await readPlanToRun(name, options)
    const same = plans.find((other) => other.plan.title === plan.title)
    if (same) throw usageError(message.input.sameTitle(same.name, name, plan.title), message.input.ownTitles)
    plans.push({ name, text, plan })
  }
  return plans
}
