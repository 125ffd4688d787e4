<!-- A run that measures timeouts: what it measures now, and what it has done so far. -->
<script setup lang="ts">
import { shallowRef, watch } from 'vue'
import type { LiveFrame } from '@shared/run/live'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { clock } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import PanelBox from '../../parts/PanelBox.vue'
import { live } from '../../stores/live'
import EndedNotice from './EndedNotice.vue'
import PreflightSteps from './PreflightSteps.vue'

const props = defineProps<{ frame: LiveFrame }>()

const say = texts.timeoutReport.screen
const STEPS_MAX = 12

/** the latest first. A step that is shorter than the time between two frames may be missing */
const steps = shallowRef<{ atMs: number; text: string }[]>([])
watch(
  () => props.frame,
  ({ run, phase, step, nowMs }, before) => {
    if (run !== before?.run) steps.value = []
    const text = translated(step)
    if (phase === 'faults' && text !== '' && text !== steps.value[0]?.text)
      steps.value = [{ atMs: Math.max(0, nowMs), text }, ...steps.value].slice(0, STEPS_MAX)
  },
  { immediate: true },
)
</script>

<template>
  <PanelBox class="rigid" :title="frame.title">
    <template #aside>
      <button v-if="!frame.ended" type="button" class="action" :disabled="live.isStopping" @click="live.stop()">
        {{ t.live.stop }}
      </button>
    </template>
    <EndedNotice v-if="frame.ended" :frame="frame" />
    <p v-else class="now in-row gap-3">
      <strong class="rigid">{{ clock(Math.max(0, frame.nowMs)) }}</strong>
      <span class="cut-off" :title="translated(frame.step)">{{ translated(frame.step) }}</span>
    </p>
    <p class="soft small">{{ say.note }}</p>
  </PanelBox>
  <PanelBox v-if="frame.phase === 'preflight'" :title="t.live.preflight"><PreflightSteps /></PanelBox>
  <PanelBox v-else-if="steps.length > 0" :title="say.steps">
    <ol class="divided">
      <li v-for="(step, i) in steps" :key="i" class="flexible gap-3">
        <span class="soft rigid">{{ clock(step.atMs) }}</span>
        <span class="cut-off" :title="step.text">{{ step.text }}</span>
      </li>
    </ol>
  </PanelBox>
</template>

<style scoped>
/* It is as high as the notice that replaces it. */
.now {
  height: 34px;
  font-size: var(--text-large);
}

li {
  padding: 4px 0;
}
</style>
