<!-- Asks which setting or variable a service of the running system gets, and injects the fault `deploy`. -->
<script setup lang="ts">
import { computed, onBeforeUnmount, ref, shallowRef, watch } from 'vue'
import type { Failure } from '@shared/api/contract'
import { flowMap } from '@shared/yaml/field'
import { t } from '../../i18n'
import DialogBox from '../../parts/DialogBox.vue'
import FailureNotice from '../../parts/FailureNotice.vue'
import { live } from '../../stores/live'
import { deployment } from './faultMenu'

const say = t.live.deploy
const name = ref('')
const value = ref('')
const failure = shallowRef<Failure | null>(null)
const isSending = ref(false)
const chosen = computed(() => deployment.value?.choices.find((one) => one.name === name.value))

watch(deployment, (now) => (name.value = now?.choices[0]?.name ?? ''))
watch(chosen, (now) => {
  value.value = now?.value ?? ''
  failure.value = null
})

const close = (): void => void (deployment.value = null)
onBeforeUnmount(close)

async function deploy(): Promise<void> {
  if (!deployment.value || isSending.value) return
  isSending.value = true
  const settings = flowMap({ [name.value]: value.value.trim() })
  const injected = await live.tryInject({ fault: 'deploy', target: deployment.value.target, values: { settings } })
  isSending.value = false
  if (injected.ok) close()
  else failure.value = injected.error
}
</script>

<template>
  <DialogBox v-if="deployment" :open="true" :title="say.title(deployment.target)" :text="say.text" @update:open="close">
    <FailureNotice v-if="failure" :failure="failure" />
    <form id="deployment" class="in-column gap-3" @submit.prevent="deploy">
      <label class="in-column gap-1 soft"
        >{{ say.name }}
        <select v-model="name" class="field">
          <option v-for="choice in deployment.choices" :key="choice.name">{{ choice.name }}</option>
        </select>
      </label>
      <label class="in-column gap-1 soft"
        >{{ say.value }}
        <select v-if="chosen?.options.length" v-model="value" class="field">
          <option v-for="option in chosen.options" :key="option">{{ option }}</option>
        </select>
        <input v-else v-model="value" class="field" type="text" spellcheck="false" required />
      </label>
      <p v-if="chosen" class="soft small">{{ say.atStart(chosen.value) }}</p>
    </form>
    <template #buttons>
      <button type="button" class="action" @click="close">{{ say.cancel }}</button>
      <button type="submit" class="action primary" form="deployment">{{ say.submit }}</button>
    </template>
  </DialogBox>
</template>
