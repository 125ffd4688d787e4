<!-- Shown after a run: its verdict, how it ended, and how many clean-up steps are done. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { LiveFrame } from '@shared/run/live'
import { translated } from '@shared/languages/translated'
import { t } from '../../i18n'
import VerdictBadge from '../../parts/VerdictBadge.vue'
import { live } from '../../stores/live'
import { repeat } from '../../stores/repeat'
import { result } from '../../stores/result'

const props = defineProps<{ frame: LiveFrame }>()
const cleanup = computed(() => live.cleanup ?? props.frame.ended?.cleanup ?? null)
</script>

<template>
  <section v-if="frame.ended" class="ended in-row gap-3 rigid" role="status">
    <VerdictBadge :run="{ ...frame.ended, title: frame.title, figures: { timeouts: frame.ended.timeouts } }" />
    <span class="cut-off" :title="translated(frame.ended.reason)">{{ translated(frame.ended.reason) }}</span>
    <strong class="end rigid">{{ t.live.ends[frame.ended.end] }}</strong>
    <span v-if="cleanup" class="rigid">{{ t.live.cleanup(cleanup.done, cleanup.of) }}</span>
    <button
      type="button"
      class="action primary rigid to-end"
      @click="frame.repeat ? repeat.open(frame.repeat.repeat) : result.open(frame.run)"
    >
      {{ t.live.openResult }}
    </button>
  </section>
</template>

<style scoped>
.ended {
  height: 34px;
  padding: 0 0 0 12px;
}

.end {
  font-size: 18px;
}
</style>
