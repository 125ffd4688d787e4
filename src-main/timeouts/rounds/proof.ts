/** Proves which setting of a caller is its timeout. */
import { callerOf } from '@shared/call-by-call/settings'
import { errorText, FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Question } from '@shared/run/records/round'
import type { TimeoutSetting } from '@shared/timeouts/timeouts'
import { giveValues } from '../../cluster/new-values'
import { AT_ONCE_MS } from '../analysis/waits'
import type { Asking } from './asking'
import type { Bench } from './bench'
import type { Pending } from './launcher'
import { inSafeOrder, pendingOf, timedCalls } from './questions'

const say = message.timeouts.run

export interface Settings {
  /** Returns the variables and settings of a service that have this value. */
  settingsMatching(service: string, timeoutMs: number): TimeoutSetting[]
  /** Returns these settings of one service with other values, which differ from each other. */
  trialValues(settings: TimeoutSetting[]): TimeoutSetting[]
}

/** Restarts the callers once with other values of all settings that match a timeout, and measures these again. */
export async function proveSettings(bench: Bench, asking: Asking, environment: Settings): Promise<void> {
  const nameOf = ({ service, kind, name }: TimeoutSetting): string => `${service} ${kind} ${name}`
  const matched = timedCalls(bench).flatMap((one) => {
    const timeoutMs = one.call.waits.answer!.ms
    const settings =
      timeoutMs === null || one.call.deadline?.outer?.inner === 'same'
        ? []
        : environment.settingsMatching(callerOf(one.target.link), timeoutMs)
    return settings.length > 0 ? { ...one, settings } : []
  })
  const distinct = new Map(matched.flatMap(({ settings }) => settings.map((one) => [nameOf(one), one] as const)))
  const byService = Map.groupBy(distinct.values(), ({ service }) => service)
  const trials = [...byService.values()].flatMap((own) => environment.trialValues(own))
  if (trials.length === 0 || bench.isOver) return
  bench.listener.step(say.proving([...new Set(trials.map(({ name }) => name))]))
  const questions = matched.flatMap((one): Pending[] => {
    const settings = one.settings.flatMap((usual) =>
      trials.flatMap((trial) => (nameOf(trial) === nameOf(usual) ? { usual, trial } : [])),
    )
    const question: Question = { kind: 'proof', target: one.target, settings }
    const patienceMs = 1.2 * Math.max(...settings.map(({ trial }) => trial.value_ms)) + 2 * AT_ONCE_MS
    return settings.length > 0 ? [{ ...pendingOf(bench, one, 'proof'), question, patienceMs }] : []
  })
  try {
    for (const node of giveValues(bench.cluster, trials)) void bench.nodes.kill(node)
    await bench.recover(matched.map(({ target }) => target))
    await asking.askAll(inSafeOrder(questions))
  } catch (error) {
    if (!(error instanceof FaultlineError)) throw error
    bench.listener.note(say.notProven(errorText(error)))
  }
}
