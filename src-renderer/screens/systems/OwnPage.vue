<!-- The page of one of the user's systems: an overview or the text of its description, its trial, and the actions on it. -->
<script setup lang="ts">
import { TabsContent, TabsList, TabsRoot, TabsTrigger } from 'reka-ui'
import { computed, nextTick, onBeforeUnmount, onMounted, useTemplateRef } from 'vue'
import type { OwnSystemText } from '@shared/api/systems'
import { translated } from '@shared/languages/translated'
import { startOf } from '@shared/yaml/edit'
import { unusedLinksIn } from '@shared/descriptions/trial'
import type { Problem } from '@shared/yaml/source'
import { t } from '../../i18n'
import FailureNotice from '../../parts/FailureNotice.vue'
import PanelBox from '../../parts/PanelBox.vue'
import YamlText from '../../parts/YamlText.vue'
import { checkup } from '../../stores/checkup'
import { engine } from '../../stores/engine'
import { ownSystems } from '../../stores/ownSystems'
import { systemPage } from '../../stores/systemPage'
import { trial } from '../../stores/trial'
import type { UsedSystem } from './actions'
import AddRequests from './AddRequests.vue'
import LastCheckup from './LastCheckup.vue'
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
const isOverview = computed(() => systemPage.tab === 'overview')

const canTry = computed(() => ownSystems.isValid && !engine.isGone && !trial.isBusy)
const canRecord = computed(() => ownSystems.valid?.services.some(({ kind }) => kind === 'server'))
const hasWorked = computed(() => trial.state?.end === 'works' && !trial.isOutdated)
/** A system is tried first. After that, the check-up is the next step. */
const isReady = computed(() => (trial.state ? hasWorked.value : checkup.lastOf(props.file.file) !== null))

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
      <span class="soft small one-line">{{ saveState }}</span>
      <button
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
      <UseSystem
        class="to-end"
        :description="ownSystems.valid"
        :use="use"
        :has-errors="!ownSystems.isValid"
        :is-ready="isReady"
      >
        <button
          type="button"
          class="action"
          :class="{ primary: !isReady }"
          :disabled="!canTry"
          aria-keyshortcuts="Control+Enter"
          @click="trial.start()"
        >
          {{ say.trial.start }}
        </button>
        <button v-if="canRecord" type="button" class="action" :disabled="!canTry" @click="trial.start(true)">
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
    <TabsContent :key="systemPage.tab" :value="systemPage.tab" class="page gap-3 grow" :class="systemPage.tab">
      <SystemMap
        class="map"
        :description="ownSystems.valid"
        :nodes="ownSystems.valid?.nodes ?? []"
        :is-outdated="!ownSystems.isValid"
        :show="showService"
      />
      <LastCheckup
        v-if="isOverview"
        class="checkup"
        :system="file.file"
        :has-errors="!ownSystems.isValid"
        @start="use(({ reference }) => checkup.startFor(reference))"
      />
      <PanelBox fill class="content" :title="isOverview ? say.requests.field : undefined">
        <template #aside><AddRequests /></template>
        <template v-if="!isOverview">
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
              <span class="grow selectable">{{ translated(problem.message) }}</span>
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
  grid-template-columns: repeat(6, minmax(0, 1fr));
  min-height: 460px;
}

.overview {
  grid-template-areas:
    'map map map map checkup checkup'
    'content content content trial trial trial';
  grid-template-rows: clamp(210px, 42%, 400px) minmax(0, 1fr);
}

.description {
  grid-template-areas:
    'content content content map map map'
    'content content content trial trial trial';
  grid-template-rows: clamp(190px, 34%, 320px) minmax(0, 1fr);
}

.map {
  grid-area: map;
}

.checkup {
  grid-area: checkup;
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
