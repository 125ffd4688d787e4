/** Starts a plan from its text, and says why that isn't possible at the moment. */
import { computed } from 'vue'
import { t } from '../../i18n'
import { call, engine } from '../../stores/engine'
import { doctor } from '../../stores/lists'
import { live } from '../../stores/live'
import { navigation } from '../../stores/navigation'
import { valueOf } from '../../stores/notice'

/** null = a run can start */
export const reason = computed(() => {
  if (engine.isGone) return t.plans.preview.engineGone
  return doctor.isReady === false ? t.plans.preview.notReady : null
})

/** Shows the run if it starts or waits. Otherwise the notice says why it doesn't. */
export async function start(text: string): Promise<boolean> {
  const isStarted = reason.value === null && (await live.start({ text }))
  if (isStarted) navigation.go('live')
  return isStarted
}

/** Starts a plan on a system with other values. @param set as for `--set` */
export async function startWithValues(text: string, system: string, set: readonly string[]): Promise<void> {
  const plan = valueOf(await call('system:plan', { text, system, set: [...set] }))
  if (plan) await start(plan.text)
}

/** Breaks each call of a system in turn. @param set settings, as `NAME=VALUE` */
export async function startCallByCall(system: string, set: string[] = []): Promise<void> {
  const plan = valueOf(await call('call-by-call:plan', { system, set }))
  if (plan) await start(plan.text)
}

export async function startTimeouts(system: string, longestMs: number): Promise<void> {
  const plan = valueOf(await call('timeouts:plan', { system, set: [`timeouts.longest=${longestMs / 1_000}s`] }))
  if (plan) await start(plan.text)
}
