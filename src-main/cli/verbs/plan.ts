import { FaultlineError } from '@shared/failure'
import { sightOf, type RuleSight } from '@shared/plan/alert-rules'
import { peakRatePerS } from '@shared/plan/capacity'
import { expand } from '@shared/plan/expand'
import type { ParsedPlan } from '@shared/plan/parse'
import { scheduleLines } from '@shared/plan/schedule'
import { parseTemplate } from '@shared/plan/set'
import { duration } from '@shared/result/numbers'
import type { Systems } from '@shared/system/in-plan'
import { capacityPerS } from '../../engine/probes/capacity'
import { EXIT } from '../../setup/exit-codes.mjs'
import { problemLine } from '../output'
import { readPlan, readPlanText, seedFor, setHelp, systemsOf } from '../plan-file'
import type { Verb, VerbArguments } from '../verb'

/** Up to this rate the capacity of the computer is not estimated: every computer that can run a cluster achieves it. */
const SMALL_LOAD_PER_S = 200

export const plan: Verb = {
  name: 'plan',
  usage: 'check FILE [--set PATH=VALUE] | expand FILE [--set PATH=VALUE] [--variant NAME] [--seed N]',
  summary: 'check a plan, or show the exact calls that it will make without running it',
  example: 'faultline plan check my-plan.yaml',
  words: [2, 2],
  actions: ['check', 'expand'],
  accepts: ['plan'],
  help: [
    '  check FILE           list errors with their positions, and suggest fixes',
    '  expand FILE          dry run: print when each fault is injected, and with which calls',
    '  FILE                 a file, a plan that ships, or - for standard input',
    setHelp,
    '  --variant NAME       expand the plan with the values of this variant',
    "  --seed N             expand with this seed instead of the plan's",
  ].join('\n'),
  async run(args) {
    const [action, file] = args.positionals as [string, string]
    switch (action) {
      case 'check':
        return check(file, args)
      case 'expand':
        return dryRun(file, args)
      default:
        throw new FaultlineError(
          'usage',
          `Unknown action "plan ${action}".`,
          'The actions are "plan check FILE" and "plan expand FILE".',
        )
    }
  },
}

async function check(file: string, { sets, out }: VerbArguments): Promise<number> {
  const { plan: parsed, problems } = await checkedPlan(readPlanText(file, sets), systemsOf(file))
  for (const problem of problems) out.line(problemLine(file, problem))
  if (parsed) out.line(`${file}: ${problems.length === 0 ? 'valid' : 'valid, with warnings'}`)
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
  const checked = parseTemplate(text, undefined, systems)
  if (!checked.plan || peakRatePerS(checked.plan) <= SMALL_LOAD_PER_S) return checked
  return parseTemplate(text, await capacityPerS(checked.plan.cluster.nodes.length), systems)
}

function sightText({ slo, rule, severity, sees_outage_ms, blind }: RuleSight): string {
  const sees =
    sees_outage_ms === null ? `can't fire: ${blind}` : `detects a full outage after ${duration(sees_outage_ms)}`
  return `alert on ${slo}, ${severity}, ${rule}: ${sees}`
}

function dryRun(file: string, { values: { seed, variant }, sets, out }: VerbArguments): number {
  const { plan: parsed } = readPlan(file, sets, variant)
  const schedule = expand(parsed, seedFor(parsed, seed))
  out.line(`${parsed.title} · seed ${schedule.seed} · ${schedule.duration_ms / 1000} s`)
  for (const line of ['', ...scheduleLines(schedule)]) out.line(line)
  out.document(schedule)
  return EXIT.held
}
