<!-- Which run of a repeat is in progress, how the others ended, and how long the rest takes. -->
<script setup lang="ts">
import type { LiveFrame } from '@shared/run/live'
import { t } from '../../i18n'
import StudyProgress from '../../parts/StudyProgress.vue'

defineProps<{ repeat: NonNullable<LiveFrame['repeat']> }>()
</script>

<template>
  <StudyProgress
    :progress="{
      kind: 'repeat',
      done: repeat.of,
      of: repeat.planned,
      leftMs: repeat.isOver || repeat.leftMs === 0 ? null : repeat.leftMs,
      note: repeat.note,
    }"
    :title="t.repeat.stopHint"
  >
    <span v-if="repeat.of > 0" :class="{ 'tone-bad': repeat.not_held > 0 }">{{
      t.repeat.held(repeat.held, repeat.of)
    }}</span>
  </StudyProgress>
</template>
