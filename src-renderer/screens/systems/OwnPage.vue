<!-- The page of one of the user's systems: its map, its requests or the text of its description, and the actions on it. -->
<script setup lang="ts">
import { TabsContent, TabsList, TabsRoot, TabsTrigger } from 'reka-ui'
import { computed, nextTick, onBeforeUnmount, onMounted, useTemplateRef, watch } from 'vue'
import type { OwnSystemText } from '@shared/api/systems'
import { translated } from '@shared/languages/translated'
import { withCode } from '@shared/result/document'
import { startOf } from '@shared/yaml/edit'
import { unusedLinksIn } from '@shared/descriptions/trial'
import type { Problem } from '@shared/yaml/source'
import TextView from '../../document/TextView.vue'
import { t } from '../../i18n'
import FailureNotice from '../../parts/FailureNotice.vue'
import PanelBox from '../../parts/PanelBox.vue'
import YamlText from '../../parts/YamlText.vue'
import { checkup } from '../../stores/checkup'
import { engine } from '../../stores/engine'
import { overview } from '../../stores/overview'
import { ownSystems } from '../../stores/ownSystems'
import { systemPage } from '../../stores/systemPage'
import { trial } from '../../stores/trial'
import type { UsedSystem } from './actions'
import AddRequests from './AddRequests.vue'
import SystemOverview from './overview/SystemOverview.vue'
import RequestList from './RequestList.vue'
import SystemHeader from './SystemHeader.vue'
import SystemMap from './SystemMap.vue'
import TrialPanel from './TrialPanel.vue'
import UseSystem from './UseSystem.vue'

const props = defineProps<{ file: OwnSystemText }>()

const say = t.ownSystems
const text = useTemplateRef('text')
const saveState = computed(() =>
  ownSystems.isChanged ? t.plans.unsaved : props.file.isComposeFile ? say.noFileYet : t.plans.saved,
)
const isText = computed(() => systemPage.tab === 'description')

const canTry = computed(() => ownSystems.isValid && !engine.isGone && !trial.isBusy)
const canRecord = computed(() => ownSystems.valid?.services.some(({ kind }) => kind === 'server'))
const hasWorked = computed(() => trial.state?.end === 'works' && !trial.isOutdated)
/** A system is tried first. After that, the check-up is the next step, until it has found something to work on. */
const isTried = computed(() => (trial.state ? hasWorked.value : checkup.lastOf(props.file.file) !== null))
const next = computed(() => {
  if (overview.entries.length > 0 && systemPage.tab === 'map') return null
  return systemPage.needsRequests && canRecord.value ? 'record' : isTried.value ? 'checkup' : 'try'
})

// The map has no room for the steps of a trial.
watch(
  () => trial.isBusy,
  (isBusy) => isBusy && systemPage.tab === 'map' && (systemPage.tab = 'requests'),
)

/** Saves the description, then performs the action. */
async function use(action: (system: UsedSystem) => unknown): Promise<void> {
  const saved = await ownSystems.settle()
  if (!saved) return
  const { path: reference, description } = saved
  const unusedLinks = hasWorked.value ? unusedLinksIn(trial.state!.steps) : []
  await action({ reference, name: description.name, description, unusedLinks })
}

async function showText(): Promise<void> {
  systemPage.tab = 'description'
  await nextTick()
}

async function showProblem(problem: Problem): Promise<void> {
  await showText()
  text.value?.go(problem)
}

async function showService(name: string): Promise<void> {
  await showText()
  text.value?.reveal(startOf(ownSystems.text, `services.${name}`) ?? 0)
}

function pressKey(event: KeyboardEvent): void {
  if (!(event.ctrlKey || event.metaKey) || event.altKey || event.key.toLowerCase() !== 's') return
  event.preventDefault()
  if (ownSystems.isChanged) void ownSystems.save()
}
/** Another editor may have changed the file while this window was in the background. */
const followFile = (): void => void (ownSystems.isChanged || ownSystems.reload())

const listeners = new AbortController()
onMounted(() => {
  void ownSystems.readParts() // a run may have found the links of a compose project
  window.addEventListener('keydown', pressKey, listeners)
  window.addEventListener('focus', followFile, listeners)
})
onBeforeUnmount(() => listeners.abort())
</script>

