<!-- A field for a text of a game day, with the button that sends it. Enter sends too. The text stays if that fails. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { TEXT_LENGTH_MAX } from '@shared/run/drills/game-day'

const props = defineProps<{
  label: string
  placeholder?: string
  button: string
  rows: number
  isOff: boolean
  /** resolves with whether the text was accepted */
  send: (text: string) => Promise<boolean>
}>()
const text = defineModel<string>({ default: '' })

const isSending = ref(false)
const canSend = computed(() => !props.isOff && !isSending.value && text.value.trim() !== '')

async function submit(): Promise<void> {
  if (!canSend.value) return
  const sent = text.value
  isSending.value = true
  if ((await props.send(sent)) && text.value === sent) text.value = ''
  isSending.value = false
}

function pressEnter(event: KeyboardEvent): void {
  if (event.isComposing) return // it confirms a word of an input method
  event.preventDefault()
  void submit()
}
</script>

<template>
  <div class="send flexible gap-1 rigid">
    <textarea
      v-model="text"
      class="grow"
      :rows="rows"
      :maxlength="TEXT_LENGTH_MAX"
      :aria-label="label"
      :placeholder="placeholder ?? label"
      @keydown.enter="pressEnter"
    />
    <button type="button" class="action" :disabled="!canSend" @click="submit">{{ button }}</button>
  </div>
</template>

<style scoped>
.send {
  align-items: flex-end;
}

textarea {
  height: auto;
  padding-block: 3px;
  resize: none;
}
</style>
