/** The plan that Compare starts from, and what is asked about it. */
import { computed, ref, shallowRef } from 'vue'
import { withSituations } from '@shared/plan/editing/compare-edit'
import { parsePlan } from '@shared/plan/parse'
import { missingSituations } from '@shared/plan/variants/timeout-costs'
import { withReferences } from '@shared/descriptions/in-plan'
import { comparison } from './comparison'
import { descriptions } from './descriptions'
import { call } from './engine'
import { type MainScreen, navigation } from './navigation'
import { valueOf } from './notice'
import { planValues } from './planValues'
import { askedPlan, formOf, type QuestionForm } from './questionForm'
import { createStore } from './store'

/** the key of the plan that is open in the planner */
export const OPEN_PLAN = 'open'
/** the key of the first plan of a system */
export const OF_SYSTEM = 'system'

export interface ChosenPlan {
  /** identifies it in the list of plans */
  key: string
  /** needed if that list doesn't have it */
  title?: string
  /** must not depend on its folder */
  text: string
}

export const ownKey = (id: string): string => `own:${id}`

/** Returns a plan of the library with whole paths of its descriptions; null = the notice says why it can't be read. */
export async function readOwnPlan(plan: string): Promise<string | null> {
  const text = valueOf(await call('library:read', { id: plan }))?.text
  if (text === undefined) return null
  const files = new Map<string, string>()
  withReferences(text, (reference) => (files.set(reference, reference), reference))
  for (const reference of files.keys())
    files.set(reference, valueOf(await call('system:find', { reference, plan }))?.file ?? reference)
  return withReferences(text, (reference) => files.get(reference)!)
}

export const question = createStore('question', () => {
  /** null = trials crash the leader of an idle cluster */
  const plan = shallowRef<ChosenPlan | null>(null)
  const form = ref<QuestionForm>(formOf(''))
  /** entries that the plan lacked, as they are written */
  const added = shallowRef<readonly string[]>([])

  const values = computed(() => planValues(plan.value?.text ?? ''))
  /** the plan with the question; null = the form is not complete */
  const text = computed(() => plan.value && askedPlan(plan.value.text, form.value, values.value))
  const parsed = computed(() => (text.value === null ? null : parsePlan(text.value, descriptions.value)))
  const missing = computed(() => {
    const asked = parsed.value?.comparison
    return asked?.kind === 'figures' ? missingSituations(asked.configurations) : []
  })

  function startFrom(chosen: ChosenPlan | null): void {
    plan.value = chosen
    form.value = formOf(chosen?.text ?? '')
    added.value = []
  }

  /** Shows Compare for a plan, without the result of an earlier comparison. @param from where its Back button leads */
  function open(chosen: ChosenPlan | null, from: MainScreen = 'plans'): void {
    startFrom(chosen)
    if (!comparison.isMeasuring) comparison.shown = null
    navigation.go('compare', from)
  }

  /** Shows the search for one value of a plan. */
  function search(chosen: ChosenPlan, find: string, between: [string, string]): void {
    open(chosen)
    form.value = { ...form.value, kind: 'search', find, between }
  }

  /** Changes only this copy of the plan, never its file. */
  function addMissing(): void {
    const completed = withSituations(text.value!, descriptions.value)
    plan.value = { ...plan.value!, text: completed.text }
    added.value = [...added.value, ...completed.added]
  }

  return { plan, form, added, values, text, parsed, missing, startFrom, open, search, addMissing }
})
