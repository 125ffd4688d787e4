<!-- A button, and its dialog that adds typed requests, curl commands or the requests of files to the open description. -->
<script setup lang="ts">
import { computed, ref, shallowRef, useTemplateRef } from 'vue'
import { failureOf } from '@shared/api/contract'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import type { Text } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import { formatSize } from '@shared/yaml/units'
import { namedRequestsOf } from '@shared/descriptions/description'
import { SOURCE_BYTES_MAX } from '@shared/drafts/types'
import { decodeText } from '@shared/text'
import { t } from '../../i18n'
import DialogBox from '../../parts/DialogBox.vue'
import { ownSystems } from '../../stores/ownSystems'

const EXAMPLE = 'POST /orders {"item": "tea"}\nGET /orders/${id}'

const say = t.ownSystems.requests
const isOpen = ref(false)
const typed = ref('')
const to = ref<string | null>(null)
const chooser = useTemplateRef('chooser')
const problem = shallowRef<Text | null>(null)

const services = computed(
  () => ownSystems.valid?.services.filter(({ part, kind }) => part === null && kind !== 'worker') ?? [],
)

function open(): void {
  to.value = (ownSystems.valid && namedRequestsOf(ownSystems.valid)[0]?.to) ?? services.value[0]?.name ?? null
  problem.value = null
  isOpen.value = true
}

/** @param files empty = add what is typed */
async function add(files: readonly File[] = []): Promise<void> {
  try {
    // Its parsers would slow down the start of the window.
    const { withRequests, withRequestsOf } = await import('@shared/drafts/more-requests')
    const chosen = await Promise.all(files.map(textOf))
    const { text } = ownSystems
    ownSystems.change(
      files.length > 0 ? withRequestsOf(text, chosen, to.value) : withRequests(text, typed.value, to.value),
    )
    if (files.length === 0) typed.value = ''
    isOpen.value = false
  } catch (error) {
    problem.value = failureOf(error).message
  }
}

async function addChosen(): Promise<void> {
  const files = [...chooser.value!.files!]
  chooser.value!.value = '' // so that the same file can be chosen again
  if (files.length > 0) await add(files)
}

async function textOf(file: File): Promise<{ name: string; text: string }> {
  const { largerThan, unreadable } = message.drafts.problems
  if (file.size > SOURCE_BYTES_MAX)
    throw new FaultlineError('usage', largerThan(file.name, formatSize(SOURCE_BYTES_MAX)))
  const decoded = decodeText(new Uint8Array(await file.arrayBuffer()))
  if ('text' in decoded) return { name: file.name, text: decoded.text }
  throw new FaultlineError(
    'usage',
    unreadable(file.name, message.archive.file.undecodable(decoded.problem, decoded.remedy)),
  )
}
</script>

<template>
  <button
    v-if="!ownSystems.valid || ownSystems.valid.client.kind === 'named' || ownSystems.valid.compose"
    type="button"
    class="action"
    @click="open"
  >
    {{ say.add }}
  </button>
  <DialogBox v-model:open="isOpen" is-wide :title="say.title" :text="say.text">
    <textarea v-model="typed" class="mono" spellcheck="false" :aria-label="say.field" :placeholder="EXAMPLE" />
    <p class="soft small">{{ say.hint }}</p>
    <label v-if="services.length > 1" class="in-row gap-2">
      {{ say.to }}
      <select v-model="to">
        <option v-for="{ name } in services" :key="name" :value="name">{{ name }}</option>
      </select>
    </label>
    <div class="in-row gap-2">
      <button type="button" class="action" @click="chooser!.click()">{{ say.files }}</button>
      <span class="soft small">{{ say.filesHint }}</span>
      <input ref="chooser" type="file" multiple hidden @change="addChosen" />
    </div>
    <p v-if="problem" class="caution" role="alert">{{ translated(problem) }}</p>
    <template #buttons>
      <button type="button" class="action" @click="isOpen = false">{{ t.systems.trust.cancel }}</button>
      <button type="button" class="action primary" :disabled="typed.trim() === ''" @click="add()">
        {{ say.confirm }}
      </button>
    </template>
  </DialogBox>
</template>

<style scoped>
textarea {
  height: 160px;
  padding: var(--gap-2);
  font-family: var(--mono);
  resize: none;
}
</style>
