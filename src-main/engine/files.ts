/**
 * Entry point of the files process of the desktop app. It handles the requests that read files, parse plans, simulate
 * or describe results.
 * The engine handles none of them during a run: a large result would keep its event loop busy for longer than a valid
 * run allows.
 */
import { homedir } from 'node:os'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { z } from 'zod'
import type { Handlers } from '@shared/api/contract'
import type { Checkup } from '@shared/checkup/checkup'
import { FaultlineError, messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import { otherMeasuringPids } from '../lab/janitor/measuring'
import { prepareEnvironment } from '../setup/environment.mjs'
import { forecastOf } from '../raft/sim/forecast'
import { answerRequests, endWith } from './answering'
import { Archive } from '../run/archive/archive'
import { callByCallPlanText, systemPlanText, timeoutsPlanText, wholeReference } from '../plans/system-plan'
import { overviewsOf, readToday } from '../checkup/overview'
import { examineSystem, listWithContinuing, previewCheckup, storedCheckup } from '../checkup/checkups'
import { Comparisons, estimatePlanMs } from '../studies/compare/comparisons'
import { Continuing } from '../studies/continuing'
import { planFirstMeasurement } from '../studies/compare/first-measurement'
import { examine, MEASURED } from './doctor'
import { findingDrills } from '../drills/findings'
import { bundledDrillNamed, DrillLibrary } from '../drills/library'
import { listScenarios } from '../drills/master'
import { referencesOf } from '../drills/references'
import { resultFileOf, TeamResults } from '../drills/results'
import { PlanLibrary } from '../plans/plan-library'
import { shippedParts } from '../applications/loading/read-system'
import { bundledPlans, portable, readPlanFile } from '../plans/plan-files'
import { dataFolder } from '../lab/processes/paths'
import { ResultList } from '../run/archive/result-list'
import { recordedRuns, scenarioEntries } from '../studies/scenarios/entries'
import { scenarios } from '../studies/scenarios/scenario'
import { shipped } from '../plans/shipped'
import { spaceOf } from '../run/archive/space'
import { compareStudies } from './stored-studies'
import { describeAnswer, saveAnswer } from '../applications/loading/answers'
import { SystemLibrary } from '../applications/loading/library'
import { shippedSystems, systemEntryOf, trustVersion, withEngineChecked } from '../applications/loading/located'

z.config({ jitless: true })
prepareEnvironment()

function boot(): void {
  const archive = Archive.openOnly(dataFolder())
  const resultList = new ResultList(archive)
  const library = new PlanLibrary(join(archive.data.root, 'plans'))
  library.emptyTrash()
  const systems = new SystemLibrary(archive.data)
  const comparisons = new Comparisons(archive.store, archive.data, () => undefined)
  const continuing = new Continuing()
  const drills = new DrillLibrary(archive)
  const team = new TeamResults(join(archive.data.root, 'team'))
  const isMeasuring = (): boolean => otherMeasuringPids().length > 0

  let isCompleting = false
  /** Completes the list after an update or a killed run. It pauses during a run, which it could disturb. */
  const completeList = async (): Promise<void> => {
    if (isCompleting) return
    isCompleting = true
    await archive
      .completeList(() => !isMeasuring())
      .catch((error: unknown) => process.stderr.write(`list of runs: ${messageOf(error)}\n`))
    isCompleting = false
  }

  /** A forecast takes up to a second of processor time for each configuration, which a run in progress needs. */
  const forecast = <T>(simulate: () => T): T => {
    if (isMeasuring())
      throw new FaultlineError('busy', message.archive.window.noForecast, message.archive.window.waitForRun)
    return simulate()
  }

  function requireCheckup(id: string): Checkup {
    const result = storedCheckup(archive.store, id)
    if (!result) throw new FaultlineError('not-found', message.checkups.errors.notFound(id))
    return result
  }

  answerRequests({
    'app:doctor': async () => {
      // The window shows only problems, and the highest load is none. Nor is the sandbox, once the window is open.
      const checks = await examine(archive.data, ['sandbox', 'load', ...(isMeasuring() ? MEASURED : [])])
      return { ok: checks.every((check) => check.ok || !check.needed), checks }
    },
    'plans:list': () => {
      const { found, unreadable } = bundledPlans()
      return {
        plans: found.map(({ id, plan, durationMs, text }) => ({
          id,
          title: plan.title,
          hypothesis: plan.hypothesis,
          durationMs,
          text,
        })),
        unreadable,
      }
    },
    'scenarios:list': () => {
      const { found, unreadable } = scenarios()
      return { scenarios: scenarioEntries(recordedRuns(archive.list(), archive), found), unreadable }
    },
    'plan:forecast': ({ text }) => forecast(() => forecastOf(text)),
    'library:list': () => library.list(),
    'library:read': ({ id }) => library.read(id),
    'library:create': ({ name, text }) => library.create(name, text),
    'library:save': ({ id, text, version }) => library.save(id, text, version),
    'library:rename': ({ id, name }) => library.rename(id, name),
    'library:remove': ({ id }) => library.remove(id),
    'library:restore': ({ id }) => library.restore(id),
    'library:open': ({ path }) => library.open(path),
    'drills:list': () => drills.list(),
    'master:scenarios': listScenarios,
    'drill:sealed': ({ source }) => drills.seal(source, (drill) => referencesOf(archive, drill)),
    'drill:open': ({ path, system }) => {
      const opened = drills.open(path, { folder: process.cwd(), opened: systems.files(), named: system })
      if (system !== undefined) systems.open(system) // the next drill on it finds it
      return opened
    },
    'drill:plan': (source) => ({
      text:
        'drill' in source
          ? bundledDrillNamed(source.drill).text
          : portable(library.read(source.plan).text, library.folderOf(source.plan)),
    }),
    'drill:references': ({ source }) => referencesOf(archive, drills.find(source)),
    'drill:result-file': async ({ run, trainee }) => resultFileOf(await archive.model(run), trainee),
    'postmortem:read': ({ run }) => archive.postmortem(run),
    'postmortem:write': ({ run, postmortem }) => archive.writePostmortem(run, postmortem),
    'team:list': () => team.list(),
    'team:add': ({ paths }) => team.add(paths),
    'team:remove': ({ runs }) => team.remove(runs),
    'systems:list': () => shippedSystems(archive.data),
    'system:find': ({ reference, plan, use }) =>
      withEngineChecked(
        systemEntryOf(reference, plan === null ? homedir() : library.folderOf(plan), archive.data, use),
      ),
    'system:trust': ({ file, version, use }) => trustVersion(file, version, archive.data, use),
    'systems:parts': shippedParts,
    'own-systems:list': () => systems.list(),
    'own-system:read': ({ id }) => systems.read(id),
    'own-system:parts': ({ id, text }) => systems.partsOf(id, text),
    'own-system:project': ({ id, text }) => ({
      found: systems.projectOf(id, text),
      survey: systems.surveyOf(id, text),
    }),
    'own-system:save': ({ id, text, version, keepsTrust }) => systems.save(id, text, version, keepsTrust),
    'own-system:forget': ({ id }) => systems.forget(id),
    'own-system:copy': ({ example }) => systems.fromExample(example),
    'own-system:open': ({ from, path }) =>
      from === 'description' || from === 'compose' ? systems.open(path) : systems.fromTemplate(from, path),
    'own-system:draft': ({ paths }) => systems.draft(paths),
    'runs:list': () => {
      void completeList()
      return resultList.entries()
    },
    'run:label': ({ run, ...labels }) => archive.label(run, labels),
    'runs:space': () => spaceOf(archive.data),
    'runs:delete': async ({ runs, keepResults }) => ({ freedBytes: await archive.delete(runs, { keepResults }) }),
    'repeat:result': async ({ repeat }) => {
      const model = await archive.repeat(repeat)
      if (!model) throw new FaultlineError('not-found', message.archive.runs.unknownRepeat(repeat))
      return model
    },
    'repeats:compare': async ({ runs }) => {
      const compared = await compareStudies(archive, runs)
      return compared && { title: compared.title, document: compared.document }
    },
    'comparison:outlook': async ({ run, link }) => ({
      first: planFirstMeasurement(await archive.model(run), archive.planText(run), link)?.why ?? null,
    }),
    'run:result': ({ run }) => archive.model(run),
    'run:logs': ({ run }) => archive.logs(run),
    'run:judge-again': async ({ run }) => {
      const before = await archive.model(run)
      if (!isMeasuring()) await archive.judgeAgain(run)
      const after = await archive.model(run)
      return isDeepStrictEqual(before.report.judged_again, after.report.judged_again) ? null : after
    },
    'comparison:forecast': ({ text }) => forecast(() => comparisons.forecast(text)),
    'comparisons:examples': () =>
      shipped()
        .filter(({ kind }) => kind === 'comparison')
        .map(({ name, file }) => ({ name, ...readPlanFile(file) }))
        .filter(({ plan }) => plan.timeline.length > 0)
        .map(({ name, plan, text }) => ({ id: name, title: plan.title, text })),
    'comparisons:list': () => comparisons.list(continuing),
    'comparison:result': ({ comparison }) => comparisons.result(comparison),
    'call-by-call:plan': (chosen) => ({ text: callByCallPlanText(chosen, homedir()) }),
    'question:answer': async ({ run, ...answer }) =>
      describeAnswer(saveAnswer(await archive.model(run), answer, archive.data)),
    'timeouts:plan': (chosen) => ({ text: timeoutsPlanText(chosen, homedir()) }),
    'system:plan': ({ text, ...chosen }) => ({ text: systemPlanText(chosen, homedir(), () => text) }),
    'checkup:preview': async (subject) => previewCheckup(await examineSystem(subject, homedir(), archive.data)),
    'checkup:drills': ({ checkup }) =>
      findingDrills(archive.store, checkup).map((one) => ('refusal' in one ? one.refusal : null)),
    'system:overviews': ({ system }) => overviewsOf(archive.store, wholeReference(system, homedir())),
    'checkups:list': () => listWithContinuing(archive.store, archive.data, continuing),
    'turn:length': async (request) => ({
      lengthMs:
        'checkup' in request
          ? previewCheckup(await examineSystem(request.checkup, homedir(), archive.data)).expectedMs
          : estimatePlanMs(request.text, request.runs, archive.store),
    }),
    'checkup:result': ({ checkup }) => requireCheckup(checkup),
    'checkup:today': ({ checkup }) => readToday(archive.store, requireCheckup(checkup)),
    'engine:shutdown': () => {
      setImmediate(exit)
      return { cleanup: null }
    },
  } satisfies Handlers<'files'>)
  process.once('disconnect', exit)

  function exit(): never {
    archive.close()
    process.exit(0)
  }
}

try {
  boot()
} catch (error) {
  endWith(error)
}
