/** The file with the baseline of a gate, and whether it can be compared with runs on this computer. */
import { z } from 'zod'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Message, Text } from '@shared/languages/text'
import type { Plan } from '@shared/plan/plan'
import { planDifferences } from '@shared/plan/variants/difference'
import { expectationName } from '@shared/result/outcome'
import type { RepeatModel } from '@shared/result/studies/repeat'
import { isMost, isProof } from '@shared/run/evidence'
import type { Host } from '@shared/run/report'
import type { GateBaseline } from '@shared/run/studies/gate'
import type { Repeat } from '@shared/run/studies/repeat'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { jsonOf } from '@shared/text'
import { hostWith } from '../../run/host'
import { locateSystem } from '../../systems'

const say = message.gates

const VERSION = 1

const name = z.string().optional()
const expectation = z.object({
  metric: z.string(),
  fault: name,
  during: name,
  phase: name,
  op: name,
  group: name,
  link: name,
  slo: name,
  check: name,
  values: z.array(z.number().nullable()),
  seeds: z.array(z.number()).optional(),
  failures: z.object({ above_ms: z.number(), least_share: z.number(), most_share: z.number() }).optional(),
})
const format = z.object({
  baseline: z.literal(VERSION),
  plans: z.array(
    z.object({
      title: z.string(),
      saved: z.string(),
      host: z.object({ os: z.string(), cpu: z.string(), cores: z.number(), system: name }),
      planText: z.string(),
      expectations: z.array(expectation),
    }),
  ),
})

/** @throws FaultlineError unless a gate could rely on these runs */
export function requireEvidence({ title, repeat, end, usable, planned, problem, expectations, faults }: Repeat): void {
  const refuse = (code: 'violated' | 'inconclusive', reason: Message): never => {
    throw new FaultlineError(code, say.saving.refused(title, reason), say.errors.showRuns(repeat))
  }
  const violated = expectations
    .filter((one) => one.missed > 0 && isProof(one))
    .map((one) => expectationName(one, faults))
  if (violated.length > 0) refuse('violated', say.saving.violated(violated))
  if (!isMost(usable, planned)) refuse('inconclusive', say.tooFew(usable, planned, problem))
  if (end !== 'COMPLETED') refuse('inconclusive', say.stopped(problem))
}

export function baselineOf({ result, planText }: RepeatModel, { os, cpu, cores, system }: Host): GateBaseline {
  return {
    title: result.title,
    saved: new Date().toISOString(),
    host: { os, cpu, cores, ...(system !== undefined && { system }) },
    planText,
    expectations: result.expectations.map(
      ({ metric, fault, during, phase, op, group, slo, check, link, values, seeds, failures }) => ({
        metric,
        fault,
        during,
        phase,
        op,
        group,
        slo,
        check,
        link,
        values,
        seeds,
        failures,
      }),
    ),
  }
}

export const formatBaselines = (plans: readonly GateBaseline[]): string =>
  `${JSON.stringify({ baseline: VERSION, plans }, null, 2)}\n`

/** @throws FaultlineError if this is no baseline */
export function parseBaselines(text: string, file: string): GateBaseline[] {
  const read = format.safeParse(jsonOf(text))
  if (read.success) return read.data.plans as GateBaseline[]
  throw new FaultlineError('usage', say.errors.notABaseline(file), say.errors.saveOne)
}

/** Sections that decide what is measured. The cluster's settings may differ: a gate finds out what they change. */
const MEASURED = /^(load|phases|timeline|monkey|slos|callByCall|timeouts|cluster\.system)\b/

/**
 * Finds the baseline of a plan.
 *
 * @returns null if there is none; notes say why, and what else a person should know
 * @throws FaultlineError if it was measured under other conditions
 */
export async function baselineFor(
  { plan, text }: { plan: Plan; text: string },
  baselines: readonly GateBaseline[],
  onNote: (text: Message) => void,
): Promise<GateBaseline | null> {
  const found = baselines.findLast(({ title }) => title === plan.title)
  if (!found) {
    onNote(say.noBaseline(plan.title))
    return null
  }
  const here = hostWith('', (await locateSystem(plan.cluster)).name)
  const refused = (field: Text, then: Text, now: Text): never => {
    throw new FaultlineError('usage', say.differs(plan.title, field, then, now), say.errors.saveAnother)
  }
  const kernel = (os: string): string => os.split(' ')[0]!
  if (kernel(found.host.os) !== kernel(here.os)) refused(say.fields.os, found.host.os, here.os)
  if (found.host.cores !== here.cores) refused(say.fields.cores, String(found.host.cores), String(here.cores))
  if (found.host.system !== here.system)
    refused(say.fields.system, found.host.system ?? say.absent, here.system ?? say.absent)
  for (const { path, values } of planDifferences([found.planText, text], noDescriptions))
    if (MEASURED.test(path)) refused(`\`${path}\``, values[0] ?? say.absent, values[1] ?? say.absent)
  if (found.host.cpu !== here.cpu) onNote(say.otherProcessor(found.host.cpu, here.cpu))
  return found
}
