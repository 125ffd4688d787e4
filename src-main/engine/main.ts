/**
 * Entry point of the engine as a child process of the desktop app. It runs experiments, sends live frames, and cleans
 * up on its own when the app ends. Requests about files and results go to `files.ts`.
 */
import { homedir } from 'node:os'
import { z } from 'zod'
import type { Handlers } from '@shared/api/contract'
import type { DrillSource } from '@shared/api/drills'
import type { LiveFrame } from '@shared/run/live'
import { FaultlineError, messageOf } from '@shared/failure'
import { message } from '@shared/languages/message'
import { parsePlan } from '@shared/plan/parse'
import { playgroundPlan } from '@shared/plan/templates/playground'
import type { CheckupSubject } from '@shared/checkup/checkup'
import { prepareEnvironment } from '../setup/environment.mjs'
import { answerRequests, endWith, send } from './answering'
import { Archive } from '../run/archive/archive'
import { checkupPlanText, checkupStudy, examineSystem, subjectOf, usableRemedies, wasStrict } from '../checkup/checkups'
import { asRecheck, chooseWeaknesses, requireWeaknesses } from '../checkup/history'
import { sendingProgress } from './checkup-progress'
import { Comparisons } from '../studies/compare/comparisons'
import { type Drill, DrillLibrary, drillOfText } from '../drills/library'
import { makeMasterMove, masterViewOf } from '../drills/master'
import { ReferenceMeasurement, sessionFor } from '../drills/references'
import type { DrillSession } from '../drills/session'
import { systemsFrom } from '../applications/loading/read-system'
import { bundledPlans, portable } from '../plans/plan-files'
import { logError } from '../lab/processes/error-log'
import { repeatStudy } from '../studies/repeat/repeat'
import { Run } from '../run/run'
import { scenarioPlanText } from '../studies/scenarios/entries'
import { scenarios } from '../studies/scenarios/scenario'
import { seedsFor } from '../studies/conditions'
import { CurrentStudy } from '../studies/current'
import { WindowProjects } from '../applications/compose/preparation/window'
import { WindowTrial } from '../applications/trial/window'
import { Turns } from './turns'

z.config({ jitless: true })
prepareEnvironment()

/** time to clean up after the app has ended; the janitor does the rest */
const ORPHANED_MS = 3_500

interface Cleanup {
  done: number
  of: number
}

const NOTHING: Cleanup = { done: 0, of: 0 }

/** It is current, and can be stopped, from the request that starts it. */
interface CurrentRun {
  /** null until the first of several runs has begun */
  run: Run | null
  stop(by: string): void
  ended: Promise<Cleanup>
}

