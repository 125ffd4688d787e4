<!-- Starts the incident of a game day, and later ends it after a question. -->
<script setup lang="ts">
import { ref } from 'vue'
import { t } from '../../i18n'
import DialogBox from '../../parts/DialogBox.vue'
import { master } from '../../stores/master'

defineProps<{ isStarted: boolean }>()

const say = t.gameDay.master
const isAsked = ref(false)

function finish(): void {
  isAsked.value = false
  void master.move({ kind: 'finish' })
}
</script>

<template>
  <button
    type="button"
    class="action"
    :class="{ primary: !isStarted }"
    :disabled="!master.isPlaying"
    @click="isStarted ? (isAsked = true) : master.move({ kind: 'start' })"
  >
    {{ isStarted ? say.finish.ask : say.start }}
  </button>
  <DialogBox v-model:open="isAsked" :title="say.finish.title" :text="say.finish.text" is-question>
    <template #buttons>
      <button type="button" class="action" @click="isAsked = false">{{ say.finish.no }}</button>
      <button type="button" class="action primary" @click="finish">{{ say.finish.yes }}</button>
    </template>
  </DialogBox>
</template>
