<!-- How far a study is, and how long the rest takes. The slot has its result so far. -->
<script setup lang="ts">
import { computed, onUnmounted, ref } from 'vue'
import { translated } from '@shared/languages/translated'
import { currentText, leftText } from '@shared/result/words/study-progress'
import type { StudyProgress } from '@shared/run/studies/study'

/** Without `atWallMs`, the parent keeps `leftMs` up to date. */
const props = defineProps<{
  progress: Pick<StudyProgress, 'kind' | 'done' | 'of' | 'leftMs' | 'note'> & { atWallMs?: number }
}>()

const nowMs = ref(Date.now())
const clock = setInterval(() => (nowMs.value = Date.now()), 1_000)
onUnmounted(() => clearInterval(clock))

const left = computed(() => {
  const { leftMs, atWallMs = nowMs.value } = props.progress
  return leftMs === null ? null : leftText(leftMs - Math.max(0, nowMs.value - atWallMs))
})
</script>

<template>
  <p class="flexible gap-4 rigid one-line" role="status">
    <strong>{{ currentText(progress) }}</strong>
    <slot />
    <span v-if="left !== null" class="soft" role="timer" aria-live="off">{{ left }}</span>
    <span class="cut-off soft" :title="translated(progress.note)">{{ translated(progress.note) }}</span>
  </p>
</template>
