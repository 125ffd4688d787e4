<!-- Which run of a repeat is in progress, how the others ended, and how long the rest takes. -->
<script setup lang="ts">
import type { LiveFrame } from '@shared/api/live'
import { translated } from '@shared/languages/translated'
import { duration } from '@shared/result/numbers'
import { t } from '../../i18n'

defineProps<{ repeat: NonNullable<LiveFrame['repeat']> }>()
</script>

<template>
  <p class="flexible gap-4 rigid one-line" role="status" :title="t.repeat.stopHint">
    <strong>{{ t.repeat.progress(Math.min(repeat.planned, repeat.of + 1), repeat.planned) }}</strong>
    <span v-if="repeat.of > 0" :class="{ 'tone-bad': repeat.not_held > 0 }">{{
      t.repeat.held(repeat.held, repeat.of)
    }}</span>
    <span v-if="!repeat.isOver" class="soft">{{
      t.repeat.left(duration(Math.ceil(repeat.leftMs / 1_000) * 1_000))
    }}</span>
    <span class="cut-off soft" :title="translated(repeat.note)">{{ translated(repeat.note) }}</span>
  </p>
</template>
