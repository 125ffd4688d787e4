<!-- Beside a debrief: the way to its postmortem, handing the result back, and a trainer's way back to the form. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { drillWords, texts } from '@shared/languages'
import { NAME_LENGTH_MAX, traineeName } from '@shared/run/drills/drill-result'
import type { DrillModel } from '@shared/run/drills/outages'
import { holdersOf } from '@shared/run/drills/teamwork'
import DialogBox from '../../parts/DialogBox.vue'
import { drills } from '../../stores/drills'
import { postmortem } from '../../stores/postmortem'
import { team } from '../../stores/team'

const props = defineProps<{ model: DrillModel }>()

const say = texts.training.window
const isOpen = ref(false)
const isGameDay = computed(() => props.model.drill.isGameDay === true)
const holders = computed(() => holdersOf(props.model.drill))
const isNamed = computed(() => isGameDay.value || traineeName.safeParse(team.trainee).success)

function save(): void {
  if (!isNamed.value) return
  isOpen.value = false
  void team.handBack(props.model.report.run, isGameDay.value)
}
</script>

<template>
  <button type="button" class="action" @click="postmortem.open(model)">{{ texts.postmortems.title }}</button>
  <button type="button" class="action" @click="isOpen = true">{{ say.handBack }}</button>
  <button v-if="drills.page === 'writer'" type="button" class="action" @click="drills.turnTo('writer')">
    {{ say.backToForm }}
  </button>
  <DialogBox
    v-model:open="isOpen"
    :title="say.handBackTitle"
    :text="isGameDay ? texts.postmortems.window.handBackText : say.handBackText"
  >
    <dl v-if="holders.length > 0" class="facts">
      <template v-for="({ role, name }, i) in holders" :key="i">
        <dt class="soft">{{ drillWords.roles[role] }}</dt>
        <dd>{{ name }}</dd>
      </template>
    </dl>
    <p v-else-if="isGameDay">{{ texts.postmortems.window.noRoles }}</p>
    <label v-if="!isGameDay" class="in-column gap-1">
      {{ say.yourName }}
      <input v-model="team.trainee" type="text" :maxlength="NAME_LENGTH_MAX" @keydown.enter.prevent="save" />
    </label>
    <template #buttons>
      <button type="button" class="action" @click="isOpen = false">{{ say.cancel }}</button>
      <button type="button" class="action primary" :disabled="!isNamed" @click="save">{{ say.saveResult }}</button>
    </template>
  </DialogBox>
</template>
