<!-- How far a repeat, a comparison or a search is, and how long the rest takes. The slot has its result so far. -->
<script setup lang="ts">
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { duration } from '@shared/result/words/numbers'
import type { StudyProgress } from '@shared/run/studies/study'

defineProps<{ progress: Pick<StudyProgress, 'kind' | 'done' | 'of' | 'leftMs' | 'note'> }>()

const say = texts.studies.progress
</script>

<template>
  <p class="flexible gap-4 rigid one-line" role="status">
    <strong>{{ say.current(progress.kind, Math.min(progress.of, progress.done + 1), progress.of) }}</strong>
    <slot />
    <span v-if="progress.leftMs !== null" class="soft">{{
      say.left(duration(Math.ceil(progress.leftMs / 1_000) * 1_000))
    }}</span>
    <span class="cut-off soft" :title="translated(progress.note)">{{ translated(progress.note) }}</span>
  </p>
</template>
