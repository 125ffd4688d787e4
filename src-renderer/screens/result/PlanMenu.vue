<!-- Repeats the run with other values, or turns it, or the interval that is shown, into a new plan. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { applyEdits, removeValue } from '@shared/yaml/edit'
import { planOfInterval } from '@shared/plan/templates/excerpt'
import { findingPlan } from '@shared/plan/templates/finding-plan'
import type { ReportModel } from '@shared/run/report'
import { t } from '../../i18n'
import { drillItems } from '../../parts/drillItems'
import MenuBox from '../../parts/MenuBox.vue'
import { navigation } from '../../stores/navigation'
import { planner } from '../../stores/planner'
import { timeView } from '../../stores/timeView'
import RunAgain from '../plans/RunAgain.vue'

const props = defineProps<{ model: ReportModel }>()
const isRepeating = ref(false)

/** Only the plan of a stored run needs the outline of its description. */
function openPlan(text: string, name = props.model.report.plan.title): void {
  planner.openCopy(name, applyEdits(text, [(now) => removeValue(now, 'cluster.outline')]))
  navigation.go('plans')
}

const items = computed(() => [
  ...(props.model.report.effects?.findings ?? []).map((finding, i) => ({
    text: texts.callReport.screen.openPlan(i + 1, translated(finding.headline)),
    run: () => openPlan(findingPlan(props.model.planText, finding), finding.id),
  })),
  ...(props.model.report.effects?.questions ?? []).map((question, i) => ({
    text: texts.openQuestions.screen.openPlan(i + 1, translated(question.headline)),
    run: () => openPlan(findingPlan(props.model.planText, question), question.id),
  })),
  { text: t.result.runAgain, run: () => (isRepeating.value = true) },
  { text: t.result.saveAsPlan, run: () => openPlan(props.model.planText) },
  ...(timeView.isZoomed
    ? [
        {
          text: t.result.planOfInterval,
          run: () => openPlan(planOfInterval(props.model.planText, timeView.t0, timeView.t1)),
        },
      ]
    : []),
  ...drillItems(async () => ({ run: props.model.report.run })),
])
</script>

<template>
  <MenuBox align="end" :items="items"><button type="button" class="action">{{ t.result.plan }}</button></MenuBox>
  <RunAgain v-if="isRepeating" :title="model.report.plan.title" :text="model.planText" @close="isRepeating = false" />
</template>
