import { join, resolve } from 'node:path'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { repeatFormatNames } from '@shared/result/formats'
import { describeCheckup, roughTime } from '@shared/checkup/document/checkup'
import { verdictOf } from '@shared/checkup/document/weaknesses'
import { localTime } from '@shared/result/words/numbers'
import { isDisturbed } from '@shared/run/evidence'
import type { Checkup } from '@shared/checkup/checkup'
import type { StudyRun } from '@shared/run/studies/study'
import { leavesUnverified } from '../../checkup/blind-spots'
import type { Examined } from '../../checkup/design'
import { countsOf, doubtOf, isClean, isUnexercised, wasNoticed } from '../../checkup/findings'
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
import { exporter, exportOptions } from '../export'
import { aligned } from '../layout'
import { flag, optional, repeatable, words } from '../options'
import { note, type Output } from '../output'
import { verboseOption } from '../progress'
import { noteUnknownLinks, referenceOf, displayPath, systemNamed } from '../projects'
import { readySystem } from '../ready-system'
import { checkRecheckOptions, listWeaknesses, noteRecheck, summaryOfRecheck, weaknessesToRecheck } from '../recheck'
import { type News, performStudy } from '../studying'
import { linesOf, summaryOfDocument } from '../summary'
import { trustOption, trustSystemOf } from '../trust'
import { takeTurn, waitOption } from '../turn'
import { listOf, path, text as anyText, timeLimit } from '../values'
import { verb } from '../verb'

const { verb: say, page, screen } = texts.checkups
const { progress, weakness, options: help } = texts.checkupReport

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
    using _turn = await takeTurn(examined.plan.title, options)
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
      { plan: examined.plan, print: note, isVerbose: options.verbose, ended: lineOf, detail: soFar, news: newsOf },
    )
    const dir = options.out ?? join(data.runs, id)
    const document = describeCheckup(result, { pathOf: (file) => displayPath(join(dir, file)) })
    out.line(asked ? summaryOfRecheck(document) : summaryOfDocument(document))
    const modelOf: ModelOf = (run) => archive.model(run)
    const saved = await saveCheckup(result, dir, modelOf)
    const exported = await exportTo({ result, modelOf }, result.title, id, dir)
    for (const file of [...saved.slice(0, CHECKUP_FILES.length), ...exported]) out.line(file)
    out.document(result)
    if (asked) return exitOf(result)
    const playable = findingDrills(store, id).findIndex((one) => 'text' in one)
    if (playable >= 0) out.line(`\n${texts.ownDrills.finding.hint(id, playable + 1)}`)
    noteRecheck(result, out)
    // The first page can be longer than the terminal.
    if (result.weaknesses?.length) out.line(`\n${linesOf(verdictOf(result))[0]}`)
    if (result.end === 'CANCELED') note(say.continue)
    if (result.left_out) note(help.largerBudget)
    return exitOf(result)
  },
})

const exitOf = ({ end, answer }: Checkup): number =>
  end === 'CANCELED' ? EXIT.canceled : { passed: EXIT.held, failed: EXIT.notHeld, open: EXIT.inconclusive }[answer]

function soFar({ weaknesses = [] }: Checkup): string {
  const count = weaknesses.filter(({ confirmed, accepted }) => confirmed && accepted === undefined).length
  return count === 0 ? '' : progress.soFar(count)
}

/** A weakness is told when it first shows, and again when it is confirmed. */
function newsOf({ weaknesses = [] }: Checkup): News[] {
  return weaknesses.map(({ id, title, confirmed, accepted }) => {
    const name =
      accepted === undefined ? translated(title) : texts.grammar.noted(translated(title), weakness.isAccepted)
    return { key: `${id} ${confirmed}`, line: (confirmed ? progress.found : progress.suspected)(name) }
  })
}

function lineOf(run: StudyRun, number: number, of: number): string {
  return say.ran(number, of, run.variant, inShort(run))
}

function inShort(run: StudyRun): string {
  const { effects } = run.report
  if (effects) return texts.checkupCalls.ran(effects.faults_hit, effects.findings.length)
  const findings = countsOf([run]).map(({ finding }) => page.findings[finding])
  if (findings.length > 0) return texts.grammar.series(findings)
  if (isClean(run)) {
    const state = run.report.blind_spots?.some(leavesUnverified) ? 'unverified' : 'survived'
    return run.report.faults.length === 0 ? page.works : wasNoticed(run) ? say.noticed : page.states[state]
  }
  if (isUnexercised(run)) return translated(doubtOf(run))
  return texts.grammar.noted(isDisturbed(run.report) ? say.disturbed : page.states.unknown, translated(doubtOf(run)))
}

function listExperiments(examined: Examined, out: Output): void {
  const { experiments, durationMs, expectedMs } = previewCheckup(examined)
  out.line(aligned(experiments.map(({ id, name }) => [id, translated(name)])).join('\n'))
  out.line(`\n${screen.about(experiments.length, roughTime(expectedMs))}`)
  out.line(help.order)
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