<template>
  <TabsRoot v-model="systemPage.tab" class="in-column gap-3">
    <SystemHeader :about="file.file">
      <span v-if="isText || ownSystems.isChanged" class="soft small one-line">{{ saveState }}</span>
      <button
        v-if="isText || ownSystems.isChanged"
        type="button"
        class="action"
        :disabled="!ownSystems.isChanged"
        aria-keyshortcuts="Control+S"
        @click="ownSystems.save()"
      >
        {{ t.plans.save }}
      </button>
    </SystemHeader>
    <div class="in-row gap-3 rigid">
      <TabsList class="tab-list">
        <TabsTrigger v-for="(name, tab) in say.tabs" :key="tab" :value="tab" class="tab">{{ name }}</TabsTrigger>
      </TabsList>
      <UseSystem class="to-end" :use="use" :has-errors="!ownSystems.isValid" :is-ready="next === 'checkup'">
        <button
          type="button"
          class="action"
          :class="{ primary: next === 'try' }"
          :disabled="!canTry"
          aria-keyshortcuts="Control+Enter"
          @click="trial.start()"
        >
          {{ say.trial.start }}
        </button>
        <button
          v-if="canRecord"
          type="button"
          class="action"
          :class="{ primary: next === 'record' }"
          :disabled="!canTry"
          @click="trial.start(true)"
        >
          {{ say.recording.start }}
        </button>
      </UseSystem>
    </div>
    <FailureNotice
      v-if="ownSystems.failure"
      :failure="ownSystems.failure"
      :title="ownSystems.failure.code === 'busy' ? t.plans.conflict : undefined"
    >
      <template v-if="ownSystems.failure.code === 'busy'">
        <button type="button" class="action" @click="ownSystems.save(true)">{{ t.plans.overwrite }}</button>
        <button type="button" class="action" @click="ownSystems.reload()">{{ t.plans.reload }}</button>
      </template>
      <button v-else type="button" class="action" @click="ownSystems.failure = null">
        {{ t.app.failure.dismiss }}
      </button>
    </FailureNotice>
    <TabsContent v-if="systemPage.tab === 'map'" value="map" class="in-column grow">
      <SystemOverview
        class="grow"
        :nodes="ownSystems.valid?.nodes ?? []"
        :use="use"
        :is-outdated="!ownSystems.isValid"
        :show-service="showService"
      />
    </TabsContent>
    <TabsContent v-else :key="systemPage.tab" :value="systemPage.tab" class="page gap-3 grow" :class="systemPage.tab">
      <SystemMap
        class="map"
        :description="ownSystems.valid"
        :nodes="ownSystems.valid?.nodes ?? []"
        :is-outdated="!ownSystems.isValid"
        @place="showService"
      />
      <PanelBox fill class="content" :title="isText ? undefined : say.requests.field">
        <template #aside><AddRequests /></template>
        <template v-if="isText">
          <div class="tools rigid"><AddRequests /></div>
          <YamlText ref="text" class="grow" :store="ownSystems" />
        </template>
        <RequestList v-else-if="ownSystems.valid" :description="ownSystems.valid" />
        <ul v-if="ownSystems.problems.length > 0" class="problems small rigid" :aria-label="say.problems">
          <li v-for="(problem, index) in ownSystems.problems" :key="index">
            <button type="button" class="in-line gap-2" @click="showProblem(problem)">
              <b class="rigid" :class="problem.severity === 'error' ? 'tone-bad' : 'tone-weak'">{{
                say.line(problem.line)
              }}</b>
              <span class="grow selectable"><TextView :text="withCode(translated(problem.message))" /></span>
            </button>
          </li>
        </ul>
      </PanelBox>
      <TrialPanel class="trial" />
    </TabsContent>
  </TabsRoot>
</template>

<style scoped>
.page.grow {
  display: grid;
  grid-template:
    'content map' clamp(170px, 30%, 320px)
    'content trial' minmax(0, 1fr) / minmax(0, 1fr) minmax(0, 1fr);
  min-height: 460px;
}

.map {
  grid-area: map;
}

.content {
  grid-area: content;
}

.trial {
  grid-area: trial;
}

.description > .content {
  padding: 0;
  overflow: hidden;
}

.tools:not(:empty) {
  padding: var(--gap-2);
  border-bottom: 1px solid var(--line);
}

.problems {
  max-height: 30%;
  overflow-y: auto;
  border-top: 1px solid var(--line);
}

.problems button {
  width: 100%;
  padding: 2px var(--gap-3);
  outline-offset: -2px;
}

.problems button:hover {
  background: var(--raised);
}
</style>
