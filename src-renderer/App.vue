<!-- The window: the navigation at the left and the current screen. -->
<script setup lang="ts">
import { type Component, computed, onBeforeUnmount, onMounted, watch } from 'vue'
import Patterns from './charts/Patterns.vue'
import { t } from './i18n'
import { useKeys } from './keys'
import CommandPalette from './parts/CommandPalette.vue'
import EngineNotice from './parts/EngineNotice.vue'
import FailureNotice from './parts/FailureNotice.vue'
import HelpDialog from './parts/HelpDialog.vue'
import LabelsDialog from './parts/LabelsDialog.vue'
import QueueNotice from './parts/QueueNotice.vue'
import SavedNotice from './parts/SavedNotice.vue'
import SideNav from './parts/SideNav.vue'
import { onWindowFocus } from './parts/focus'
import TrustDialog from './parts/TrustDialog.vue'
import { checkup } from './stores/checkup'
import { comparison } from './stores/comparison'
import { drills } from './stores/drills'
import { engine } from './stores/engine'
import { doctor, examples } from './stores/lists'
import { live } from './stores/live'
import { navigation } from './stores/navigation'
import { notice } from './stores/notice'
import { presenting } from './stores/presenting'
import { queue } from './stores/queue'
import { repeat } from './stores/repeat'
import { result } from './stores/result'
import { runs } from './stores/runs'
import { systems } from './stores/systems'

useKeys()

/** the screen of the study in progress; null = there is none */
const study = computed(() => (checkup.isMeasuring ? 'checkup' : comparison.isMeasuring ? 'compare' : null))
/** The runs of a study send no frames, so Live shows the study itself. */
const shown = computed(() => (navigation.screen === 'live' && study.value) || navigation.screen)

const components = Object.entries(
  import.meta.glob<Component>('./screens/*/*Screen.vue', { eager: true, import: 'default' }),
)
/** For the screen `home`, this is `HomeScreen.vue` in any folder of `screens`. */
const component = computed(
  () => components.find(([path]) => path.toLowerCase().endsWith(`/${shown.value}screen.vue`.toLowerCase()))![1],
)

const unsubscribe: (() => void)[] = []
onMounted(() =>
  unsubscribe.push(engine.watchEngine(), live.watchFrames(), comparison.watchProgress(), checkup.watchProgress()),
)
onMounted(() => unsubscribe.push(presenting.watchZoom()))
onMounted(queue.forgetEarlier)
/** Files and programs may have changed while another window was used. */
onWindowFocus(() => live.isRunning || systems.refresh())
onBeforeUnmount(() => unsubscribe.forEach((off) => off()))

watch(
  () => engine.status?.state,
  (state) => {
    if (state === 'gone') live.abandon()
    if (state !== 'running') return
    void runs.load()
    void examples.load()
    void doctor.load()
    void systems.refresh()
  },
)

/** The Live screen is for ordinary runs. */
watch(
  () => navigation.screen === 'live' && drills.isOn,
  (isHidden) => {
    if (isHidden) navigation.go('drills')
  },
)

/** A study that was being watched stays in view when it ends, unless the queue has the next thing to watch. */
watch(study, (now, before) => {
  if (before && !now && navigation.screen === 'live' && queue.entries.length === 0) navigation.go(before)
})

/**
 * Opens the result of a completed run if it was being watched. The result of a run that was stopped doesn't open by
 * itself.
 */
watch(
  () => live.frame?.ended,
  (ended) => {
    if (!ended || !live.frame) return
    void runs.load()
    const ofRepeat = live.frame.repeat
    if (ofRepeat && !ofRepeat.isOver) return
    if (ended.end === 'COMPLETED' && navigation.screen === (live.isDrill ? 'drills' : 'live'))
      void (ofRepeat ? repeat.open(ofRepeat.repeat) : result.open(live.frame.run))
  },
)
</script>

<template>
  <div class="window">
    <Patterns />
    <SideNav />
    <main class="in-column">
      <div class="notices in-column gap-3 rigid">
        <EngineNotice />
        <QueueNotice />
        <FailureNotice v-if="notice.failure && !engine.isGone" :failure="notice.failure">
          <button type="button" class="action" @click="notice.failure = null">{{ t.app.failure.dismiss }}</button>
        </FailureNotice>
        <SavedNotice v-if="notice.saved" :path="notice.saved" />
      </div>
      <component :is="component" class="screen grow" />
    </main>
    <LabelsDialog />
    <TrustDialog />
    <HelpDialog v-model:open="navigation.isHelpOpen" />
    <CommandPalette v-model:open="navigation.isPaletteOpen" />
  </div>
</template>

<style scoped>
.window {
  display: grid;
  grid-template-columns: auto minmax(0, 1fr);
  height: 100%;
}

main {
  min-width: 0;
  min-height: 0;
}

.notices:not(:empty) {
  padding: var(--gap-4) var(--gap-4) 0;
}

.screen {
  overflow-y: auto;
  padding: var(--gap-4);
}
</style>
