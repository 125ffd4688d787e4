import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { expand } from '@shared/plan/expand'
import { sightOf, type RuleSight } from '@shared/plan/expectations/alert-rules'
import type { ParsedPlan } from '@shared/plan/parse'
import { sortProblems } from '@shared/yaml/syntax'
import { scheduleLines } from '@shared/plan/schedule'
import { peakRatePerS } from '@shared/plan/validation/capacity'
import { hintsOf } from '@shared/plan/validation/hints'
import { parseTemplate } from '@shared/plan/variants/set'
import { ruleText } from '@shared/result/words/alert-text'
import { duration } from '@shared/result/words/numbers'
import type { Systems } from '@shared/descriptions/in-plan'
import { capacityPerS } from '../../lab/probes/capacity'
import { projectIn } from '../../applications/compose/preparation/prepare'
import { EXIT } from '../../setup/exit-codes.mjs'
import { problemLine } from '../output'
import {
  folderOf,
  planArgument,
  planOptions,
  readPlan,
  readPlanWithSets,
  seedFor,
  systemsOf,
  variantNamed,
} from '../plan-file'
import { noteUnknownLinks } from '../projects'
import { type Invocation, form, type Verb } from '../verb'

/** Up to this rate the capacity of the computer is not estimated: every computer that can run a cluster achieves it. */
const SMALL_LOAD_PER_S = 200

const help = texts.help.verbs.plan
const say = texts.commands.plan

const declared = {
  ...planOptions,
  variant: { ...planOptions.variant, help: help.variant },
  seed: { ...planOptions.seed, help: help.seed },
}

type Request = Invocation<string, typeof declared>

export const plan: Verb = {
  example: 'faultline plan check my-plan.yaml',
  forms: [
    form({ action: 'check', help: help.check, argument: planArgument, options: declared, run: check }),
    form({ action: 'expand', help: help.expand, argument: planArgument, options: declared, run: dryRun }),
  ],
}

async function check({ argument: file, options, out }: Request): Promise<number> {
  const [text, systems] = [readPlanWithSets(file, options.set), systemsOf(file)]
  noteUnknownLinks(projectIn(text, folderOf(file), options.variant))
  const { plan: parsed, problems: found, variants } = await checkedPlan(text, systems)
  if (parsed) seedFor(variantNamed(file, variants, options.variant)?.plan ?? parsed, options.seed)
  const problems = parsed ? sortProblems([...found, ...hintsOf(text, systems)]) : found
  for (const problem of problems) out.line(problemLine(file, problem))
  if (parsed) out.line(problems.length === 0 ? say.valid(file) : say.validWithWarnings(file))
  const alerts = parsed ? sightOf(parsed) : []
  for (const alert of alerts) out.line(`  ${sightText(alert)}`)
  out.document({ ok: parsed !== null, problems, alerts })
  return parsed ? EXIT.held : EXIT.usage
}

/**
 * Checks the plan, and for high rates also against the capacity of this computer. Estimating that takes some tenths of
 * a second.
 */
async function checkedPlan(text: string, systems: Systems): Promise<ParsedPlan> {
  const checked = parseTemplate(text, systems)
  if (!checked.plan || peakRatePerS(checked.plan) <= SMALL_LOAD_PER_S) return checked
  return parseTemplate(text, systems, await capacityPerS(checked.plan.cluster.nodes.length))
}

function sightText({ slo, rule, severity, sees_outage_ms, blind }: RuleSight): string {
  const name = say.alert(slo, severity, translated(ruleText(rule)))
  return sees_outage_ms === null
    ? say.blind(name, translated(blind ?? ''))
    : say.detects(name, duration(sees_outage_ms))
}

async function dryRun({ argument: file, options: { set, seed, variant }, out }: Request): Promise<number> {
  const { plan: parsed } = readPlan(file, set, variant)
  const schedule = expand(parsed, seedFor(parsed, seed))
  out.line(say.heading(translated(parsed.title), schedule.seed, schedule.duration_ms / 1000))
  if (schedule.earliest_end_ms !== undefined) out.line(texts.recovering.mayEndFrom(schedule.earliest_end_ms))
  if (schedule.warm_up_delay_ms_max !== undefined) out.line(texts.warming.mayDelay(schedule.warm_up_delay_ms_max))
  for (const line of ['', ...scheduleLines(schedule)]) out.line(translated(line))
  out.document(schedule)
  return EXIT.held
}
