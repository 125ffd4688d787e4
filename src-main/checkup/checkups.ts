/** Makes the study of a check-up, and reads the stored ones. */
import { homedir } from 'node:os'
import type { CheckupPreview } from '@shared/api/checkups'
import { FaultlineError } from '@shared/failure'
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import {
  type Checkup,
  type CheckupEntry,
  type CheckupProgress,
  type CheckupSubject,
  isSelected,
} from '@shared/checkup/checkup'
import { descriptionFor } from '@shared/descriptions/in-plan'
import type { Remedy } from '@shared/descriptions/sections/promises'
import type { StudyHeader, StudyRuns } from '@shared/run/studies/study'
import { nearestWord } from '@shared/yaml/nearest'
import { parse } from 'yaml'
import { basePlan } from './base-plan'
import { batteryOf } from './battery'
import { ROUNDS } from './confirmation'
import { CheckupDesign, type Examined } from './design'
import { judgedKeys } from './experiments/experiment'
import { comparingWithEarlier } from './history'
import { withProtocolFor } from './seen-protocols'
import type { Store } from '../store/store'
import { powerCutRefusal } from '../faults/power-cut'
import { systemsFrom } from '../applications/loading/read-system'
import type { DataFolder } from '../lab/processes/paths'
import type { Continuing } from '../studies/continuing'
import { RunStudy, type RunStudyRequest } from '../studies/run-study'
import { checkedPlan, type ChosenSystem, systemPlanText, wholeReference } from '../plans/system-plan'
import { locateSystem } from '../systems'

const { errors } = message.checkups

/** The plan of a stored check-up has its subject under this key, so that it can continue. */
const SUBJECT_KEY = 'x-checkup'
/** Each experiment has its own. */
const OWN_PATHS = /^(title|phases(?!\.warmup\b)|timeline|expect|blastRadius|monkey|variants|compare|drill)\b/

/**
 * Reads the system of a check-up, and writes the plan that its experiments share.
 *
 * @param folder to which the path of a description is relative
 * @throws FaultlineError for a description with errors, a wrong value, or a pattern that selects nothing
 */
export async function examineSystem(chosen: CheckupSubject, folder: string, data: DataFolder): Promise<Examined> {
  const subject = { ...chosen, system: wholeReference(chosen.system, folder) }
  const systems = systemsFrom(folder)
  const { text, plan } = checkedPlan(checkupPlanText(chosen, folder), folder)
  const examined = { subject, text, plan, systems, refusals: {} }
  refuseIdlePattern(examined)
  const refusal = await powerCutRefusal(data.root)
  return refusal === null ? examined : { ...examined, refusals: { 'power-cut': refusal } }
}

/** The same pattern may work on a computer that has seen a service speak gRPC. The error then says so. */
function refuseIdlePattern(examined: Examined): void {
  const idsOf = ({ plan }: Examined): string[] => batteryOf(plan).map(({ id }) => id)
  const ids = idsOf(examined)
  const idle = examined.subject.only.find((pattern) => !ids.some((id) => isSelected(id, pattern)))
  if (idle === undefined) return
  const needsGrpc = idsOf(withProtocolFor(examined, () => true)).some((id) => isSelected(id, idle))
  const near = nearestWord(idle, [...new Set([...ids, ...ids.flatMap((id) => id.split('-'))])])
  const known = message.grammar.sentences([
    ...(near === null ? [] : [message.usage.didYouMean(near)]),
    errors.experiments(ids),
  ])
  const remedy = needsGrpc ? message.grammar.sentences([known, errors.ifGrpc]) : known
  throw new FaultlineError('usage', errors.nothingSelected(idle), remedy)
}

/** Returns the plan that the experiments share, before it is checked. @throws as `examineSystem` */
export const checkupPlanText = (subject: ChosenSystem, folder: string): string =>
  systemPlanText(subject, folder, basePlan, refuseOwnValue)

function refuseOwnValue(assignment: string): void {
  const own = OWN_PATHS.exec(assignment)?.[1]
  if (own !== undefined) throw new FaultlineError('usage', errors.ownValue(own), errors.otherValues)
}

/** Returns the remedies of the description, without those that the installed programs are too old for. */
export async function usableRemedies({ plan, systems }: Examined): Promise<Remedy[]> {
  const { described } = plan.cluster
  const usable: Remedy[] = []
  for (const remedy of descriptionFor(plan, systems)?.remedies ?? []) {
    const settings = { ...described!.settings, ...remedy.settings }
    try {
      await locateSystem({ ...plan.cluster, described: { ...described!, settings } })
      usable.push(remedy)
    } catch (error) {
      if (!(error instanceof FaultlineError)) throw error // if the system itself can't run, the study says so
    }
  }
  return usable
}

