<!-- Runs a plan several times, each with its own seed. Says before how long this takes. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { runsMs } from '@shared/plan/time/phases'
import { REPEATS_MAX } from '@shared/plan/variants/run-comparison'
import { duration } from '@shared/result/words/numbers'
import { t } from '../i18n'
import { live } from '../stores/live'
import { navigation } from '../stores/navigation'

/** `durationMs`: of the plan; 0 = it has no phases, so its time is unknown */
const props = defineProps<{ text: string; durationMs: number; disabled: boolean }>()
const emit = defineEmits<{ started: [] }>()
const count = ref<number | ''>(10)
/** null = the field has no valid number */
const runs = computed(() =>
  Number.isInteger(count.value) && Number(count.value) >= 2 && Number(count.value) <= REPEATS_MAX
    ? Number(count.value)
    : null,
)

async function start(): Promise<void> {
  if (runs.value === null || !(await live.start({ text: props.text, repeat: runs.value }))) return
  navigation.go('live')
  emit('started')
}
</script>

<template>
  <span class="repeat" :title="t.repeat.hint">
    <span v-if="runs === null || durationMs > 0" class="soft small">{{
      runs === null ? `2–${REPEATS_MAX}` : t.repeat.estimate(duration(runsMs(durationMs, runs)))
    }}</span>
    <input
      v-model.number="count"
      type="number"
      min="2"
      :max="REPEATS_MAX"
      :aria-label="t.repeat.count"
      :aria-invalid="runs === null"
    />
    <button type="button" class="action" :disabled="disabled || runs === null" @click="start">
      {{ t.repeat.run(runs) }}
    </button>
  </span>
</template>

<style scoped>
.repeat {
  display: inline-flex;
  align-items: center;
  gap: 6px;
  margin-right: var(--gap-2);
  white-space: nowrap;
}

input {
  width: 52px;
  height: 28px;
}
</style>
