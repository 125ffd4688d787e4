<!-- Home: problems that need attention, the run in progress, the four uses of Faultline, and recent work. -->
<script setup lang="ts">
import { computed, onMounted } from 'vue'
import { t } from '../../i18n'
import ChoiceCard from '../../parts/ChoiceCard.vue'
import FailureNotice from '../../parts/FailureNotice.vue'
import NoticeBar from '../../parts/NoticeBar.vue'
import UnreadableFiles from '../../parts/UnreadableFiles.vue'
import { engine } from '../../stores/engine'
import { doctor, examples } from '../../stores/lists'
import { live } from '../../stores/live'
import { iconOf, navigation } from '../../stores/navigation'
import { notice } from '../../stores/notice'
import { runs } from '../../stores/runs'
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
  <div class="in-column gap-4">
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

    <div class="halves">
      <ChoiceCard :title="uses.sample.title" :text="uses.sample.text" :icon="iconOf('faults')">
        <button
          v-if="examples.sample"
          type="button"
          class="action primary"
          :disabled="!live.canStart"
          @click="start(examples.sample.id)"
        >
          {{ live.isStarting ? t.home.starting : t.home.runSample(Math.round(examples.sample.durationMs / 1000)) }}
        </button>
        <button type="button" class="action quiet" @click="navigation.go('scenarios')">{{ uses.sample.more }}</button>
      </ChoiceCard>
      <ChoiceCard
        v-for="screen in ['systems', 'compare', 'drills'] as const"
        :key="screen"
        :title="uses[screen].title"
        :text="uses[screen].text"
        :icon="iconOf(screen)"
      >
        <button type="button" class="action" :class="{ primary: screen === 'systems' }" @click="navigation.go(screen)">
          {{ uses[screen].open }}
        </button>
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

.recent {
  align-items: start;
}
</style>