export type CheckupRequest = Omit<RunStudyRequest<Checkup>, 'title' | 'seeds' | 'planText' | 'addsTo'> & {
  /** is called between the rounds or attempts of a run without a load, with all that it has shown for certain */
  onEarly?: (weaknesses: NonNullable<CheckupProgress['early']>) => void
  /** is called as often as a run has frames */
  onTrying?: (trying: CheckupProgress['trying']) => void
}

/** A check-up that its budget has ended continues with a larger budget, or without one. */
export function checkupStudy(examined: Examined, remedies: Remedy[], request: CheckupRequest): RunStudy<Checkup> {
  const { plan, text } = examined
  const { budgetMs = Infinity, ...subject } = examined.subject
  const compared = comparingWithEarlier(request.store, examined)
  const design = new (class extends CheckupDesign {
    override combine(soFar: StudyRuns, header: StudyHeader): Checkup {
      return compared(super.combine(soFar, header))
    }
  })(examined, subject.again ? [] : remedies)
  const name = descriptionFor(plan, examined.systems)?.name ?? subject.system
  return new RunStudy(design, {
    ...request,
    weaknessesIn(soFar) {
      const early = design.weaknessesIn(soFar)
      request.onEarly?.(early)
      return early
    },
    onAttempt: ({ findings }) => request.onEarly?.(design.weaknessesAmong(findings)),
    onFaults: (faults) => request.onTrying?.(design.describeTrying(faults)),
    // The code has changed since, so a recheck continues nothing. With its own title, nothing continues it either.
    ...(subject.again ? { title: texts.recheck.title(name), isNew: true } : { title: plan.title }),
    planText: `${text}${SUBJECT_KEY}: ${JSON.stringify(subject)}\n`,
    seeds: Array.from({ length: ROUNDS }, (_, round) => plan.seed + round),
    addsTo: ({ result }) => budgetMs > (endingBudgetMs(result as Checkup | null) ?? Infinity),
  })
}

/** Returns the budget that has ended a check-up; undefined = none has. */
const endingBudgetMs = (result: Checkup | null): number | undefined => result?.left_out && result.subject.budgetMs

/** Returns the experiments, and the time that they take. */
export function previewCheckup(examined: Examined): CheckupPreview {
  const { experiments, ...times } = new CheckupDesign(examined).preview()
  return {
    experiments: experiments.map((one) => ({
      id: one.id,
      name: one.name,
      fault: judgedKeys(one)?.fault ?? null,
      target: judgedKeys(one)?.target ?? null,
    })),
    ...times,
  }
}

/**
 * Returns the subject with which a check-up continues. One that was stopped keeps its budget, unless that has ended it.
 * @throws FaultlineError if there is no check-up with this id, or it is a recheck
 */
export function subjectOf(store: Store, id: string): CheckupSubject {
  const record = store.studies.load(id)
  if (record?.kind !== 'checkup') throw new FaultlineError('not-found', errors.notFound(id))
  const subject = subjectIn(record.planText)
  const { noContinuing, startAgain } = message.recheck.errors
  if (subject.again) throw new FaultlineError('usage', noContinuing, startAgain)
  const result = record.result as Checkup | null
  return { ...subject, budgetMs: result?.left_out ? undefined : result?.subject.budgetMs }
}

const subjectIn = (planText: string): CheckupSubject =>
  (parse(planText) as Record<string, CheckupSubject>)[SUBJECT_KEY]!

/** Whether a stored check-up was made with `--strict`. */
export const wasStrict = (store: Store, id: string): boolean =>
  (store.studies.load(id)?.result as Checkup | null)?.strict === true

/**
 * Returns a stored check-up; null if there is none with this id.
 * @throws FaultlineError for one without a result
 */
export function storedCheckup(store: Store, id: string): Checkup | null {
  const record = store.studies.load(id)
  if (record?.kind !== 'checkup') return null
  if (record.result === null) throw new FaultlineError('not-found', errors.cutOff(id), errors.continue)
  return record.result as Checkup
}

/** newest first */
export const listCheckups = (store: Store): CheckupEntry[] =>
  store.studies.list('checkup').map(({ study, title, started, end, planText, ...record }) => {
    const result = record.result as Checkup | null
    const { system, again } = result?.subject ?? subjectIn(planText)
    return {
      ...{ checkup: study, title, system, started, end },
      summary: result?.summary ?? null,
      left_out: result?.left_out,
      is_recheck: again && true,
    }
  })

/** The same, and says of each unfinished one whether it can be continued. */
export async function listWithContinuing(
  store: Store,
  data: DataFolder,
  continuing: Continuing,
): Promise<CheckupEntry[]> {
  const entries = listCheckups(store)
  for (const entry of entries.filter(({ end, left_out }) => end !== 'COMPLETED' || left_out !== undefined)) {
    const continued = entry.checkup
    const create = async () =>
      checkupStudy(await examineSystem(subjectOf(store, continued), homedir(), data), [], { store, data, continued })
    Object.assign(entry, await continuing.ask(continued, entry, create))
  }
  return entries
}
