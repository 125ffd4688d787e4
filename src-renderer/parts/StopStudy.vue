<!-- The button that stops the comparison or check-up in progress. -->
<script setup lang="ts">
import { texts } from '@shared/languages'
import type { StudyProgress } from '@shared/run/studies/study'
import { t } from '../i18n'
import { call } from '../stores/engine'

defineProps<{ progress: StudyProgress }>()
/** from the click until everything is cleaned up */
const isStopping = defineModel<boolean>('isStopping', { default: false })

async function stop(): Promise<void> {
  isStopping.value = true
  await call('study:stop', {})
  isStopping.value = false
}
</script>

<template>
  <button
    type="button"
    class="action rigid"
    :disabled="isStopping || progress.step === 'stopping'"
    :title="isStopping ? texts.studies.progress.steps.stopping : undefined"
    @click="stop"
  >
    {{ t.live.stop }}
  </button>
</template>
