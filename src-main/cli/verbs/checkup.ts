import { join, resolve } from 'node:path'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { repeatFormatNames } from '@shared/result/formats'
import { describeCheckup, roughTime } from '@shared/checkup/document/checkup'
import { isExpected } from '@shared/checkup/harm'
import { localTime } from '@shared/result/words/numbers'
import type { Checkup } from '@shared/checkup/checkup'
import { batteryOf } from '../../checkup/battery'
import type { Examined } from '../../checkup/design'
import { TIMEOUTS_ID } from '../../checkup/experiments/experiment'
import { Archive } from '../../run/archive/archive'
import {
  checkupPlanText,
  checkupStudy,
  examineSystem,
  listCheckups,
  previewCheckup,
  usableRemedies,
} from '../../checkup/checkups'
import { asRecheck } from '../../checkup/history'
import { findingDrills } from '../../drills/findings'
import { dataFolder } from '../../lab/processes/paths'
import { projectIn } from '../../applications/compose/preparation/prepare'
import { requireOutput } from '../../files/write'
import type { ModelOf } from '../../report/checkup-page'
import { renderCheckup } from '../../report/formats'
import { CHECKUP_FILES, saveCheckup } from '../../report/save-checkup'
import { EXIT } from '../../setup/exit-codes.mjs'
import type { Store } from '../../store/store'
import { checkupProgress } from '../checkup-progress'
import { checkupSummary } from '../checkup-summary'
import { exporter, exportOptions } from '../export'
import { aligned } from '../layout'
import { flag, optional, repeatable, words } from '../options'
import { note, type Output } from '../output'
import { verboseOption } from '../progress'
import { noteUnknownLinks, referenceOf, systemNamed } from '../projects'
import { readySystem } from '../ready-system'
import { checkRecheckOptions, listWeaknesses, recheckHints, summaryOfRecheck, weaknessesToRecheck } from '../recheck'
import { performStudy } from '../studying'
import { trustOption, trustSystemOf } from '../trust'
import { takeTurn, waitOption } from '../turn'
import { listOf, path, text as anyText, timeLimit } from '../values'
import { verb } from '../verb'

const { verb: say, screen } = texts.checkups
const { terminal, options: help } = texts.checkupReport

interface Exported {
  result: Checkup
  modelOf: ModelOf
}

export const checkup = verb({
  example: 'faultline checkup compose.yaml --out /tmp/checkup',
  notes: say.notes,
  argument: words('SYSTEM [WEAKNESS…]', [0, Infinity], texts.recheck.verb.words(say.argument)),
  options: {
    set: repeatable(anyText('NAME=VALUE'), say.set),
    only: optional(listOf(anyText('PATTERN')), say.only),
    budget: optional(timeLimit, help.budget),
    strict: flag(help.strict),
    list: flag(say.list),
    again: flag(texts.recheck.verb.again),
    weaknesses: flag(texts.recheck.verb.weaknesses),
    new: flag(texts.help.verbs.compare.new),
    out: optional(path('DIR'), say.out),
    ...exportOptions(repeatFormatNames),
    verbose: verboseOption,
    wait: waitOption,
    trust: trustOption,
  },
  async run({ argument: [name, ...names], options, out }) {
    checkRecheckOptions(name, names, options)
    if (name === undefined) return listRecorded(out)
    if (options.out !== undefined && !options.list) requireOutput(options.out, 'result', CHECKUP_FILES)
    const named = referenceOf(systemNamed(name))
    if (options.weaknesses) return listWeaknesses({ system: named, set: options.set }, out)
    const asked = options.again ? await weaknessesToRecheck({ system: named, set: options.set }, names, out) : null
    if (asked?.length === 0) return EXIT.held
    const planTextOf = (system: string): string => checkupPlanText({ system, set: options.set }, resolve('.'))
    const system = options.list ? named : await readySystem(named, planTextOf, options, out)
    const subject = { system, set: options.set, only: [...(options.only ?? [])], budgetMs: options.budget }
    const whole = await examineSystem(subject, resolve('.'), dataFolder())
    const examined = asked ? asRecheck(whole, asked) : whole
    if (options.list) return listExperiments(examined, out)
    await trustSystemOf(examined.plan, options.trust)
    const exportTo = await exporter(
      options,
      repeatFormatNames,
      (done: Exported, format, print) => renderCheckup(done.result, format, print, done.modelOf),
      'result',
    )
    using _turn = await takeTurn(examined.plan.title, options, { lengthMs: previewCheckup(examined).expectedMs })
    using archive = await Archive.open()
    const { store, data } = archive
    const remedies = await usableRemedies(examined)
    const { id, result } = await performStudy<Checkup>(
      (listener) =>
        checkupStudy({ ...examined, isStrict: options.strict }, remedies, {
          ...listener,
          store,
          data,
          isNew: options.new,
        }),
      { plan: examined.plan, print: note, isVerbose: options.verbose, ...checkupProgress },
    )
    const dir = options.out ?? join(data.runs, id)
    const modelOf: ModelOf = (run) => archive.model(run)
    const [json, report] = await saveCheckup(result, dir, modelOf)
    const exported = await exportTo({ result, modelOf }, result.title, id, dir)
    const files = [...(options.out === undefined ? [] : [json!]), ...exported, terminal.report(report!)]
    if (asked) out.line([summaryOfRecheck(describeCheckup(result)), ...files].join('\n'))
    else out.line(checkupSummary(result, [...files, ...nextCommands(result, store)]))
    out.document(result)
    return exitOf(result)
  },
})

const exitOf = ({ end, answer }: Checkup): number =>
  end === 'CANCELED' ? EXIT.canceled : { passed: EXIT.held, failed: EXIT.notHeld, open: EXIT.inconclusive }[answer]

function nextCommands(result: Checkup, store: Store): string[] {
  const { checkup: id, end, left_out } = result
  const playable = findingDrills(store, id).findIndex((one) => 'text' in one && !isExpected(one.weakness))
  return [
    terminal.show(id),
    ...(playable >= 0 ? [texts.ownDrills.finding.hint(id, playable + 1)] : []),
    ...recheckHints(result),
    ...(end === 'CANCELED' ? [say.continue] : []),
    ...(left_out ? [help.largerBudget] : []),
  ]
}

function listExperiments(examined: Examined, out: Output): void {
  const { experiments, durationMs, expectedMs } = previewCheckup(examined)
  const battery = batteryOf(examined.plan)
  const isDefault = examined.subject.only.length === 0 && !examined.subject.again
  out.line(aligned(experiments.map(({ id, name }) => [id, translated(name)])).join('\n'))
  out.line(`\n${screen.about(experiments.length, roughTime(expectedMs))}`)
  out.line(experiments.some(({ id }) => id === TIMEOUTS_ID) && isDefault ? help.decided : help.order)
  if (isDefault && battery.some(({ onlyIfNamed }) => onlyIfNamed)) out.line(help.fewOf(battery.length))
  const project = projectIn(examined.text, resolve('.'))
  noteUnknownLinks(project)
  if (project?.description.compose!.isSurveyed === false) note(help.guessed)
  out.document({ experiments, duration_ms: durationMs, expected_ms: expectedMs })
}

async function listRecorded(out: Output): Promise<void> {
  using archive = await Archive.open()
  const checkups = listCheckups(archive.store)
  const rows = checkups.map((one) => [
    one.checkup,
    localTime(one.started),
    one.title,
    translated(one.summary ?? screen.cutOff),
  ])
  out.line(rows.length === 0 ? say.none : aligned(rows).join('\n'))
  out.document({ checkups })
}
