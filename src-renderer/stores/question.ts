/** The plan that Compare starts from, and what is asked about it. */
import { computed, ref, shallowRef, watch } from 'vue'
import { withSituations } from '@shared/plan/editing/compare-edit'
import { parsePlan } from '@shared/plan/parse'
import {
  planToCompare,
  servicesReading,
  suggestedFaults,
  USUAL_SLOW_MS,
} from '@shared/plan/templates/faults-to-compare'
import { offeredFaults } from '@shared/plan/templates/first-plan'
import { missingSituations } from '@shared/plan/variants/timeout-costs'
import type { Description } from '@shared/descriptions/description'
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
/** the key of the plan that is made for a system */
export const OF_SYSTEM = 'system'

export interface ChosenPlan {
  /** identifies it in the list of plans */
  key: string
  /** needed if that list doesn't have it */
  title?: string
  /** must not depend on its folder */
  text: string
  /** with it, the text follows the faults that the user ticks */
  system?: { reference: string; description: Description; unusedLinks: readonly string[] }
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

  /** the ids of a system's faults; null = the user has not changed the suggested ones */
  const ticked = shallowRef<readonly string[] | null>(null)
  const slowMs = ref(USUAL_SLOW_MS)
  const system = computed(() => plan.value?.system)
  const offered = computed(() => {
    const { description, reference, unusedLinks } = system.value ?? {}
    return description ? offeredFaults(description, reference!, unusedLinks!, slowMs.value) : []
  })
  const faults = computed(() => {
    const paths = form.value.kind === 'search' ? [form.value.find] : form.value.varied.map(({ path }) => path)
    const callers = paths.flatMap((path) => (system.value ? servicesReading(path, system.value.description) : []))
    const ids = ticked.value ?? suggestedFaults(offered.value, callers)
    return offered.value.filter(({ id }) => ids.includes(id))
  })
  const faultsKey = computed(() => faults.value.map(({ fault }) => fault).join())
  let writtenKey = ''
  watch(faultsKey, (key) => key === writtenKey || writeFaults())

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
    ticked.value = null
    writeFaults()
  }

  function tick(id: string, isTicked: boolean): void {
    const others = faults.value.map((one) => one.id).filter((other) => other !== id)
    ticked.value = isTicked ? [...others, id] : others
  }

  /** Writes the plan of a system anew. The form forgets the faults that are no longer in it. */
  function writeFaults(): void {
    if (!system.value) return
    const { description, reference } = system.value
    writtenKey = faultsKey.value
    plan.value = { ...plan.value!, text: planToCompare(description, reference, plan.value!.title!, faults.value) }
    const kept = (path: string): string => (values.value.some((one) => one.path === path) ? path : '')
    for (const one of form.value.varied) one.path = kept(one.path)
    form.value.find = kept(form.value.find)
    const { fault, during: _, ...unscoped } = form.value.by
    if (fault && !faults.value.some(({ id }) => id === fault)) form.value.by = unscoped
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

  return {
    plan,
    form,
    added,
    slowMs,
    offered,
    faults,
    values,
    text,
    parsed,
    missing,
    tick,
    startFrom,
    open,
    search,
    addMissing,
  }
})
