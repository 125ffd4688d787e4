import { resolve } from 'node:path'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { findChanges } from '@shared/result/timeouts/changes'
import { conclusiveTimeouts } from '@shared/result/timeouts/headline'
import type { Report } from '@shared/run/report'
import { requireOutput } from '../../files/write'
import { checkedPlan, timeoutsPlanText } from '../../plans/system-plan'
import { RUN_FILES } from '../../run/files'
import { EXIT } from '../../setup/exit-codes.mjs'
import { changesText, readEarlierTimeouts } from '../earlier-timeouts'
import { oneWord, optional, repeatable } from '../options'
import { verboseOption } from '../progress'
import { referenceOf, systemNamed } from '../projects'
import { readySystem } from '../ready-system'
import { type Conclusion, reportOptions, runOnce } from '../single-run'
import { compareValues, latencySettings, statedLatencies, valueOptions } from '../timeout-values'
import { trustOption, trustSystemOf } from '../trust'
import { waitOption } from '../turn'
import { listOf, path, text as anyText, usageError } from '../values'
import { verb } from '../verb'

const say = texts.timeouts.verb

export const timeouts = verb({
  example: 'faultline timeouts shop --longest 10s --out /tmp/timeouts',
  notes: say.notes,
  argument: oneWord('SYSTEM', texts.callReport.verb.argument),
  options: {
    longest: optional(anyText('TIME'), say.longest),
    only: optional(listOf(anyText('REQUEST')), texts.callReport.verb.only),
    ...valueOptions,
    set: repeatable(anyText('NAME=VALUE'), say.set),
    out: optional(path('DIR'), say.out),
    against: optional(anyText('FILE|RUN'), texts.timeoutReport.changes.option),
    ...reportOptions,
    verbose: verboseOption,
    wait: waitOption,
    trust: trustOption,
  },
  async run({ argument: name, options, out }) {
    const latencies = latencySettings(statedLatencies(options))
    if (options.out !== undefined && options.link === undefined) requireOutput(options.out, 'result', RUN_FILES)
    if (options.link !== undefined && options.against !== undefined)
      throw usageError(message.timeoutValues.errors.notAgainst)
    const { against } = options
    const earlier = against === undefined ? null : await readEarlierTimeouts(against)
    const compare = (report: Report): Conclusion => {
      const measured = conclusiveTimeouts(report)
      const changes = measured && findChanges(earlier!, measured)
      out.line(`\n${changesText(changes, against!)}`)
      const { document, exit } = conclude(report)
      return { document: { ...document, changes }, exit: changes?.length ? EXIT.notHeld : exit }
    }
    const set = [
      ...options.set,
      ...(options.only === undefined ? [] : [`timeouts.requests=${JSON.stringify(options.only)}`]),
      ...(options.longest === undefined ? [] : [`timeouts.longest=${JSON.stringify(options.longest)}`]),
    ]
    const planTextOf = (system: string, more: string[] = []): string =>
      timeoutsPlanText({ system, set: [...set, ...more] }, resolve('.'))
    const system = await readySystem(referenceOf(systemNamed(name)), planTextOf, options, out)
    if (options.link !== undefined) return compareValues((more) => planTextOf(system, more), options, out)
    const { text, plan } = checkedPlan(planTextOf(system, latencies), resolve('.'))
    await trustSystemOf(plan, options.trust)
    return runOnce({ text, plan, seed: plan.seed, conclude: earlier ? compare : conclude }, options, out)
  },
})

/** A measurement has succeeded whatever it has flagged. */
function conclude(report: Report): Conclusion {
  const { run, summary, end, valid, timeouts: measured } = report
  const isConclusive = conclusiveTimeouts(report) !== null
  return { document: { run, summary, end, valid, ...measured }, exit: isConclusive ? EXIT.held : EXIT.inconclusive }
}
