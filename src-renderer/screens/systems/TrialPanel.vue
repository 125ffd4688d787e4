<!-- The trial of the open description: its outcome, its steps, and what each process has printed. -->
<script setup lang="ts">
import { TabsContent, TabsList, TabsRoot, TabsTrigger } from 'reka-ui'
import { computed, nextTick, useTemplateRef, watch } from 'vue'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { namedRequestsOf } from '@shared/descriptions/description'
import type { TrialStep } from '@shared/descriptions/trial'
import { withCode } from '@shared/result/document'
import TextView from '../../document/TextView.vue'
import { t } from '../../i18n'
import MissingProgram from '../../parts/MissingProgram.vue'
import PanelBox from '../../parts/PanelBox.vue'
import { ownSystems } from '../../stores/ownSystems'
import { trial } from '../../stores/trial'
import EditServices from './EditServices.vue'
import RecordedRequests from './RecordedRequests.vue'

const say = t.ownSystems.trial
const { works, worksInPart, fails } = texts.commands.system
const LOOKS = {
  ok: { sign: '✓', tone: 'tone-good' },
  warning: { sign: '!', tone: 'tone-weak' },
  failed: { sign: '✕', tone: 'tone-bad' },
}

const outcomeOf = ({ ok, warning }: TrialStep) => (warning ? 'warning' : ok ? 'ok' : 'failed')

const isRecording = computed(
  () => trial.state?.end === null && Object.keys(trial.state.recording?.urls ?? {}).length > 0,
)

const summary = computed(() => {
  if (!trial.state) return null
  const { end, steps } = trial.state
  if (isRecording.value && !trial.isStopping) return { text: t.ownSystems.recording.howTo }
  if (end === null) return { text: trial.isStopping ? say.stopping : say.running(Math.floor(trial.elapsedMs / 1000)) }
  if (trial.isOutdated) return { text: say.outdated }
  if (end === 'stopped') return { text: say.stopped }
  if (end === 'fails') return { text: fails, tone: 'tone-bad' }
  return steps.every(({ ok }) => ok) ? { text: works, tone: 'tone-good' } : { text: worksInPart, tone: 'tone-weak' }
})

/** A compose project whose description has no requests gets the pages that a trial has found, if there are any. */
const advice = computed(() => {
  const { valid } = ownSystems
  if (!valid?.compose?.isSurveyed || trial.isBusy || valid.compose.hasOwnRequests) return null
  const { onlyPages, noRequests } = t.ownSystems.recording
  return namedRequestsOf(valid).length > 0 ? onlyPages : noRequests
})

/** Keeps the first failure in view, or else the newest step. */
const list = useTemplateRef('list')
watch(
  () => trial.state?.steps.length,
  async () => {
    await nextTick()
    const row = list.value?.querySelector('[data-outcome="failed"]') ?? list.value?.lastElementChild
    row?.scrollIntoView({ block: 'nearest' })
  },
  { immediate: true },
)
</script>

<template>
  <PanelBox fill :title="say.title">
    <template #aside>
      <span class="in-row gap-2">
        <button v-if="trial.isBusy" type="button" class="action" :disabled="trial.isStopping" @click="trial.stop()">
          {{ isRecording ? t.ownSystems.recording.discard : say.stop }}
        </button>
        <EditServices v-else />
        <button v-if="isRecording" type="button" class="action primary" @click="trial.finish()">
          {{ t.ownSystems.recording.finish }}
        </button>
      </span>
    </template>
    <p v-if="!ownSystems.isValid" class="soft">{{ say.hasErrors }}</p>
    <p v-else-if="summary" class="summary" :class="summary.tone" role="status">{{ summary.text }}</p>
    <p v-else class="soft">{{ ownSystems.valid?.compose ? say.emptyOfProject : say.empty }}</p>
    <MissingProgram v-if="!trial.state && ownSystems.valid?.compose" :system="ownSystems.file!.file" />
    <p v-if="trial.state?.progress" class="soft cut-off rigid">{{ translated(trial.state.progress) }}</p>
    <p v-if="advice" class="rigid">{{ advice }}</p>
    <p v-if="trial.state?.failure" class="caution rigid">
      {{ translated(trial.state.failure.message) }} {{ translated(trial.state.failure.remedy ?? '') }}
    </p>
    <RecordedRequests v-if="trial.state?.recording" :recording="trial.state.recording" />
    <TabsRoot v-if="trial.state && !isRecording" default-value="steps" class="in-column grow">
      <TabsList class="tab-list">
        <TabsTrigger value="steps" class="tab">{{ say.steps }}</TabsTrigger>
        <TabsTrigger value="logs" class="tab">{{ say.logs }}</TabsTrigger>
      </TabsList>
      <TabsContent value="steps" class="page grow">
        <ol ref="list" class="divided">
          <li
            v-for="(step, index) in trial.state.steps"
            :key="index"
            class="in-line gap-2"
            :data-outcome="outcomeOf(step)"
          >
            <b
              class="sign rigid"
              :class="LOOKS[outcomeOf(step)].tone"
              role="img"
              :aria-label="say.outcomes[outcomeOf(step)]"
              >{{ LOOKS[outcomeOf(step)].sign }}</b
            >
            <div class="grow selectable">
              <p>
                <span class="soft">{{ texts.systems.trial.steps[step.step] }}</span> <b>{{ step.node }}</b> {{ ' '
                }}<code>{{ step.request }}</code>
              </p>
              <pre v-if="step.answer" class="soft">{{ translated(step.answer) }}</pre>
              <pre v-if="step.pattern" class="soft">{{ step.pattern }}</pre>
              <p v-if="step.remedy"><TextView :text="withCode(translated(step.remedy))" /></p>
            </div>
          </li>
        </ol>
      </TabsContent>
      <TabsContent value="logs" class="page grow divided">
        <section v-for="(log, node) in trial.state.logs" :key="node" :data-log="node">
          <h3>{{ node }}</h3>
          <pre v-if="log" class="selectable">{{ log }}</pre>
          <p v-else class="soft small">{{ say.noOutput }}</p>
        </section>
      </TabsContent>
    </TabsRoot>
  </PanelBox>
</template>

<style scoped>
.summary {
  font-weight: 600;
}

.page {
  overflow-y: auto;
  outline-offset: -2px;
}

li,
section[data-log] {
  padding: 2px 0;
}

.sign {
  width: 14px;
  text-align: center;
}

pre {
  line-height: 17px;
  white-space: pre-wrap;
}
</style>
