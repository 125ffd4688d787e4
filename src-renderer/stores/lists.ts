/** The lists that the engine provides: examples of plans, scenarios, and the checks of this computer. */
import { computed, ref } from 'vue'
import type { ScenarioEntry } from '@shared/api/contract'
import { withShipped } from '@shared/languages/shipped'
import { translated } from '@shared/languages/translated'
import { loadable } from './engine'
import { createStore } from './store'

export const examples = createStore('examples', () => {
  const { value, failure, isLoading, load } = loadable('plans:list')
  const plans = computed(() =>
    (value.value?.plans ?? []).map((plan) => ({
      ...plan,
      title: translated(plan.title),
      hypothesis: plan.hypothesis && translated(plan.hypothesis),
    })),
  )
  const unreadable = computed(() => value.value?.unreadable ?? [])
  const sample = computed(() => plans.value[0] ?? null)
  return { plans, unreadable, sample, failure, isLoading, load: () => load({}) }
})

export const scenarios = createStore('scenarios', () => {
  const { value, failure, isLoading, load } = loadable('scenarios:list')
  const scenarios = computed(() => withShipped(value.value?.scenarios ?? []))
  const unreadable = computed(() => value.value?.unreadable ?? [])
  const isKnown = computed(() => value.value !== null)
  const openId = ref<string | null>(null)
  const open = computed(() => scenarios.value.find(({ id }) => id === openId.value) ?? scenarios.value[0] ?? null)
  return { scenarios, unreadable, isKnown, openId, open, failure, isLoading, load: () => load({}) }
})

/** Returns whether the last run of a configuration had the expected verdict; null without a complete and valid run. */
export function isAsExpected({
  last,
  wanted,
}: Pick<ScenarioEntry['configurations'][number], 'last' | 'wanted'>): boolean | null {
  if (!last || last.end !== 'COMPLETED' || last.verdict === null || last.valid === false) return null
  return last.verdict === wanted
}

/** What `doctor` found on this computer. */
export const doctor = createStore('doctor', () => {
  const { value, failure, isLoading, load } = loadable('app:doctor')
  const problems = computed(() => (value.value?.checks ?? []).filter((check) => !check.ok))
  /** null = not checked yet */
  const isReady = computed(() => value.value?.ok ?? null)
  return { problems, isReady, failure, isLoading, load: () => load({}) }
})
