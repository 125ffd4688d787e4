<!-- Asks for the reason why a weakness is accepted. -->
<script setup lang="ts">
import { onMounted, ref, useTemplateRef } from 'vue'
import type { KnownWeakness } from '@shared/checkup/history/history'
import { ACCEPTED_LENGTH_MAX } from '@shared/descriptions/sections/accepted'
import { t } from '../../../i18n'
import { overview } from '../../../stores/overview'

const props = defineProps<{ known: KnownWeakness }>()
const emit = defineEmits<{ done: [] }>()

const say = t.overview.weakness
const reason = ref('')
const field = useTemplateRef('field')
onMounted(() => field.value?.focus())

async function accept(): Promise<void> {
  await overview.accept(props.known, reason.value)
  emit('done')
}
</script>

<template>
  <form class="in-column gap-1" @submit.prevent="accept" @keydown.esc="emit('done')">
    <div class="in-row gap-2">
      <input
        ref="field"
        v-model="reason"
        class="grow"
        :aria-label="say.reason"
        :placeholder="say.reason"
        :maxlength="ACCEPTED_LENGTH_MAX"
      />
      <button class="action" :disabled="reason.trim() === ''">{{ say.confirm }}</button>
    </div>
    <p class="soft small">{{ say.acceptHint }}</p>
  </form>
</template>
