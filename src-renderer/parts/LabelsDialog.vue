<!-- Edits the note and the tags of a run. -->
<script setup lang="ts">
import { computed, ref, shallowRef, watch } from 'vue'
import { type Failure, runLabels } from '@shared/api/contract'
import { localTime } from '@shared/result/words/numbers'
import { t } from '../i18n'
import { runs } from '../stores/runs'
import DialogBox from './DialogBox.vue'
import FailureNotice from './FailureNotice.vue'

const KNOWN_MAX = 12

const note = ref('')
const tagText = ref('')
const failure = shallowRef<Failure | null>(null)

const tags = computed(() =>
  tagText.value
    .split(',')
    .map((tag) => tag.trim())
    .filter(Boolean),
)
const otherTags = computed(() => runs.tags.filter((tag) => !tags.value.includes(tag)).slice(0, KNOWN_MAX))

watch(
  () => runs.edited,
  (run) => {
    note.value = run?.note ?? ''
    tagText.value = run?.tags.join(', ') ?? ''
    failure.value = null
  },
)

function add(tag: string): void {
  tagText.value = [...tags.value, tag].join(', ')
}

async function save(): Promise<void> {
  if (!runs.edited) return
  const labels = runLabels.safeParse({ note: note.value, tags: tags.value })
  failure.value = labels.success
    ? await runs.label(runs.edited.run, labels.data)
    : { code: 'usage', message: labels.error.issues[0]!.message, remedy: null }
  if (!failure.value) runs.edited = null
}

const close = (): void => void (runs.edited = null)
</script>

<template>
  <DialogBox
    v-if="runs.edited"
    :open="true"
    :title="t.runs.labels"
    :text="`${runs.edited.title}, ${localTime(runs.edited.started)}`"
    @update:open="close()"
  >
    <FailureNotice v-if="failure" :failure="failure" />
    <form id="labels" class="in-column gap-3" @submit.prevent="save()">
      <label class="in-column gap-1 soft"
        >{{ t.runs.note
        }}<textarea v-model="note" class="field" rows="4" maxlength="2000" @keydown.ctrl.enter="save()" />
      </label>
      <label class="in-column gap-1 soft"
        >{{ t.runs.tags }}<input v-model="tagText" class="field" type="text" :placeholder="t.runs.tagsHint"
      /></label>
      <p v-if="otherTags.length > 0" class="flexible wrap gap-1">
        <button
          v-for="tag in otherTags"
          :key="tag"
          type="button"
          class="choice soft"
          :aria-label="t.runs.addTag(tag)"
          @click="add(tag)"
        >
          + {{ tag }}
        </button>
      </p>
    </form>
    <template #buttons>
      <button type="button" class="action" @click="close()">{{ t.runs.cancel }}</button>
      <button type="submit" class="action primary" form="labels">{{ t.runs.save }}</button>
    </template>
  </DialogBox>
</template>

<style scoped>
textarea.field {
  height: auto;
  padding: 6px 10px;
  resize: vertical;
}
</style>
