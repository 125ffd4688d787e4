/** The plan that Compare starts from, and what is asked about it. */
import { computed, ref, shallowRef } from 'vue'
import { withSituations } from '@shared/plan/editing/compare-edit'
import { parsePlan } from '@shared/plan/parse'
import { missingSituations } from '@shared/plan/variants/timeout-costs'
import { descriptions } from './descriptions'
import { navigation } from './navigation'
import { askedPlan, formOf, planValues, type QuestionForm } from './questionForm'
import { createStore } from './store'

/** the key of the plan that is open in the planner */
export const OPEN_PLAN = 'open'

export const question = createStore('question', () => {
  /** `key` identifies it in the list of plans. null = trials crash the leader of an idle cluster */
  const plan = shallowRef<{ key: string; text: string } | null>(null)
  const form = ref<QuestionForm>(formOf(''))
  /** entries that the plan lacked, as they are written */
  const added = shallowRef<readonly string[]>([])

  const values = computed(() => planValues(plan.value?.text ?? ''))
  /** the plan with the question; null = the form is not complete */
  const text = computed(() => plan.value && askedPlan(plan.value.text, form.value, values.value))
  const parsed = computed(() => (text.value === null ? null : parsePlan(text.value, descriptions.value)))
  const missing = computed(() => {
    const comparison = parsed.value?.comparison
    return comparison?.kind === 'figures' ? missingSituations(comparison.configurations) : []
  })

  /** @param chosen its text must not depend on its folder */
  function startFrom(chosen: typeof plan.value): void {
    plan.value = chosen
    form.value = formOf(chosen?.text ?? '')
    added.value = []
  }

  /** Shows the search for one value of a plan. */
  function search(chosen: NonNullable<typeof plan.value>, find: string, between: [string, string]): void {
    startFrom(chosen)
    form.value = { ...form.value, kind: 'search', find, between }
    navigation.go('compare')
  }

  /** Changes only this copy of the plan, never its file. */
  function addMissing(): void {
    const completed = withSituations(text.value!, descriptions.value)
    plan.value = { ...plan.value!, text: completed.text }
    added.value = [...added.value, ...completed.added]
  }

  return { plan, form, added, values, text, parsed, missing, startFrom, search, addMissing }
})
