<!-- Asks before runs are deleted, because this can't be undone. Runs that a study needs go only with the whole study. -->
<script setup lang="ts">
import { computed, ref, shallowRef } from 'vue'
import type { Failure } from '@shared/api/contract'
import { texts } from '@shared/languages'
import { deletionOf } from '@shared/result/run-tree'
import { type ListEntry, runsOfStudy, studyKindOf } from '@shared/result/runs'
import { localTime, megabytes } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import DialogBox from '../../parts/DialogBox.vue'
import FailureNotice from '../../parts/FailureNotice.vue'
import { checkup } from '../../stores/checkup'
import { comparison } from '../../stores/comparison'
import { runs } from '../../stores/runs'

const LISTED_MAX = 5
const say = texts.studies.list

const isOpen = defineModel<boolean>('open', { required: true })
const emit = defineEmits<{ deleted: [what: string] }>()
const isDeleting = ref(false)
const keepResults = ref(false)
/** ids of the studies that the user has added here */
const wholes = ref<string[]>([])
const failure = shallowRef<Failure | null>(null)

const selected = computed(() => (isOpen.value ? runs.selected : []))
const needing = computed(() => (keepResults.value ? [] : deletionOf(selected.value, runs.find).needing))
const deletion = computed(() => {
  const added = needing.value.map(({ study }) => study).filter(({ run }) => wholes.value.includes(run))
  return deletionOf([...selected.value, ...added], runs.find)
})
const hasStudies = computed(() => deletion.value.entries.some((entry) => studyKindOf(entry) !== null))
const isAllowed = computed(() => keepResults.value || deletion.value.needing.length === 0)

function detailOf(entry: ListEntry): string {
  const kind = studyKindOf(entry)
  return [...(kind ? [say.entry(kind, runsOfStudy(entry).length)] : []), localTime(entry.started)].join(' · ')
}

async function confirm(): Promise<void> {
  const { entries, runCount } = deletion.value
  const [ids, hadStudies] = [entries.map(({ run }) => run), hasStudies.value]
  isDeleting.value = true
  const result = await runs.remove(ids, keepResults.value)
  isDeleting.value = false
  failure.value = 'freedBytes' in result ? null : result
  if (!('freedBytes' in result)) return
  const size = megabytes(result.freedBytes)
  if (keepResults.value) emit('deleted', t.runs.recordsDeleted(size, runCount))
  else {
    emit('deleted', hadStudies ? t.runs.resultsDeleted(size, ids.length, runCount) : t.runs.deleted(size, runCount))
    if (checkup.shown && ids.includes(checkup.shown.checkup)) checkup.shown = null
    if (comparison.shown && ids.includes(comparison.shown.result.comparison)) comparison.shown = null
  }
  close()
}

function close(): void {
  if (isDeleting.value) return
  failure.value = null
  keepResults.value = false
  wholes.value = []
  isOpen.value = false
}
</script>

<template>
  <DialogBox
    is-question
    :open="isOpen"
    :title="(hasStudies ? t.runs.deleteResults : t.runs.deleteTitle)(deletion.entries.length)"
    :text="keepResults ? t.runs.deleteRecordsText : t.runs.deleteText"
    @update:open="close()"
  >
    <div class="what in-column gap-3">
      <ul class="in-column gap-1">
        <li v-for="entry in deletion.entries.slice(0, LISTED_MAX)" :key="entry.run" class="in-column">
          {{ entry.name ?? entry.title }} <span class="soft small">{{ detailOf(entry) }}</span>
        </li>
        <li v-if="deletion.entries.length > LISTED_MAX" class="soft">
          {{ t.runs.deleteMore(deletion.entries.length - LISTED_MAX) }}
        </li>
      </ul>
      <div v-for="{ study, count } in needing" :key="study.run" class="caution in-column gap-1">
        <p>{{ say.needs(studyKindOf(study)!, study.title, count) }}</p>
        <label
          ><input v-model="wholes" type="checkbox" :value="study.run" :disabled="isDeleting" />
          {{ say.whole(studyKindOf(study)!, runsOfStudy(study).length) }}</label
        >
      </div>
    </div>
    <label v-if="deletion.runCount > 0"
      ><input v-model="keepResults" type="checkbox" :disabled="isDeleting" /> {{ t.runs.keepResults }}</label
    >
    <FailureNotice v-if="failure" :failure="failure" />
    <template #buttons>
      <button type="button" class="action" :disabled="isDeleting" @click="close()">{{ t.runs.cancel }}</button>
      <button type="button" class="action primary" :disabled="isDeleting || !isAllowed" @click="confirm()">
        {{ isDeleting ? t.runs.deleting : t.runs.delete }}
      </button>
    </template>
  </DialogBox>
</template>

<style scoped>
.what {
  overflow-y: auto;
  max-height: 50vh;
  overflow-wrap: anywhere;
}
</style>
