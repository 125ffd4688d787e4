<!-- The comparison or check-up in progress, and its Stop button. -->
<script setup lang="ts">
import { ref } from 'vue'
import { texts } from '@shared/languages'
import type { StudyProgress as Progress } from '@shared/run/studies/study'
import { t } from '../i18n'
import { call } from '../stores/engine'
import PanelBox from './PanelBox.vue'
import StudyProgress from './StudyProgress.vue'

defineProps<{ progress: Progress | null }>()

const { steps } = texts.studies.progress
/** from the click on Stop until everything is cleaned up */
const isStopping = ref(false)

async function stop(): Promise<void> {
  isStopping.value = true
  await call('study:stop', {})
  isStopping.value = false
}
</script>

<template>
  <PanelBox v-if="progress" :title="steps[isStopping ? 'stopping' : progress.step]">
    <template #aside>
      <button type="button" class="action" :disabled="isStopping || progress.step === 'stopping'" @click="stop">
        {{ t.live.stop }}
      </button>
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
