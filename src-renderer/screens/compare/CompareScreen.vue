<!-- Compare: configurations of any plan, the breaking point of one value, or the recovery from a leader's crash. -->
<script setup lang="ts">
import { computed, onBeforeUnmount, onMounted, useTemplateRef, watch } from 'vue'
import type { ComparisonSummary } from '@shared/api/contract'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { documentFormatNames } from '@shared/result/formats'
import { describeComparison } from '@shared/result/studies/comparison'
import { localTime } from '@shared/result/words/numbers'
import DocumentView from '../../document/DocumentView.vue'
import { t } from '../../i18n'
import BackButton from '../../parts/BackButton.vue'
import { onWindowFocus } from '../../parts/focus'
import MeasuringPanel from '../../parts/MeasuringPanel.vue'
import PanelBox from '../../parts/PanelBox.vue'
import SaveMenu from '../../parts/SaveMenu.vue'
import { comparison } from '../../stores/comparison'
import { navigation } from '../../stores/navigation'
import { question } from '../../stores/question'
import PlanChoice from './PlanChoice.vue'
import QuestionForm from './QuestionForm.vue'
import TrialForm from './TrialForm.vue'

onMounted(comparison.list)
onWindowFocus(comparison.list) // after an edit, an unfinished one may no longer continue

/** From the page of a system, the screen is about that system only. */
const isOfSystem = computed(() => navigation.current === 'systems')

/** Values for a link are chosen beside that link, and the form of trials has nothing to do with another result. */
const isFormless = computed(() => {
  const result = comparison.shown?.result
  return !!result && ('link' in result || (question.plan === null && !('control' in result)))
})
onBeforeUnmount(closeResult)

function closeResult(): void {
  if (isFormless.value && !comparison.isMeasuring) comparison.shown = null
}

/** A comparison in progress may be of another kind than the form. */
const showsTrials = computed(() =>
  comparison.isMeasuring ? comparison.progress?.kind === 'trials' : question.plan === null,
)
const isListed = ({ comparison: id, title }: ComparisonSummary): boolean =>
  !isOfSystem.value ||
  id === comparison.shown?.result.comparison ||
  (!isFormless.value && (question.plan === null || title === question.plan.title))
/** without the comparison in progress */
const earlier = computed(() =>
  comparison.stored.filter(
    (one) => isListed(one) && (!comparison.isMeasuring || one.comparison !== comparison.progress?.study),
  ),
)
const document = computed(() => {
  const { shown } = comparison
  const hasContent = shown && ('link' in shown.result || shown.result.configurations.some(({ trials }) => trials > 0))
  return hasContent ? describeComparison(shown) : null
})

const top = useTemplateRef('top')
watch(
  () => comparison.shown?.result.comparison,
  () => top.value?.scrollIntoView({ block: 'nearest' }),
)
</script>

<template>
  <div class="listing">
    <header ref="top">
      <BackButton />
      <h1 class="one-line">{{ t.app.nav.compare }}</h1>
      <p v-if="!document" class="soft">{{ showsTrials ? t.compare.intro : t.study.intro }}</p>
    </header>
    <template v-if="comparison.isMeasuring">
      <TrialForm v-if="showsTrials"><MeasuringPanel :progress="comparison.progress" /></TrialForm>
      <MeasuringPanel v-else :progress="comparison.progress" />
    </template>
    <!-- The first part of a document is as high as its container. Here it is only as high as its content, because this element has no fixed height. -->
    <div v-if="document">
      <DocumentView :document="document">
        <template v-if="!comparison.isMeasuring" #actions>
          <button v-if="isFormless && !isOfSystem" type="button" class="action" @click="closeResult">
            {{ texts.timeoutValues.form.other }}
          </button>
          <SaveMenu :formats="documentFormatNames" @save="comparison.save" />
        </template>
      </DocumentView>
    </div>
    <template v-if="!comparison.isMeasuring && !(isFormless && document)">
      <PlanChoice v-if="!isOfSystem" />
      <TrialForm v-if="showsTrials" />
      <QuestionForm v-else />
    </template>
    <PanelBox v-if="earlier.length > 0" :title="t.compare.stored">
      <ul>
        <li v-for="one in earlier" :key="one.comparison">
          <button
            type="button"
            class="action quiet open"
            :disabled="one.sentence === null"
            @click="comparison.open(one.comparison)"
          >
            {{ one.title }}, {{ localTime(one.started) }}
          </button>
          <span class="soft">{{ one.sentence ? translated(one.sentence) : t.compare.cutOff(one.trials) }}</span>
          <button
            v-if="one.can_continue && !comparison.isMeasuring"
            type="button"
            class="action"
            @click="comparison.resume(one.comparison)"
          >
            {{ t.compare.continue }}
          </button>
        </li>
      </ul>
    </PanelBox>
  </div>
</template>

<style scoped>
li {
  display: grid;
  grid-template-columns: minmax(0, 2fr) minmax(0, 3fr) 80px;
  align-items: center;
  gap: var(--gap-2);
}

.open {
  justify-content: start;
  height: auto;
  padding: 4px 12px;
  white-space: normal;
  overflow-wrap: anywhere;
  text-align: left;
}
</style>
