<!-- Asks for the final hypothesis, then ends the drill. The trainee can look again before answering. -->
<script setup lang="ts">
import type { LiveDrill } from '@shared/run/drills/live'
import type { LiveFrame } from '@shared/run/live'
import { t } from '../../i18n'
import DialogBox from '../../parts/DialogBox.vue'
import { drills } from '../../stores/drills'
import HypothesisForm from './HypothesisForm.vue'

defineProps<{ over: LiveDrill['over']; frame: LiveFrame }>()
const isOpen = defineModel<boolean>('open', { required: true })
</script>

<template>
  <DialogBox v-model:open="isOpen" :title="t.drills.final.title[over ?? 'trainee']" :text="t.drills.final.text">
    <HypothesisForm :frame="frame" />
    <template #buttons>
      <button type="button" class="action" :disabled="drills.isFinishing" @click="isOpen = false">
        {{ over ? t.drills.final.lookAgain : t.drills.final.goOn }}
      </button>
      <button
        type="button"
        class="action primary"
        :disabled="drills.isFinishing || drills.hypothesis === null"
        @click="drills.finish()"
      >
        {{ drills.isFinishing ? t.drills.final.judging : t.drills.final.finish }}
      </button>
    </template>
  </DialogBox>
</template>
