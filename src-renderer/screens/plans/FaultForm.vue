<!-- The selected fault: its target on a map of the system, its time, its parameters, and what it does to round trips. Without one, the list of all faults. -->
<script setup lang="ts">
import { computed, ref, useTemplateRef, watch } from 'vue'
import { translated } from '@shared/languages/translated'
import { asYaml, setValue, valueAt } from '@shared/yaml/edit'
import { has } from '@shared/plan/capabilities'
import { roundTripIn } from '@shared/plan/editing/preview'
import { changedFault, retargetSameAs, withRoom } from '@shared/plan/editing/timeline-edit'
import { findFault } from '@shared/plan/faults'
import { catalogue } from '@shared/plan/faults/catalogue'
import { entryFields } from '@shared/plan/sections/timeline'
import { duration } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import { descriptions } from '../../stores/descriptions'
import { planner } from '../../stores/planner'
import ConditionField from './ConditionField.vue'
import FaultList from './FaultList.vue'
import FaultTarget from './FaultTarget.vue'
import PlanField from './PlanField.vue'
import ProblemText from './ProblemText.vue'
import SearchButton from './SearchButton.vue'

/** The form reads the text and not the last valid plan, so that it can mend an entry with errors. */
const index = computed(() => (planner.selected === null ? -1 : planner.faultIds.indexOf(planner.selected)))
const path = computed(() => `timeline[${index.value}]`)
const read = (key: string): string | null => valueAt(planner.checkedText, `${path.value}.${key}`)
const id = computed(() =>
  index.value >= 0 && valueAt(planner.checkedText, path.value) !== null ? planner.selected : null,
)
const plan = computed(() => planner.outline?.plan ?? null)
/** absent while it has errors */
const entry = computed(() => plan.value?.timeline.find((one) => one.id === id.value))
const fault = computed(() => findFault(entry.value?.fault ?? read('fault')))
const isOnServices = computed(() => plan.value !== null && has(plan.value, 'services'))
const hasTarget = computed(
  () =>
    ['nodes', 'nodes or links'].includes(fault.value?.targets ?? '') ||
    (fault.value?.addsReplicas && isOnServices.value),
)
const isTimed = computed(() => read('when') === null)

const offered = computed(() => catalogue().flatMap(({ fault: kind }) => (planner.offers.has(kind) ? kind : [])))
const kinds = computed(() => [...new Set([...offered.value, fault.value?.kind ?? ''])])
const problemOfKind = computed(() => planner.problems.find((one) => one.path === `${path.value}.fault`))
/** The entries with errors. One that was never valid has no bar to select. */
const wrong = computed(() =>
  planner.faultIds.filter((_, i) => planner.errors.some((one) => one.path.startsWith(`timeline[${i}].`))),
)

function changeKind({ target }: Event): void {
  const select = target as HTMLSelectElement
  if (!planner.edit(changedFault(path.value, select.value, descriptions.value))) select.value = fault.value?.kind ?? ''
}

/** What can be deployed to the target, as values of `settings`. */
const deployable = computed(() => {
  const target = read('target') ?? ''
  const own = fault.value?.deploys ? [...planner.offers.entries(fault.value.kind, { target })] : []
  return own.length > 0 ? own.map((values) => values['settings']!) : undefined
})

/** the text with what is being typed into a field; null = nothing is */
const typing = ref<string | null>(null)
watch(
  () => [planner.checkedText, planner.selected],
  () => (typing.value = null),
)
const effect = computed(() => {
  const added = entry.value && roundTripIn(typing.value ?? planner.checkedText, entry.value.id, descriptions.value)
  return added && t.plans.roundTrip[added.between](duration(added.addedMs))
})

/** A later end can need a longer phase. */
const room = () => [withRoom(descriptions.value)]

/** Expectations and other faults that name this one follow its new name. */
const renamed = (next: string) => [
  ...planner.expectationsAbout(id.value!).map((at) => (text: string) => setValue(text, `${at}.fault`, next)),
  ...retargetSameAs(planner.text, id.value!, asYaml(`same as ${next}`)),
]

const list = useTemplateRef('list')
defineExpose({ focusSearch: () => list.value?.focus() })

function remove(): void {
  if (planner.removeFault(path.value, id.value!)) planner.selected = null
}
</script>

<template>
  <form v-if="id !== null" class="fault" @submit.prevent>
    <header class="in-line gap-3">
      <h2 class="grow">{{ id }}</h2>
      <button type="button" class="action" @click="remove">{{ t.plans.remove }}</button>
    </header>
    <p v-if="fault" class="soft">{{ translated(fault.help) }}</p>
    <div class="columns flexible wrap gap-4">
      <FaultTarget v-if="plan && fault && hasTarget" :index="index" :fault="fault" :plan="plan" />
      <div class="fields plan-fields">
        <div class="plan-field">
          <label class="soft" for="fault-kind">{{ t.plans.kind }}</label>
          <select id="fault-kind" :value="fault?.kind ?? ''" @change="changeKind">
            <option v-for="kind in kinds" :key="kind">{{ kind }}</option>
          </select>
          <ProblemText v-if="problemOfKind" class="beside" :problem="problemOfKind" />
        </div>
        <PlanField :path="`${path}.id`" :label="t.plans.name" :field="entryFields.id" :also="renamed" />
        <PlanField v-if="isTimed" :path="`${path}.at`" :label="t.plans.at" :field="entryFields.at" :also="room" />
        <ConditionField v-else subject="when" :path="`${path}.when`" />
        <PlanField :path="`${path}.for`" :label="t.plans.for" :field="entryFields.for" :also="room">
          <SearchButton :fault="id" name="for" :field="entryFields.for" :value="entry?.forMs" />
        </PlanField>
        <PlanField :path="`${path}.repeat`" :label="t.plans.repeat" :field="entryFields.repeat" :also="room" />
        <PlanField
          v-if="read('repeat') !== null || read('every') !== null"
          :path="`${path}.every`"
          :label="t.plans.every"
          :field="entryFields.every"
          :also="room"
        />
        <PlanField
          v-for="(field, name) in fault?.parameters"
          :key="name"
          :path="`${path}.${name}`"
          :label="name"
          :field="field"
          :suggestions="field.kind === 'map' ? deployable : undefined"
          @typing="typing = $event"
        >
          <SearchButton :fault="id" :name="name" :field="field" :value="entry?.values[name]" />
        </PlanField>
        <p v-if="effect" class="effect" role="status">{{ effect }}</p>
      </div>
    </div>
    <p v-if="fault?.caution" class="soft small">{{ fault.caution }}.</p>
  </form>
  <div v-else class="in-column gap-2">
    <p v-if="wrong.length > 0" class="flexible wrap gap-2">
      <button v-for="one in wrong" :key="one" type="button" class="action" @click="planner.selected = one">
        {{ t.plans.correct(one) }}
      </button>
    </p>
    <FaultList v-if="offered.length > 0" ref="list" />
    <p v-else class="soft">{{ t.plans.correctFirst }}</p>
  </div>
</template>

<style scoped>
.columns {
  margin: var(--gap-2) 0;
}

.fields {
  flex: 1 1 200px;
  min-width: 0;
}

.beside {
  grid-column: 2;
}

.effect {
  grid-column: 2;
  font-weight: 600;
}
</style>
