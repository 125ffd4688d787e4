<!-- Beside a debrief: a trainee hands the result back under a name, and a trainer returns to the form. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { texts } from '@shared/languages'
import { NAME_LENGTH_MAX, traineeName } from '@shared/run/drills/drill-result'
import DialogBox from '../../parts/DialogBox.vue'
import { drills } from '../../stores/drills'
import { team } from '../../stores/team'

const props = defineProps<{ run: string }>()

const say = texts.training.window
const isOpen = ref(false)
const isNamed = computed(() => traineeName.safeParse(team.trainee).success)

function save(): void {
  if (!isNamed.value) return
  isOpen.value = false
  void team.handBack(props.run)
}
</script>

<template>
  <button type="button" class="action" @click="isOpen = true">{{ say.handBack }}</button>
  <button v-if="drills.page === 'writer'" type="button" class="action" @click="drills.turnTo('writer')">
    {{ say.backToForm }}
  </button>
  <DialogBox v-model:open="isOpen" :title="say.handBackTitle" :text="say.handBackText">
    <label class="in-column gap-1">
      {{ say.yourName }}
      <input v-model="team.trainee" type="text" :maxlength="NAME_LENGTH_MAX" @keydown.enter.prevent="save" />
    </label>
    <template #buttons>
      <button type="button" class="action" @click="isOpen = false">{{ say.cancel }}</button>
      <button type="button" class="action primary" :disabled="!isNamed" @click="save">{{ say.saveResult }}</button>
    </template>
  </DialogBox>
</template>
