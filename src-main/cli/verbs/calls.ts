import { resolve } from 'node:path'
import { texts } from '@shared/languages'
import { RUN_FILES } from '../../run/files'
import { callByCallPlanText, checkedPlan } from '../../plans/system-plan'
import { requireOutput } from '../../files/write'
import { oneWord, optional, repeatable } from '../options'
import { verboseOption } from '../progress'
import { referenceOf, systemNamed } from '../projects'
import { readySystem } from '../ready-system'
import { reportOptions, runOnce } from '../single-run'
import { trustOption, trustSystemOf } from '../trust'
import { waitOption } from '../turn'
import { listOf, path, text as anyText } from '../values'
import { verb } from '../verb'

const say = texts.callReport.verb

export const calls = verb({
  example: 'faultline calls ticket-shop --only order --out /tmp/calls',
  notes: say.notes,
  argument: oneWord('SYSTEM', say.argument),
  options: {
    set: repeatable(anyText('NAME=VALUE'), say.set),
    only: optional(listOf(anyText('REQUEST')), say.only),
    budget: optional(anyText('TIME'), say.budget),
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
      ...(options.only === undefined ? [] : [`callByCall.requests=${JSON.stringify(options.only)}`]),
      ...(options.budget === undefined ? [] : [`callByCall.budget.time=${JSON.stringify(options.budget)}`]),
    ]
    const planTextOf = (system: string): string => callByCallPlanText({ system, set }, resolve('.'))
    const system = await readySystem(referenceOf(systemNamed(name)), planTextOf, options, out)
    const { text, plan } = checkedPlan(planTextOf(system), resolve('.'))
    await trustSystemOf(plan, options.trust)
    return runOnce({ text, plan, seed: plan.seed }, options, out)
  },
})
