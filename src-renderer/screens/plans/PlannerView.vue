<!-- The planner: what a run will do, the faults on the time axis, forms for the common settings, and the text. All show one document. -->
<script setup lang="ts">
import { nextTick, onBeforeUnmount, onMounted, ref, useTemplateRef, watch } from 'vue'
import { startOf } from '@shared/yaml/edit'
import type { Problem } from '@shared/yaml/source'
import { t } from '../../i18n'
import FailureNotice from '../../parts/FailureNotice.vue'
import PanelBox from '../../parts/PanelBox.vue'
import YamlText from '../../parts/YamlText.vue'
import { live } from '../../stores/live'
import { planner } from '../../stores/planner'
import BeforeRun from './BeforeRun.vue'
import PlanExpectations from './PlanExpectations.vue'
import PlanForm from './PlanForm.vue'
import PlanLanes from './PlanLanes.vue'
import PlanTitle from './PlanTitle.vue'

const emit = defineEmits<{ close: [] }>()
const tab = ref('fault')
const text = useTemplateRef('text')
const form = useTemplateRef('form')
const names = useTemplateRef('names')

watch(
  () => planner.selected,
  (id) => {
    if (id === null) return
    tab.value = 'fault'
    const start = startOf(planner.text, `timeline[${planner.faultIds.indexOf(id)}]`)
    if (start !== null) text.value?.reveal(start)
  },
)

/** Shows the list of faults. */
async function pick(): Promise<void> {
  planner.selected = null
  tab.value = 'fault'
  await nextTick()
  form.value?.focusSearch()
}

async function editExpectations(): Promise<void> {
  tab.value = 'verdict'
  await nextTick()
  form.value?.focusTab()
}

function pressKey(event: KeyboardEvent): void {
  if (!(event.ctrlKey || event.metaKey) || event.altKey) return
  const key = event.key.toLowerCase()
  const isInText = event.target instanceof HTMLElement && event.target.closest('.cm-editor, input, textarea') !== null
  if (key === 's') void planner.save()
  else if (key === 'z' && !isInText) (event.shiftKey ? planner.redo : planner.undo)()
  else return
  event.preventDefault()
}
/** The keys work wherever the focus is: a removed bar leaves it nowhere, for example. */
onMounted(() => {
  window.addEventListener('keydown', pressKey)
  if (planner.isNew) names.value?.focus()
})
onBeforeUnmount(() => window.removeEventListener('keydown', pressKey))
const goTo = (problem: Problem): void => text.value?.go(problem)
</script>

<template>
  <div class="in-column gap-3">
    <header class="rigid">
      <button type="button" class="action quiet back" @click="emit('close')">← {{ t.app.nav.plans }}</button>
      <h1 class="visually-hidden">{{ planner.valid?.plan.title || planner.name }}</h1>
      <PlanTitle ref="names" />
      <PlanExpectations v-if="planner.valid" class="expected" @edit="editExpectations" />
      <div class="file in-row gap-2 one-line">
        <span v-if="!planner.isExample" class="soft small">{{
          planner.isChanged ? t.plans.unsaved : t.plans.saved
        }}</span>
        <button
          type="button"
          class="action"
          :disabled="!planner.canUndo"
          aria-keyshortcuts="Control+Z"
          @click="planner.undo()"
        >
          {{ t.plans.undo }}
        </button>
        <button
          type="button"
          class="action"
          :disabled="!planner.canRedo"
          aria-keyshortcuts="Control+Shift+Z"
          @click="planner.redo()"
        >
          {{ t.plans.redo }}
        </button>
        <button
          type="button"
          class="action"
          :disabled="!planner.isChanged"
          aria-keyshortcuts="Control+S"
          @click="planner.save()"
        >
          {{ t.plans.save }}
        </button>
      </div>
    </header>
    <FailureNotice
      v-if="planner.failure"
      :failure="planner.failure"
      :title="planner.failure.code === 'busy' && planner.file ? t.plans.conflict : undefined"
    >
      <template v-if="planner.failure.code === 'busy' && planner.file">
        <button type="button" class="action" @click="planner.save(true)">{{ t.plans.overwrite }}</button>
        <button type="button" class="action" @click="planner.detach()">{{ t.plans.asCopy }}</button>
        <button type="button" class="action" @click="planner.reload()">{{ t.plans.reload }}</button>
      </template>
      <button v-else type="button" class="action" @click="planner.failure = null">
        {{ t.app.failure.dismiss }}
      </button>
    </FailureNotice>
    <BeforeRun @problem="goTo" />
    <PanelBox v-if="planner.hasLoad" :title="t.plans.timeline" :caption="t.plans.timelineCaption">
      <template #aside><button type="button" class="action" @click="pick">{{ t.plans.addFault }}</button></template>
      <PlanLanes />
    </PanelBox>
    <div class="halves grow">
      <PanelBox fill><PlanForm ref="form" v-model:tab="tab" /></PanelBox>
      <PanelBox fill class="yaml"><YamlText ref="text" :store="planner" /></PanelBox>
    </div>
  </div>
</template>

<style scoped>
header {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr) auto;
  align-items: center;
  gap: 2px var(--gap-3);
}

.back {
  white-space: nowrap;
}

.expected {
  grid-area: 2 / 2 / 3 / 4;
}

.file {
  grid-area: 1 / 3;
}

.halves.grow {
  min-height: 300px;
}

.yaml {
  padding: 0;
  overflow: hidden;
}
</style>
