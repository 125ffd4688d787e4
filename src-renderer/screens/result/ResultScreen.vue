<!-- The result of a run as a document, and the menu that saves it. -->
<script setup lang="ts">
import { computed, nextTick, onBeforeUnmount, watch } from 'vue'
import { filmWords, words } from '@shared/languages'
import { describeRun } from '@shared/result/describe'
import { reportFormatNames } from '@shared/result/formats'
import { runsOfStudy } from '@shared/result/runs'
import { canBeAnswered, questionSectionId } from '@shared/result/sections/questions'
import { ADVICE_SECTION } from '@shared/result/timeouts/advice'
import { isDrill } from '@shared/run/drills/outages'
import { had } from '@shared/run/report'
import DocumentView from '../../document/DocumentView.vue'
import { t } from '../../i18n'
import EmptyState from '../../parts/EmptyState.vue'
import FailureNotice from '../../parts/FailureNotice.vue'
import RunLabels from '../../parts/RunLabels.vue'
import SaveMenu from '../../parts/SaveMenu.vue'
import { course } from '../../stores/course'
import { drills } from '../../stores/drills'
import { expanded } from '../../stores/expanded'
import { live } from '../../stores/live'
import { navigation } from '../../stores/navigation'
import { notice } from '../../stores/notice'
import { result } from '../../stores/result'
import { runs } from '../../stores/runs'
import DebriefButtons from '../drills/DebriefButtons.vue'
import { timeView } from '../../stores/timeView'
import AnswerForm from './AnswerForm.vue'
import FilmPlayer from './FilmPlayer.vue'
import PlanMenu from './PlanMenu.vue'
import ValueComparison from './ValueComparison.vue'

const run = computed(() => runs.find(result.model?.report.run))
/** the study that the run is a part of */
const whole = computed(() => runs.find(run.value?.part_of))
watch(
  () => result.model?.drill,
  (drill) => {
    if (drill) void drills.load()
  },
  { immediate: true },
)
const next = computed(() => (result.model?.drill ? course.after(result.model.drill.drill) : null))
const document = computed(() => (result.model === null ? null : describeRun({ ...result.model, hasAnswerForms: true })))
/** the id of each question that can be answered, by its section */
const questions = computed(() => {
  const all = result.model && canBeAnswered(result.model) ? result.model.report.effects?.questions : []
  return new Map(all?.map((one) => [questionSectionId(one), one.id]))
})
const hasStory = computed(() => (result.model?.report.faults.length ?? 0) > 0)

/** Choosing a moment or a span opens the player. It belongs to one result. */
watch(
  () => [timeView.pinnedMs, timeView.isZoomed, timeView.t0, timeView.t1, timeView.pointed],
  () => (timeView.hasPlayer ||= timeView.pinnedMs !== null || timeView.isZoomed),
)
watch(() => result.model?.report.run, closePlayer)
onBeforeUnmount(closePlayer)

function closePlayer(): void {
  timeView.hasPlayer = false
}

async function showStory(): Promise<void> {
  expanded.set(['services', 'course'], true)
  await nextTick()
  const story = window.document.querySelector('[data-id="services"], [data-id="course"]')
  story?.querySelector('summary')?.focus({ preventScroll: true })
  story?.closest('section')?.scrollIntoView()
}
</script>

<template>
  <div :class="{ divided: timeView.hasPlayer }">
    <FailureNotice v-if="result.failure && !document" :failure="result.failure">
      <button type="button" class="action" @click="navigation.go('runs')">{{ t.result.back }}</button>
    </FailureNotice>
    <EmptyState v-else-if="!document && !result.isLoading" :title="t.result.empty">
      <button type="button" class="action" @click="navigation.go('runs')">{{ t.result.back }}</button>
    </EmptyState>
    <DocumentView v-if="document" class="result" :document="document">
      <template #labels><RunLabels v-if="run" :run="run" /></template>
      <template #actions>
        <button v-if="whole" type="button" class="action" @click="result.open(whole.run)">
          {{ t.repeat.all(runsOfStudy(whole).length) }}
        </button>
        <button v-if="hasStory" type="button" class="action" @click="showStory">{{ words.questions.why }}</button>
        <button
          v-if="had(result.model!.report, 'load')"
          type="button"
          class="action"
          :aria-pressed="timeView.hasPlayer"
          @click="timeView.hasPlayer = !timeView.hasPlayer"
        >
          {{ filmWords.name }}
        </button>
        <PlanMenu :model="result.model!" />
        <SaveMenu :formats="reportFormatNames" @save="result.save" />
      </template>
      <div v-if="result.model && isDrill(result.model)" class="drill flexible gap-2">
        <button v-if="next" type="button" class="action primary" @click="drills.show(next)">
          {{ t.drills.next }}
        </button>
        <button
          type="button"
          class="action"
          :disabled="!live.canStart"
          @click="drills.again(result.model.drill, result.model.report.run)"
        >
          {{ t.drills.again }}
        </button>
        <DebriefButtons :model="result.model" />
      </div>
      <template #section="{ id }">
        <ValueComparison
          v-if="id === ADVICE_SECTION"
          :key="result.model!.report.run"
          :run="result.model!.report.run"
          :timeouts="result.model!.report.timeouts!"
        />
        <AnswerForm
          v-else-if="questions.has(id)"
          :key="`${result.model!.report.run} ${id}`"
          :run="result.model!.report.run"
          :question="questions.get(id)!"
        />
      </template>
    </DocumentView>
    <FilmPlayer v-if="timeView.hasPlayer && result.model" :model="result.model">
      <button
        type="button"
        class="action"
        :disabled="notice.isSaving"
        :title="filmWords.saveTitle"
        @click="result.save('film')"
      >
        {{ filmWords.save }}
      </button>
      <button type="button" class="action" @click="closePlayer">{{ filmWords.close }}</button>
    </FilmPlayer>
  </div>
</template>

<style scoped>
.result {
  height: 100%;
}

/* The film has its own place below, so that it never covers the charts. */
.divided {
  display: flex;
  flex-direction: column;
  gap: var(--gap-3);
  overflow: hidden;
}

.divided > .result {
  flex: 1;
  height: 0;
  container-type: size;
  overflow-y: auto;
}

/* While the film plays, the whole timeline is visible. */
.divided :deep(.timeline) {
  flex: none;
  height: calc(100cqh - 8px);
  scroll-margin: 4px;
}
</style>
