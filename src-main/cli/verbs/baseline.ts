import { resolve } from 'node:path'
import { FaultlineError } from '@shared/failure'
import { gateWords } from '@shared/languages'
import { shipped } from '@shared/languages/shipped'
import { REPEATS_MAX } from '@shared/run/repeat'
import { Archive } from '../../engine/archive'
import { baselineOf, formatBaselines, requireEvidence } from '../../engine/repeat/baseline'
import { requireOutputFile, writeOutputFile } from '../../output/write'
import { EXIT } from '../../setup/exit-codes.mjs'
import { note } from '../output'
import { setHelp } from '../plan-file'
import { readPlans, repeatRuns } from '../repeating'
import { trustHelp } from '../trust'
import { required, wholeNumber } from '../values'
import type { Verb } from '../verb'

/** With fewer runs, the chance values of the baseline would decide about the changes. */
const RUNS = 20

export const baseline: Verb = {
  name: 'baseline',
  usage: 'save PLAN… --out FILE [--repeat N] [--trust]',
  summary: 'measure plans for later gates',
  example: 'faultline baseline save plans/*.yaml --out baseline.json',
  words: [2, 100],
  actions: ['save'],
  accepts: ['plan'],
  help: [
    '  --out FILE           replaces FILE, which accepts its values as the new baseline',
    `  --repeat N           number of runs for each plan (default ${RUNS})`,
    setHelp,
    trustHelp,
  ].join('\n'),
  async run({ positionals: [action, ...files], values, sets, out }) {
    if (action !== 'save') throw new FaultlineError('usage', `Unknown action "${action}".`, 'Valid values: save.')
    const file = resolve(required(values, 'out', 'Name the file for the baseline, such as baseline.json.'))
    const count = wholeNumber('--repeat', values['repeat'] ?? RUNS, 1, REPEATS_MAX)
    const plans = await readPlans(files, sets, values['trust'] === true)
    requireOutputFile(file, 'baseline')
    using archive = await Archive.open()
    const saved = []
    for (const { text, plan } of plans) {
      const model = await repeatRuns({ text, plan, seed: plan.seed, count }, archive, out)
      const { end, runs, usable } = model.result
      if (end === 'CANCELED') {
        note('No baseline was written. The same command continues.\n')
        return EXIT.canceled
      }
      requireEvidence(model.result)
      out.line(gateWords.saving.used(shipped(plan.title), usable, count))
      saved.push({ usable, values: baselineOf(model, (await archive.model(runs[0]!.run)).report.host) })
    }
    const written = writeOutputFile(file, 'baseline', formatBaselines(saved.map((one) => one.values)))
    out.line(`Baseline: ${written}`)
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
}
