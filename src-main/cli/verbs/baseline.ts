import { gateWords, texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { REPEATS_MAX } from '@shared/plan/variants/run-comparison'
import { Archive } from '../../run/archive/archive'
import { baselineOf, formatBaselines, requireEvidence } from '../../studies/repeat/baseline'
import { requireOutputFile, writeOutputFile } from '../../files/write'
import { EXIT } from '../../setup/exit-codes.mjs'
import { flag, required, withDefault, words } from '../options'
import { note } from '../output'
import { planOptions } from '../plan-file'
import { verboseOption } from '../progress'
import { readPlans, repeatRuns } from '../repeating'
import { trustOption } from '../trust'
import { takeTurn, waitOption } from '../turn'
import { integer, path } from '../values'
import { verb } from '../verb'

/** With fewer runs, the chance values of the baseline would decide about the changes. */
const RUNS = 20

const help = texts.help.verbs.baseline
const say = texts.commands.baseline

export const baseline = verb({
  example: 'faultline baseline save plans/*.yaml --out baseline.json',
  action: 'save',
  help: help.save,
  argument: words('PLAN…', [1, 99], texts.help.options.plans, 'plan'),
  options: {
    out: required(path('FILE'), help.out),
    repeat: withDefault(integer(1, REPEATS_MAX), RUNS, help.repeat),
    new: flag(texts.help.verbs.compare.new),
    set: planOptions.set,
    verbose: verboseOption,
    wait: waitOption,
    trust: trustOption,
  },
  async run({ argument: files, options: { out: file, repeat: count, new: isNew, set, verbose, wait, trust }, out }) {
    const plans = await readPlans(files, { set, trust, wait })
    requireOutputFile(file, 'baseline')
    using _turn = await takeTurn(plans[0]!.plan.title, { wait })
    using archive = await Archive.open()
    const saved = []
    for (const { text, plan } of plans) {
      const model = await repeatRuns({ text, plan, seed: plan.seed, count, isNew, isVerbose: verbose }, archive, out)
      const { end, runs, usable } = model.result
      if (end === 'CANCELED') {
        note(say.notWritten)
        return EXIT.canceled
      }
      requireEvidence(model.result)
      out.line(gateWords.saving.used(translated(plan.title), usable, count))
      saved.push({ usable, values: baselineOf(model, (await archive.model(runs[0]!.run)).report.host) })
    }
    const written = writeOutputFile(file, 'baseline', formatBaselines(saved.map((one) => one.values)))
    out.line(say.written(written))
    out.document({
      baseline: written,
      plans: saved.map(({ usable, values: { title, expectations } }) => ({
        title,
        runs: usable,
        planned: count,
        expectations: expectations.length,
      })),
    })
    return EXIT.held
  },
})
