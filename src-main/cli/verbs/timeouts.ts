import { resolve } from 'node:path'
import { texts } from '@shared/languages'
import { isUsable } from '@shared/run/evidence'
import type { Report } from '@shared/run/report'
import { requireOutput } from '../../files/write'
import { checkedPlan, timeoutsPlanText } from '../../plans/system-plan'
import { RUN_FILES } from '../../run/files'
import { EXIT } from '../../setup/exit-codes.mjs'
import { oneWord, optional, repeatable } from '../options'
import { verboseOption } from '../progress'
import { referenceOf, systemNamed } from '../projects'
import { readySystem } from '../ready-system'
import { reportOptions, runOnce } from '../single-run'
import { trustOption, trustSystemOf } from '../trust'
import { waitOption } from '../turn'
import { listOf, path, text as anyText } from '../values'
import { verb } from '../verb'

const say = texts.timeouts.verb

export const timeouts = verb({
  example: 'faultline timeouts shop --longest 10s --out /tmp/timeouts',
  notes: say.notes,
  argument: oneWord('SYSTEM', texts.callReport.verb.argument),
  options: {
    longest: optional(anyText('TIME'), say.longest),
    only: optional(listOf(anyText('REQUEST')), texts.callReport.verb.only),
    set: repeatable(anyText('NAME=VALUE'), say.set),
    out: optional(path('DIR'), say.out),
    ...reportOptions,
    verbose: verboseOption,
    wait: waitOption,
    trust: trustOption,
  },
  async run({ argument: name, options, out }) {
    if (options.out !== undefined) requireOutput(options.out, 'result', RUN_FILES)
    const set = [
      ...options.set,
      ...(options.only === undefined ? [] : [`timeouts.requests=${JSON.stringify(options.only)}`]),
      ...(options.longest === undefined ? [] : [`timeouts.longest=${JSON.stringify(options.longest)}`]),
    ]
    const planTextOf = (system: string): string => timeoutsPlanText({ system, set }, resolve('.'))
    const system = await readySystem(referenceOf(systemNamed(name)), planTextOf, options, out)
    const { text, plan } = checkedPlan(planTextOf(system), resolve('.'))
    await trustSystemOf(plan, options.trust)
    return runOnce({ text, plan, seed: plan.seed, conclude }, options, out)
  },
})

/** A measurement has succeeded whatever it has flagged. */
function conclude(report: Report): { document: object; exit: number } {
  const { run, summary, end, valid, timeouts: measured } = report
  const isConclusive = isUsable(report) && measured!.inconclusive === null
  return { document: { run, summary, end, valid, ...measured }, exit: isConclusive ? EXIT.held : EXIT.inconclusive }
}
