<!-- Runs a recorded plan again with other settings of its system, another load or another seed. -->
<script setup lang="ts">
import { computed, onBeforeMount } from 'vue'
import { fieldName, t } from '../../i18n'
import DialogBox from '../../parts/DialogBox.vue'
import FailureNotice from '../../parts/FailureNotice.vue'
import RepeatButton from '../../parts/RepeatButton.vue'
import { live } from '../../stores/live'
import { notice } from '../../stores/notice'
import { planner } from '../../stores/planner'
import ClusterForm from './ClusterForm.vue'
import PlanField from './PlanField.vue'
import { reason, start } from './start'

const props = defineProps<{ title: string; text: string }>()
const emit = defineEmits<{ close: [] }>()

let discard = (): void => {}
onBeforeMount(() => {
  notice.failure = null
  discard = planner.openInDialog(props.title, props.text)
})
const fields = computed(() => planner.outline?.source.values)
/** A plan with several groups of clients, or without load, has no single rate. */
const paths = computed(() => [...(fields.value?.has('load.rate') && planner.hasLoad ? ['load.rate'] : []), 'seed'])
const blocked = computed(() => (planner.isValid ? reason.value : (planner.errors[0]?.message ?? null)))

async function run(): Promise<void> {
  if (await start(planner.text)) close()
}

/** The changed copy isn't kept: the run has its plan. */
function close(): void {
  discard()
  emit('close')
}
</script>

<template>
  <DialogBox :open="true" :title="t.plans.runAgain" :text="title" @update:open="close">
    <div class="fields plan-fields">
      <ClusterForm :fields="fields" />
      <PlanField v-for="path in paths" :key="path" :path="path" :label="fieldName(path)" :field="fields?.get(path)" />
    </div>
    <FailureNotice v-if="notice.failure" :failure="notice.failure" />
    <p v-if="blocked" class="soft small">{{ blocked }}</p>
    <template #buttons>
      <button type="button" class="action" @click="close">{{ t.plans.cancel }}</button>
      <RepeatButton
        v-if="planner.valid"
        :text="planner.text"
        :duration-ms="planner.valid.preview.durationMs"
        :disabled="blocked !== null || live.isStarting"
        @started="close"
      />
      <button type="button" class="action primary" :disabled="blocked !== null || live.isStarting" @click="run">
        {{ t.home.run }}
      </button>
    </template>
  </DialogBox>
</template>

<style scoped>
.fields {
  max-height: calc(100vh - 220px);
  margin: -4px;
  padding: 4px; /* for the outline of the focus */
  overflow-y: auto;
}
</style>
