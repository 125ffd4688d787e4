<!-- The selected fault: its target on a map of the system, its time, its parameters, and what it does to round trips. Without one, the list of all faults. -->
<script setup lang="ts">
import { computed, ref, useTemplateRef, watch } from 'vue'
import { translated } from '@shared/languages/translated'
import { asYaml, setValue, valueAt } from '@shared/yaml/edit'
import { roundTripIn } from '@shared/plan/editing/preview'
import { retargetSameAs, withRoom } from '@shared/plan/editing/timeline-edit'
import { findFault } from '@shared/plan/faults'
import { entryFields } from '@shared/plan/sections/timeline'
import { duration } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import { descriptions } from '../../stores/descriptions'
import { planner } from '../../stores/planner'
import ConditionField from './ConditionField.vue'
import FaultList from './FaultList.vue'
import FaultTarget from './FaultTarget.vue'
import PlanField from './PlanField.vue'
import SearchButton from './SearchButton.vue'

/**
 * Position in the last valid plan; -1 if the text has errors and another number of faults, because the position can be
 * another fault's.
 */
const index = computed(() => {
  const ids = planner.valid?.plan.timeline.map(({ id }) => id) ?? []
  const isInText = (i: number): boolean => valueAt(planner.checkedText, `timeline[${i}]`) !== null
  return planner.isValid || (isInText(ids.length - 1) && !isInText(ids.length))
    ? ids.indexOf(planner.selected ?? '')
    : -1
})
const entry = computed(() => planner.valid?.plan.timeline[index.value] ?? null)
const path = computed(() => `timeline[${index.value}]`)
const fault = computed(() => findFault(entry.value?.fault))
const hasTarget = computed(() => fault.value?.targets === 'nodes' || fault.value?.targets === 'nodes or links')
const isTimed = computed(() => entry.value?.when === null)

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
const renamed = (id: string) => [
  ...planner.expectationsAbout(entry.value!.id).map((at) => (text: string) => setValue(text, `${at}.fault`, id)),
  ...retargetSameAs(planner.text, entry.value!.id, asYaml(`same as ${id}`)),
]

const list = useTemplateRef('list')
defineExpose({ focusSearch: () => list.value?.focus() })

function remove(): void {
  if (planner.removeFault(path.value, entry.value!.id)) planner.selected = null
}
</script>

<template>
  <form v-if="entry && fault" class="fault" @submit.prevent>
    <header class="in-line gap-3">
      <h2>{{ entry.id }}</h2>
      <p class="grow soft">{{ translated(fault.help) }}</p>
      <button type="button" class="action" @click="remove">{{ t.plans.remove }}</button>
    </header>
    <p v-if="fault.caution" class="soft small">{{ fault.caution }}.</p>
    <div class="columns flexible wrap gap-4">
      <FaultTarget v-if="planner.valid && hasTarget" :index="index" :fault="fault" :plan="planner.valid.plan" />
      <div class="fields in-column gap-2">
        <PlanField :path="`${path}.id`" :label="t.plans.name" :field="entryFields.id" :also="renamed" />
        <PlanField v-if="isTimed" :path="`${path}.at`" :label="t.plans.at" :field="entryFields.at" :also="room" />
        <ConditionField v-else subject="when" :path="`${path}.when`" />
        <PlanField :path="`${path}.for`" :label="t.plans.for" :field="entryFields.for" :also="room">
          <SearchButton :fault="entry.id" name="for" :field="entryFields.for" :value="entry.forMs" />
        </PlanField>
        <PlanField :path="`${path}.repeat`" :label="t.plans.repeat" :field="entryFields.repeat" :also="room" />
        <PlanField
          v-if="valueAt(planner.checkedText, `${path}.repeat`) !== null"
          :path="`${path}.every`"
          :label="t.plans.every"
          :field="entryFields.every"
          :also="room"
        />
        <PlanField
          v-for="(field, name) in fault.parameters"
          :key="name"
          :path="`${path}.${name}`"
          :label="name"
          :field="field"
          @typing="typing = $event"
        >
          <SearchButton :fault="entry.id" :name="name" :field="field" :value="entry.values[name]" />
        </PlanField>
        <p v-if="effect" class="effect" role="status">{{ effect }}</p>
      </div>
    </div>
  </form>
  <FaultList v-else-if="planner.isValid" ref="list" />
  <p v-else class="soft">{{ t.plans.correctFirst }}</p>
</template>

<style scoped>
.columns {
  margin-top: var(--gap-2);
}

.fields {
  flex: 1 1 260px;
}

.effect {
  padding-left: calc(132px + var(--gap-2));
  font-weight: 600;
}
</style>
