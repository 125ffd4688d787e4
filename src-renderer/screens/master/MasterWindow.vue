<!-- The game master's window. It can open on a projector, so it shows the truth of a game day only on request. -->
<script setup lang="ts">
import { computed, onBeforeUnmount, ref, watch } from 'vue'
import { SCENARIO_PARAMETER } from '@shared/run/drills/game-day'
import Patterns from '../../charts/Patterns.vue'
import { t } from '../../i18n'
import EmptyState from '../../parts/EmptyState.vue'
import FailureNotice from '../../parts/FailureNotice.vue'
import { engine } from '../../stores/engine'
import { live } from '../../stores/live'
import { master } from '../../stores/master'
import { notice } from '../../stores/notice'
import HideButton from './HideButton.vue'
import MasterDesk from './MasterDesk.vue'
import ScenarioReader from './ScenarioReader.vue'

const say = t.gameDay.master
document.title = say.windowTitle

onBeforeUnmount(engine.watchEngine())
onBeforeUnmount(live.watchFrames())
watch(() => live.frame, master.load, { immediate: true })

/** the drill with which the scenarios begin; null = they were not asked for, or a game day has replaced them */
const scenario = ref(new URLSearchParams(location.search).get(SCENARIO_PARAMETER))
watch(
  () => master.view,
  (view) => view && (scenario.value = null),
)

/** the run or the scenario whose truth there is to show; null = none */
const secret = computed(() => (master.view ? (live.frame?.run ?? null) : scenario.value))
/** the one that the game master has asked for */
const revealed = ref<string | null>(null)
const vFocus = { mounted: (button: HTMLElement) => button.focus() }
</script>

<template>
  <main class="screen in-column gap-3">
    <Patterns />
    <EmptyState v-if="master.isKnown && !master.view && scenario === null" :title="say.over" :text="say.overText">
      <HideButton />
    </EmptyState>
    <template v-else-if="secret !== null">
      <EmptyState v-if="revealed !== secret" :title="say.cover" :text="say.coverText">
        <button v-focus type="button" class="action primary" @click="revealed = secret">
          {{ say.reveal }}
        </button>
        <HideButton />
      </EmptyState>
      <template v-else>
        <FailureNotice v-if="notice.failure" :failure="notice.failure">
          <button type="button" class="action" @click="notice.failure = null">{{ t.app.failure.dismiss }}</button>
        </FailureNotice>
        <MasterDesk v-if="master.view && live.frame" :view="master.view" :frame="live.frame" />
        <ScenarioReader v-else :first="secret" />
      </template>
    </template>
  </main>
</template>

<style scoped>
.screen {
  height: 100%;
  overflow-y: auto;
  padding: var(--gap-3);
}
</style>
