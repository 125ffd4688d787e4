<!-- Answers a question of call by call. The answer is saved in the description of the system. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { REASON_LENGTH_MAX } from '@shared/workload/intended'
import FailureNotice from '../../parts/FailureNotice.vue'
import { loadable } from '../../stores/engine'

const props = defineProps<{ run: string; question: string }>()
const emit = defineEmits<{ saved: [] }>()
const say = texts.openQuestions.screen

const reason = ref('')
const { value: saved, failure, isLoading, load } = loadable('question:answer')
const canAnswer = computed(() => reason.value.trim() !== '' && !isLoading.value)

async function answer(isBug: boolean): Promise<void> {
  await load({ run: props.run, question: props.question, isBug, reason: reason.value })
  if (!failure.value) emit('saved')
}
</script>

<template>
  <div class="in-column gap-2" role="group" :aria-label="say.title">
    <div class="fields">
      <label class="in-row gap-2 grow">
        <span class="rigid">{{ say.reason }}</span>
        <input v-model="reason" class="grow" :maxlength="REASON_LENGTH_MAX" />
      </label>
      <button type="button" class="action" :disabled="!canAnswer" @click="answer(false)">{{ say.intended }}</button>
      <button type="button" class="action" :disabled="!canAnswer" @click="answer(true)">{{ say.bug }}</button>
    </div>
    <FailureNotice v-if="failure" :failure="failure" />
    <p v-else class="told" :class="{ soft: !saved }" aria-live="polite">{{ saved ? translated(saved) : say.hint }}</p>
  </div>
</template>

<style scoped>
.fields {
  display: flex;
  gap: var(--gap-2);
  max-width: 760px;
}

.told {
  overflow-wrap: anywhere;
  user-select: text;
}
</style>
