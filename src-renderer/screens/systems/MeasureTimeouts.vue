<!-- Starts the measurement of a system's timeouts, with a field for the longest wait. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { texts } from '@shared/languages'
import { LONGEST_MS, USUAL_LONGEST_MS } from '@shared/plan/sections/timeouts'

defineProps<{ disabled: boolean }>()
const emit = defineEmits<{ start: [longestMs: number] }>()

const say = texts.timeoutReport.screen
const seconds = ref<number | ''>(USUAL_LONGEST_MS / 1_000)
const longestMs = computed(() => Math.round(Number(seconds.value) * 1_000))
const isValid = computed(() => longestMs.value >= LONGEST_MS.min && longestMs.value <= LONGEST_MS.max)
</script>

<template>
  <span class="measure">
    <button
      type="button"
      class="action"
      :disabled="disabled || !isValid"
      :title="say.hint"
      @click="emit('start', longestMs)"
    >
      {{ texts.timeoutReport.name }}
    </button>
    <label class="measure soft small" :title="say.longestHint">
      {{ say.longest }}
      <input
        v-model.number="seconds"
        type="number"
        step="any"
        :min="LONGEST_MS.min / 1_000"
        :max="LONGEST_MS.max / 1_000"
        :aria-invalid="!isValid"
      />
      {{ isValid ? 's' : `${LONGEST_MS.min / 1_000}–${LONGEST_MS.max / 1_000} s` }}
    </label>
  </span>
</template>

<style scoped>
.measure {
  display: inline-flex;
  align-items: center;
  gap: 6px;
  white-space: nowrap;
}

input {
  width: 56px;
  height: 28px;
}
</style>
