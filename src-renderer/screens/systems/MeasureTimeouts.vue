<!-- Asks for the longest wait, before the timeouts of a system are measured. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { texts } from '@shared/languages'
import { LONGEST_MS, USUAL_LONGEST_MS } from '@shared/plan/sections/timeouts'
import { t } from '../../i18n'
import DialogBox from '../../parts/DialogBox.vue'

const isOpen = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ start: [longestMs: number] }>()

const say = texts.timeoutReport.screen
const seconds = ref<number | ''>(USUAL_LONGEST_MS / 1_000)
const longestMs = computed(() => Math.round(Number(seconds.value) * 1_000))
const isValid = computed(() => longestMs.value >= LONGEST_MS.min && longestMs.value <= LONGEST_MS.max)

function start(): void {
  if (!isValid.value) return
  isOpen.value = false
  emit('start', longestMs.value)
}
</script>

<template>
  <DialogBox v-model:open="isOpen" :title="texts.timeoutReport.name" :text="say.hint">
    <label class="in-row gap-2">
      {{ say.longest }}
      <input
        v-model.number="seconds"
        type="number"
        step="any"
        :min="LONGEST_MS.min / 1_000"
        :max="LONGEST_MS.max / 1_000"
        :aria-invalid="!isValid"
        @keydown.enter="start"
      />
      {{ isValid ? 's' : `${LONGEST_MS.min / 1_000}–${LONGEST_MS.max / 1_000} s` }}
    </label>
    <p class="soft small">{{ say.longestHint }}</p>
    <template #buttons>
      <button type="button" class="action" @click="isOpen = false">{{ t.app.help.close }}</button>
      <button type="button" class="action primary" :disabled="!isValid" @click="start">
        {{ t.ownSystems.next.measure }}
      </button>
    </template>
  </DialogBox>
</template>

<style scoped>
input {
  width: 80px;
}
</style>
