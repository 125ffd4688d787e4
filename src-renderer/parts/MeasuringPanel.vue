<!-- The comparison or check-up in progress, and its Stop button. -->
<script setup lang="ts">
import { ref } from 'vue'
import { texts } from '@shared/languages'
import type { StudyProgress as Progress } from '@shared/run/studies/study'
import { t } from '../i18n'
import PanelBox from './PanelBox.vue'
import StopStudy from './StopStudy.vue'
import StudyProgress from './StudyProgress.vue'

defineProps<{ progress: Progress | null }>()

const { steps } = texts.studies.progress
const isStopping = ref(false)
</script>

<template>
  <PanelBox v-if="progress" :title="steps[isStopping ? 'stopping' : progress.step]">
    <template #aside>
      <StopStudy v-model:is-stopping="isStopping" :progress="progress" />
    </template>
    <progress :value="progress.done" :max="progress.of" :aria-label="t.compare.progress" />
    <StudyProgress :progress="progress" />
  </PanelBox>
</template>

<style scoped>
progress {
  width: 100%;
  accent-color: var(--accent);
}
</style>
