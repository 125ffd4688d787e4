<!-- A run that goes call by call: what it tries now, how much it has tried, and its findings so far. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { LiveFrame } from '@shared/run/live'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { findingSentence } from '@shared/result/sections/call-by-call'
import { clock, count } from '@shared/result/words/numbers'
import TextView from '../../document/TextView.vue'
import { t } from '../../i18n'
import KeyFigure from '../../parts/KeyFigure.vue'
import PanelBox from '../../parts/PanelBox.vue'
import { live } from '../../stores/live'
import EndedNotice from './EndedNotice.vue'
import PreflightSteps from './PreflightSteps.vue'

const props = defineProps<{ frame: LiveFrame }>()

const say = texts.callReport.screen
const progress = computed(() => props.frame.callByCall)
</script>

<template>
  <PanelBox class="rigid" :title="frame.title">
    <template #aside>
      <button v-if="!frame.ended" type="button" class="action" :disabled="live.isStopping" @click="live.stop()">
        {{ t.live.stop }}
      </button>
    </template>
    <EndedNotice v-if="frame.ended" :frame="frame" />
    <p v-else class="step cut-off" :title="translated(frame.step)">{{ translated(frame.step) }}</p>
    <dl v-if="progress" class="figures">
      <KeyFigure :name="say.attempts" :value="count(progress.attempts)" note="" />
      <KeyFigure :name="texts.callReport.figures.hit" :value="count(progress.faultsHit)" note="" />
      <KeyFigure :name="say.findings" :value="count(progress.findings.length)" note="" />
      <KeyFigure :name="texts.openQuestions.screen.live" :value="count(progress.questions)" note="" />
      <KeyFigure :name="say.time" :value="clock(Math.max(0, frame.nowMs))" note="" />
    </dl>
  </PanelBox>
  <PanelBox v-if="progress" :title="say.findings">
    <div aria-live="polite">
      <ul v-if="progress.findings.length > 0" class="bullets findings">
        <li v-for="finding in progress.findings" :key="finding.id"><TextView :text="findingSentence(finding)" /></li>
      </ul>
      <p v-else class="soft">{{ frame.ended ? say.none : say.noneYet }}</p>
    </div>
  </PanelBox>
  <PanelBox v-else :title="t.live.preflight"><PreflightSteps /></PanelBox>
</template>

<style scoped>
/* It is as high as the notice that replaces it. */
.step {
  height: 34px;
  line-height: 34px;
}

.figures {
  display: grid;
  grid-template-columns: repeat(5, minmax(0, 200px));
  gap: var(--gap-4);
  margin-top: var(--gap-2);
}

.findings li {
  padding: 4px 0;
  overflow-wrap: anywhere;
  user-select: text;
}
</style>
