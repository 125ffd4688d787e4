<!-- Asks before runs are deleted, because this can't be undone. -->
<script setup lang="ts">
import { ref, shallowRef } from 'vue'
import type { Failure } from '@shared/api/contract'
import { megabytes } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import DialogBox from '../../parts/DialogBox.vue'
import FailureNotice from '../../parts/FailureNotice.vue'
import { runs } from '../../stores/runs'

const isOpen = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ deleted: [what: string] }>()
const isDeleting = ref(false)
const keepResults = ref(false)
const failure = shallowRef<Failure | null>(null)

async function confirm(): Promise<void> {
  const ids = runs.selected.map(({ run }) => run)
  isDeleting.value = true
  const result = await runs.remove(ids, keepResults.value)
  isDeleting.value = false
  failure.value = 'freedBytes' in result ? null : result
  if (!('freedBytes' in result)) return
  emit(
    'deleted',
    keepResults.value
      ? t.runs.recordsDeleted(megabytes(result.freedBytes), ids.length)
      : t.runs.deleted(megabytes(result.freedBytes), ids.length),
  )
  close()
}

function close(): void {
  if (isDeleting.value) return
  failure.value = null
  keepResults.value = false
  isOpen.value = false
}
</script>

<template>
  <DialogBox
    is-question
    :open="isOpen"
    :title="t.runs.deleteTitle(runs.selected.length)"
    :text="keepResults ? t.runs.deleteRecordsText : t.runs.deleteText"
    @update:open="close()"
  >
    <ul class="soft small">
      <li v-for="run in runs.selected.slice(0, 5)" :key="run.run">{{ run.title }}, {{ run.run }}</li>
      <li v-if="runs.selected.length > 5">{{ t.runs.deleteMore(runs.selected.length - 5) }}</li>
    </ul>
    <label><input v-model="keepResults" type="checkbox" :disabled="isDeleting" /> {{ t.runs.keepResults }}</label>
    <FailureNotice v-if="failure" :failure="failure" />
    <template #buttons>
      <button type="button" class="action" :disabled="isDeleting" @click="close()">{{ t.runs.cancel }}</button>
      <button type="button" class="action primary" :disabled="isDeleting" @click="confirm()">
        {{ isDeleting ? t.runs.deleting : t.runs.delete }}
      </button>
    </template>
  </DialogBox>
</template>
