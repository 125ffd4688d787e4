<!-- A description: its text and its problems at the left, its map and its trial at the right. -->
<script setup lang="ts">
import { computed, onBeforeUnmount, onMounted, useTemplateRef } from 'vue'
import type { OwnSystemText } from '@shared/api/systems'
import { translated } from '@shared/languages/translated'
import { t } from '../../i18n'
import FailureNotice from '../../parts/FailureNotice.vue'
import PanelBox from '../../parts/PanelBox.vue'
import YamlText from '../../parts/YamlText.vue'
import { ownSystems } from '../../stores/ownSystems'
import AddRequests from './AddRequests.vue'
import SystemMap from './SystemMap.vue'
import TrialPanel from './TrialPanel.vue'
import UseSystem from './UseSystem.vue'

const props = defineProps<{ file: OwnSystemText }>()

const say = t.ownSystems
const text = useTemplateRef('text')
const saveState = computed(() =>
  ownSystems.isChanged ? t.plans.unsaved : props.file.isComposeFile ? say.noFileYet : t.plans.saved,
)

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
  <div class="in-column gap-3">
    <header class="in-row gap-3 rigid one-line">
      <button type="button" class="action quiet" @click="ownSystems.close()">← {{ say.title }}</button>
      <div class="grow">
        <h1 class="cut-off">{{ ownSystems.valid?.name ?? file.name }}</h1>
        <p class="soft small cut-off" :title="file.file">{{ file.file }}</p>
      </div>
      <UseSystem />
    </header>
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
    <div class="halves grow">
      <PanelBox fill class="yaml">
        <div class="tools in-row gap-2 rigid">
          <AddRequests />
          <span class="soft small to-end">{{ saveState }}</span>
          <button
            type="button"
            class="action"
            :disabled="!ownSystems.isChanged"
            aria-keyshortcuts="Control+S"
            @click="ownSystems.save()"
          >
            {{ t.plans.save }}
          </button>
        </div>
        <YamlText ref="text" class="grow" :store="ownSystems" />
        <ul v-if="ownSystems.problems.length > 0" class="problems small rigid" :aria-label="say.problems">
          <li v-for="(problem, index) in ownSystems.problems" :key="index">
            <button type="button" class="in-line gap-2" @click="text?.go(problem)">
              <b class="rigid" :class="problem.severity === 'error' ? 'tone-bad' : 'tone-weak'">{{
                say.line(problem.line)
              }}</b>
              <span class="grow selectable">{{ translated(problem.message) }}</span>
            </button>
          </li>
        </ul>
      </PanelBox>
      <div class="side in-column gap-3">
        <SystemMap @show="text?.reveal($event)" />
        <TrialPanel class="grow" />
      </div>
    </div>
  </div>
</template>

<style scoped>
.halves.grow {
  grid-template-rows: minmax(0, 1fr);
  min-height: 420px;
}

.halves > .yaml {
  padding: 0;
  overflow: hidden;
}

.tools {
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

.side {
  min-height: 0;
}
</style>