async function boot(): Promise<void> {
  const archive = await Archive.open()
  const study = new CurrentStudy()
  const comparisons = new Comparisons(archive.store, archive.data, (progress) => send({ study: progress }), study)
  let current: CurrentRun | null = null
  const turns = new Turns(() => current === null && study.kind === null)

  const onFrame = (live: LiveFrame): void => send({ live })
  const library = new DrillLibrary(archive)
  let drill: DrillSession | null = null
  let measurement: ReferenceMeasurement | null = null
  let trial: WindowTrial | null = null
  const projects = new WindowProjects(archive.data)

  /** Called before any file is read, which would disturb the run. */
  const requireIdle = (): void => {
    if (current)
      throw new FaultlineError('busy', message.archive.window.runInProgress, message.archive.window.waitOrStop)
  }
  const required = <T>(run: T | null | undefined): T => {
    if (!run) throw new FaultlineError('not-found', message.archive.window.noRun)
    return run
  }
  /** Returns what every run of a plan needs. @throws FaultlineError for a plan with errors */
  const read = (written: string) => {
    projects.requireIn(written)
    const planText = portable(written, homedir())
    const { plan, problems } = parsePlan(planText, systemsFrom(homedir()))
    if (!plan)
      throw new FaultlineError('usage', message.archive.window.planHasErrors(problems.length, problems[0]!.message))
    return { plan, planText, store: archive.store, data: archive.data, onFrame }
  }
  const start = async (written: string, isOpenEnded = false): Promise<{ run: string }> => {
    const parts = read(written)
    return begin(new Run({ ...parts, seed: parts.plan.seed, isOpenEnded }))
  }
  /** Starts the runs of a repeat one after the other. Each is the current one in its turn. */
  const repeat = async (written: string, count: number): Promise<{ run: string }> => {
    const parts = read(written)
    let cleanup = NOTHING
    const repeated = repeatStudy({
      ...{ ...parts, seeds: seedsFor([parts.plan], parts.plan.seed, count).seeds },
      onRun: (run) => (own.run = run),
      onResult: ({ report }) => (cleanup = report.cleanup),
    })
    const begun = repeated.begin()
    const execute = (): Promise<Cleanup> => repeated.execute().then(() => cleanup)
    const own = keep({ run: null, stop: (by) => repeated.stop(by), ended: begun.then(execute, () => NOTHING) })
    await begun
    if (own.run) return { run: own.run.id }
    await own.ended
    throw new FaultlineError('not-found', message.archive.window.repeatOver, message.archive.window.openUnderRuns)
  }
  const checkUp = async (
    subject: CheckupSubject,
    { continued, again }: { continued?: string; again?: string[] } = {},
  ): Promise<{ checkup: string }> => {
    requireIdle()
    projects.requireIn(checkupPlanText(subject, homedir()))
    const { store, data } = archive
    const checkup = await study.begin('checkup', async () => {
      const whole = await examineSystem(subject, homedir(), data)
      const examined = again
        ? asRecheck(whole, chooseWeaknesses(requireWeaknesses(store, whole.subject), again))
        : whole
      const isStrict = continued !== undefined && wasStrict(store, continued)
      return checkupStudy({ ...examined, isStrict }, await usableRemedies(examined), {
        ...{ store, data, continued },
        ...sendingProgress((progress) => send({ study: progress })),
      })
    })
    return { checkup }
  }
  const drillOf = (source: DrillSource): Drill => {
    const found = library.find(source)
    projects.requireIn(found.text)
    return found
  }
  const begin = async (run: Run): Promise<{ run: string }> => {
    const begun = run.begin()
    const execute = (): Promise<Cleanup> => run.execute().then(({ model }) => model.report.cleanup)
    keep({ run, stop: (by) => run.stop(by), ended: begun.then(execute, () => NOTHING) })
    await begun
    return { run: run.id }
  }
  const keep = (started: CurrentRun): CurrentRun => {
    started.ended
      .catch((error: unknown) => {
        logError('engine', error)
        process.stderr.write(`run ${started.run?.id}: ${messageOf(error)}\n`)
      })
      .finally(() => (current = null))
    return (current = started)
  }
  /** Stops the current run and waits for its cleanup. Rejects when the run failed, which `keep` logs. */
  const stop = (run: CurrentRun, by: string): Promise<Cleanup> => {
    run.stop(by)
    return run.ended
  }
  /**
   * Stops everything in progress. Nothing is lost of a study: it can continue later.
   * @returns null when there is no run
   */
  const stopAll = async (by: string): Promise<Cleanup | null> => {
    turns.close()
    await trial?.stop()
    await projects.stop()
    await study.stop(by)
    return current && stop(current, by)
  }

  answerRequests({
    'turn:ask': async ({ id, title, lengthMs }) => ({ waiting: await turns.ask(id, title, lengthMs) }),
    'turn:leave': ({ id }) => {
      turns.leave(id)
      projects.forget()
    },
    'run:start': async (request) => {
      requireIdle()
      if ('text' in request)
        return request.repeat === undefined ? start(request.text) : repeat(request.text, request.repeat)
      if ('playground' in request) {
        projects.requireNamed(request.playground.system)
        return start(playgroundPlan(request.playground, systemsFrom(homedir())), true)
      }
      const { plan: id } = request
      const text = bundledPlans().found.find((plan) => plan.id === id)?.text ?? scenarioPlanText(id, scenarios().found)
      if (text === null)
        throw new FaultlineError('not-found', message.archive.window.planGone(id), message.archive.window.chooseAnother)
      return start(text)
    },
    'drill:begin': async ({ source, seed, sealed, isTrial, isGameDay }) => {
      requireIdle()
      if (sealed !== undefined) library.add(drillOfText(sealed))
      const session = sessionFor(archive, drillOf(source), { seed, onFrame, isTrial, isGameDay })
      const begun = await begin(session.run)
      drill = session
      return begun
    },
    'drill:measure': async ({ source }) => {
      requireIdle()
      const own = new ReferenceMeasurement(archive, drillOf(source), (run) => (current!.run = run))
      const ended = own.ended.catch(() => null).then(() => NOTHING)
      keep({ run: null, stop: (by) => own.stop(by), ended })
      measurement = own
      return own.ended.finally(() => (measurement = null))
    },
    'drill:measuring': () => measurement?.progress ?? null,
    'drill:move': async (move) => {
      if (!drill || drill.hasEnded) throw new FaultlineError('not-found', message.archive.window.noDrill)
      return { text: await drill.move(move), command: drill.commandFor(move) }
    },
    'master:view': () => (drill?.isGameDay && !drill.hasEnded ? masterViewOf(drill) : null),
    'master:move': (move) => {
      if (!drill?.isGameDay || drill.hasEnded) throw new FaultlineError('not-found', message.archive.window.noDrill)
      return makeMasterMove(drill, move)
    },
    'run:inject': async (fault) => {
      if (drill && !drill.hasEnded)
        throw new FaultlineError('busy', message.archive.window.faultsInDrill, message.archive.window.useActions)
      return { id: await required(current?.run).inject(fault) }
    },
    'run:end-fault': ({ id }) => required(current?.run).endFault(id),
    'run:stop': async () => ({ cleanup: await stop(required(current), 'person') }),
    'run:current': () => ({ run: current?.run?.id ?? null, study: study.kind }),
    'comparison:start': async ({ text }) => {
      projects.requireComparedIn(text)
      return { comparison: await comparisons.start(text) }
    },
    'comparison:values': async ({ run, ...wanted }) => {
      const text = archive.planText(run)
      projects.requireComparedIn(text)
      return { comparison: await comparisons.startValues(await archive.model(run), text, wanted) }
    },
    'comparison:continue': async ({ comparison }) => {
      projects.requireComparedIn(archive.store.studies.load(comparison)?.planText ?? '')
      return { comparison: await comparisons.continue(comparison) }
    },
    'checkup:start': (subject) => checkUp(subject),
    'checkup:continue': ({ checkup }) => checkUp(subjectOf(archive.store, checkup), { continued: checkup }),
    'checkup:again': ({ weaknesses, ...chosen }) => checkUp({ ...chosen, only: [] }, { again: weaknesses }),
    'study:stop': () => study.stop('person'),
    'project:prepare': ({ file, use }) => {
      requireIdle()
      return projects.prepare(file, use)
    },
    'project:progress': () => projects.progress,
    'project:stop': () => projects.stop(),
    'trial:start': ({ file, isRecording = false }) => {
      requireIdle()
      trial = new WindowTrial(file, archive.data, isRecording)
      return trial.state
    },
    'trial:state': () => trial?.state ?? null,
    'trial:finish': () => trial?.finish(),
    'trial:stop': () => trial?.stop(),
    'engine:shutdown': async () => {
      const cleanup = await stopAll('person')
      setImmediate(() => exit(0))
      return { cleanup }
    },
  } satisfies Handlers<'engine'>)
  process.once('disconnect', () => {
    setTimeout(() => process.exit(1), ORPHANED_MS).unref()
    void stopAll('the window closed')
      .catch(() => null)
      .then(() => exit(0))
  })
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(
      signal,
      () =>
        void stopAll('person')
          .catch(() => null)
          .then(() => exit(0)),
    )
  }

  function exit(code: number): never {
    archive.close()
    process.exit(code)
  }
}

boot().catch(endWith)
