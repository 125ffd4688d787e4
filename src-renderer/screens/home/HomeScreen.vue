<!-- Home: problems that need attention, the run in progress, plans to run, and recent runs. -->
<script setup lang="ts">
import { computed, onMounted } from 'vue'
import { clock, localTime } from '@shared/result/numbers'
import { t } from '../../i18n'
import FailureNotice from '../../parts/FailureNotice.vue'
import NoticeBar from '../../parts/NoticeBar.vue'
import PanelBox from '../../parts/PanelBox.vue'
import UnreadableFiles from '../../parts/UnreadableFiles.vue'
import { engine } from '../../stores/engine'
import { library } from '../../stores/library'
import { doctor, examples } from '../../stores/lists'
import { live } from '../../stores/live'
import { navigation } from '../../stores/navigation'
import { notice } from '../../stores/notice'
import { planner } from '../../stores/planner'
import { runs } from '../../stores/runs'
import DoctorNotice from './DoctorNotice.vue'
import RecentRuns from './RecentRuns.vue'

const failure = computed(() => examples.failure ?? runs.failure)

onMounted(() => {
  if (engine.status?.state !== 'running') return
  void runs.load()
  void examples.load()
  void library.load()
})

async function edit(id: string): Promise<void> {
  if (await planner.open(id)) navigation.go('plans')
}

async function start(plan: string): Promise<void> {
  examples.selectedId = plan
  if (await live.start(plan)) navigation.go('live')
  else if (notice.failure?.code === 'not-found') void examples.load()
}
</script>

<template>
  <div class="in-column gap-4">
    <DoctorNotice v-if="doctor.problems.length > 0" />
    <FailureNotice v-if="failure && !engine.isGone" :failure="failure" />
    <UnreadableFiles :files="examples.unreadable" :is-loading="examples.isLoading" @reload="examples.load()" />
    <NoticeBar v-if="live.isRunning" :title="t.home.running" tone="plain">
      <p v-if="live.frame">{{ live.frame.title }}</p>
      <template #actions>
        <button type="button" class="action primary" @click="navigation.go('live')">{{ t.home.openLive }}</button>
      </template>
    </NoticeBar>

    <section v-if="examples.sample" class="hero panel">
      <div>
        <h1>{{ t.home.welcome }}</h1>
        <p class="soft intro">{{ t.home.welcomeText }}</p>
        <p v-if="examples.sample.hypothesis" class="hypothesis">
          <span class="soft">{{ t.home.hypothesis }}</span> {{ examples.sample.hypothesis }}
        </p>
      </div>
      <button type="button" class="action primary large" :disabled="!live.canStart" @click="start(examples.sample.id)">
        {{ live.isStarting ? t.home.starting : t.home.runSample(Math.round(examples.sample.durationMs / 1000)) }}
      </button>
    </section>

    <div class="columns halves gap-4">
      <PanelBox :title="t.home.plans">
        <ul v-if="examples.plans.length > 0" class="divided">
          <li v-for="plan in library.recent" :key="`own-${plan.id}`" class="in-row gap-3">
            <div class="grow">
              <p class="title">{{ plan.title ?? plan.name }}</p>
              <p class="soft small">
                {{ t.home.ownPlan(localTime(new Date(plan.changedMs).toISOString())) }}
              </p>
            </div>
            <button
              type="button"
              class="action"
              :aria-label="t.home.editPlan(plan.title ?? plan.name)"
              @click="edit(plan.id)"
            >
              {{ t.home.edit }}
            </button>
          </li>
          <li v-for="plan in examples.plans" :key="plan.id" class="in-row gap-3">
            <div class="grow">
              <p class="title">{{ plan.title }}</p>
              <p class="soft small">{{ plan.hypothesis ?? t.home.noHypothesis }}</p>
            </div>
            <span class="soft small">{{ clock(plan.durationMs) }}</span>
            <button
              type="button"
              class="action"
              :disabled="!live.canStart"
              :aria-label="t.home.runPlan(plan.title)"
              @click="start(plan.id)"
            >
              {{ t.home.run }}
            </button>
          </li>
        </ul>
        <p v-else-if="!examples.isLoading" class="soft">{{ t.home.plansEmpty }}</p>
      </PanelBox>
      <RecentRuns />
    </div>
  </div>
</template>

<style scoped>
.hero > div {
  max-width: 720px;
}

.intro {
  margin-top: 4px;
}

.hypothesis {
  margin-top: var(--gap-3);
}

.hypothesis .soft {
  margin-right: 6px;
}

.columns {
  align-items: start;
}

li {
  padding: var(--gap-2) 0;
}

.title {
  font-weight: 500;
}
</style>
