<!-- What really happens in a drill: the system, its hidden faults, and the actions that fix it. -->
<script setup lang="ts">
import { computed } from 'vue'
import { drillWords, texts } from '@shared/languages'
import { capabilitiesOf, lacking, USUAL_CAPABILITIES } from '@shared/plan/capabilities'
import { newFaultEntry, newSteps } from '@shared/plan/editing/drill-form'
import { faultOf } from '@shared/plan/faults'
import { catalogue } from '@shared/plan/faults/catalogue'
import { actionsFor } from '@shared/plan/templates/drill-actions'
import { isFileReference } from '@shared/descriptions/in-plan'
import { t } from '../../../i18n'
import MenuBox from '../../../parts/MenuBox.vue'
import MissingProgram from '../../../parts/MissingProgram.vue'
import PanelBox from '../../../parts/PanelBox.vue'
import SystemSelect from '../../../parts/SystemSelect.vue'
import { descriptions } from '../../../stores/descriptions'
import { writer } from '../../../stores/drillWriter'
import EntryFields from './EntryFields.vue'
import FormField from './FormField.vue'

const say = texts.training.writer

const system = computed(() => writer.plan?.cluster.described?.reference ?? writer.plan?.cluster.system ?? 'faultline')
const capabilities = computed(() => (writer.plan ? capabilitiesOf(writer.plan) : USUAL_CAPABILITIES))
const causeOf = (fault: string) => faultOf(fault).cause ?? faultOf(fault).drillCause
/** A trainee can't name a fault without a cause, so the form offers none. */
const offered = computed(() =>
  catalogue().filter(
    ({ fault }) => causeOf(fault) !== null && lacking(capabilities.value, faultOf(fault).needs) === null,
  ),
)
const families = computed(() => Map.groupBy(offered.value, ({ family }) => family))

function addFault(event: Event): void {
  const select = event.target as HTMLSelectElement
  const chosen = offered.value.find(({ fault }) => fault === select.value)
  if (chosen) writer.form.faults.push(newFaultEntry(writer.form, chosen, descriptions.value))
  select.value = ''
}

const actions = computed(() =>
  actionsFor(capabilities.value).map((action) => ({
    text: drillWords.actions[action],
    run: () => void writer.form.steps.push(...newSteps(writer.form, action, descriptions.value)),
  })),
)
</script>

<template>
  <PanelBox :title="say.incident" :caption="say.incidentCaption">
    <div class="in-column gap-2">
      <div class="halves">
        <div class="in-column">
          <span class="soft small">{{ t.drills.brief.system }}</span>
          <SystemSelect :system="system" @choose="writer.chooseSystem" />
        </div>
        <FormField v-model="writer.form.limit" path="phases.faults" :label="say.limit" />
      </div>
      <MissingProgram :system="system" />
      <p v-if="isFileReference(system)" class="caution small">{{ say.ownSystem(system) }}</p>
      <EntryFields
        v-for="(_, i) in writer.form.faults"
        :key="i"
        v-model="writer.form.faults[i]!"
        :path="`timeline[${i}]`"
        :name="say.fault(i + 1)"
        @remove="writer.form.faults.splice(i, 1)"
      />
      <p v-if="writer.form.faults.length === 0" class="soft">{{ say.noFault }}</p>
      <select class="add" :aria-label="say.addFault" @change="addFault">
        <option value="">{{ say.addFault }}</option>
        <optgroup v-for="[family, faults] in families" :key="family" :label="t.faults.families[family]">
          <option v-for="{ fault } in faults" :key="fault" :value="fault">
            {{ say.choice(fault, texts.causeNames[causeOf(fault)!]) }}
          </option>
        </optgroup>
      </select>
    </div>
  </PanelBox>
  <PanelBox :title="say.steps" :caption="say.stepsCaption">
    <div class="in-column gap-2">
      <EntryFields
        v-for="(_, i) in writer.form.steps"
        :key="i"
        v-model="writer.form.steps[i]!"
        :path="`drill.steps[${i}]`"
        :name="say.step(i + 1)"
        @remove="writer.form.steps.splice(i, 1)"
      />
      <MenuBox align="start" :items="actions">
        <button type="button" class="action add">{{ say.addStep }}</button>
      </MenuBox>
      <slot />
    </div>
  </PanelBox>
</template>

<style scoped>
.add {
  align-self: flex-start;
  max-width: 100%;
}
</style>
