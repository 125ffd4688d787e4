<!-- Home: problems that need attention, the run in progress, the way to a first check-up, the other uses, and recent work. -->
<script setup lang="ts">
import { computed, onMounted } from 'vue'
import { t } from '../../i18n'
import ChoiceCard from '../../parts/ChoiceCard.vue'
import FailureNotice from '../../parts/FailureNotice.vue'
import NoticeBar from '../../parts/NoticeBar.vue'
import UnreadableFiles from '../../parts/UnreadableFiles.vue'
import { drills } from '../../stores/drills'
import { engine } from '../../stores/engine'
import { doctor, examples } from '../../stores/lists'
import { live } from '../../stores/live'
import { iconOf, navigation } from '../../stores/navigation'
import { notice } from '../../stores/notice'
import { ownSystems } from '../../stores/ownSystems'
import { runs } from '../../stores/runs'
import { systemPage } from '../../stores/systemPage'
import DoctorNotice from './DoctorNotice.vue'
import RecentFiles from './RecentFiles.vue'
import RecentRuns from './RecentRuns.vue'

const { uses } = t.home
const failure = computed(() => examples.failure ?? runs.failure)

onMounted(() => {
  if (engine.status?.state !== 'running') return
  void runs.load()
  void examples.load()
})

async function start(plan: string): Promise<void> {
  if (await live.start(plan)) navigation.go('live')
  else if (notice.failure?.code === 'not-found') void examples.load()
}
</script>

<template>
  <div class="in-column gap-3">
    <DoctorNotice v-for="check in doctor.problems" :key="String(check.name)" :check="check" />
    <FailureNotice v-if="failure && !engine.isGone" :failure="failure" />
    <UnreadableFiles :files="examples.unreadable" :is-loading="examples.isLoading" @reload="examples.load()" />
    <NoticeBar v-if="live.isRunning" :title="t.home.running" tone="plain">
      <p v-if="live.frame">{{ live.frame.title }}</p>
      <template #actions>
        <button type="button" class="action primary" @click="navigation.go('live')">{{ t.home.openLive }}</button>
      </template>
    </NoticeBar>

    <header>
      <h1>{{ t.home.welcome }}</h1>
      <p class="soft">{{ t.home.welcomeText }}</p>
    </header>

    <ChoiceCard :title="uses.systems.title" :icon="iconOf('systems')">
      <template #text>
        <ol class="thirds gap-4">
          <li v-for="({ title, text }, i) in uses.systems.steps" :key="title">
            <h3>{{ i + 1 }}. {{ title }}</h3>
            <p class="soft prose">{{ text }}</p>
          </li>
        </ol>
      </template>
      <button type="button" class="action primary" @click="systemPage.openOwn(ownSystems.choose('compose'))">
        {{ t.ownSystems.starts.compose.choose }}
      </button>
      <button type="button" class="action" @click="systemPage.showList()">{{ uses.systems.open }}</button>
    </ChoiceCard>

    <div class="thirds gap-3">
      <ChoiceCard :title="uses.sample.title" :text="uses.sample.text" :icon="iconOf('live')">
        <button
          v-if="examples.sample"
          type="button"
          class="action"
          :disabled="!live.canStart"
          @click="start(examples.sample.id)"
        >
          {{ live.isStarting ? t.home.starting : t.home.runSample(Math.round(examples.sample.durationMs / 1000)) }}
        </button>
        <button type="button" class="link" @click="systemPage.openBuiltIn('faultline')">{{ uses.sample.open }}</button>
      </ChoiceCard>
      <ChoiceCard :title="uses.compare.title" :text="uses.compare.text" :icon="iconOf('plans')">
        <button type="button" class="action" @click="navigation.go('compare')">{{ uses.compare.open }}</button>
      </ChoiceCard>
      <ChoiceCard :title="uses.drills.title" :text="uses.drills.text" :icon="iconOf('drills')">
        <button type="button" class="action" @click="drills.show(null)">{{ uses.drills.open }}</button>
        <button type="button" class="link" @click="navigation.go('scenarios')">{{ t.app.nav.scenarios }}</button>
      </ChoiceCard>
    </div>

    <div class="recent halves">
      <RecentRuns />
      <RecentFiles />
    </div>
  </div>
</template>

<style scoped>
header p {
  margin-top: var(--gap-1);
}

.thirds {
  display: grid;
  grid-template-columns: repeat(3, minmax(0, 1fr));
}

.recent {
  align-items: start;
}
</style>
