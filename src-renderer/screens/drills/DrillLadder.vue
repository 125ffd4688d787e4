<!-- All drills by course and level, with one's own attempts. -->
<script setup lang="ts">
import { computed, onMounted } from 'vue'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import type { DrillBrief } from '@shared/run/drills/live'
import { t } from '../../i18n'
import EmptyState from '../../parts/EmptyState.vue'
import FailureNotice from '../../parts/FailureNotice.vue'
import NoticeBar from '../../parts/NoticeBar.vue'
import PanelBox from '../../parts/PanelBox.vue'
import UnreadableFiles from '../../parts/UnreadableFiles.vue'
import { course } from '../../stores/course'
import { drills } from '../../stores/drills'
import { live } from '../../stores/live'
import { result } from '../../stores/result'
import { runs } from '../../stores/runs'
import AttemptTrend from './AttemptTrend.vue'
import DrillCard from './DrillCard.vue'

onMounted(() => {
  void drills.load()
  void runs.load()
})

const levelsOf = (own: readonly DrillBrief[]) => Map.groupBy(own, ({ level }) => level as 1 | 2 | 3 | 4)
/** The debrief of a drill that ended early doesn't open by itself. */
const endedEarly = computed(() =>
  live.isDrill && live.frame?.ended && live.frame.ended.end !== 'COMPLETED' ? live.frame : null,
)
</script>

<template>
  <div class="listing">
    <header>
      <h1>{{ t.drills.title }}</h1>
      <button type="button" class="action to-end" @click="drills.open()">{{ t.drills.open }}</button>
      <button type="button" class="action" @click="drills.turnTo('writer')">{{ texts.training.window.write }}</button>
      <button type="button" class="action" @click="drills.turnTo('team')">{{ texts.training.team.title }}</button>
    </header>
    <FailureNotice v-if="drills.failure" :failure="drills.failure" />
    <UnreadableFiles :files="drills.unreadable" :is-loading="drills.isLoading" @reload="drills.load()" />
    <NoticeBar v-if="endedEarly" :title="t.drills.ended">
      <p>{{ translated(endedEarly.ended!.reason) }}</p>
      <template #actions
        ><button type="button" class="action" @click="result.open(endedEarly.run)">
          {{ t.live.openResult }}
        </button></template
      >
    </NoticeBar>
    <section class="intro hero panel">
      <p>{{ t.drills.intro }}</p>
      <AttemptTrend v-if="drills.attempts.length > 0" :attempts="drills.attempts" />
      <button
        v-if="course.next"
        type="button"
        class="action primary large"
        :disabled="!live.canStart"
        @click="drills.show(course.next)"
      >
        {{ drills.attempts.length === 0 ? t.drills.playFirst : t.drills.playNamed(course.next.service) }}
      </button>
    </section>
    <p v-if="!drills.isKnown && drills.isLoading" class="soft" role="status">{{ t.drills.loading }}</p>
    <EmptyState
      v-if="drills.isKnown && drills.drills.length === 0"
      :title="t.drills.empty"
      :text="t.drills.emptyText"
    />
    <section
      v-for="{ name, drills: all, played } in course.all"
      :key="name"
      class="in-column gap-2"
      :data-course="name"
    >
      <h2>{{ t.drills.courses[name] }} <span class="soft small">{{ t.drills.played(played, all.length) }}</span></h2>
      <div class="ladder">
        <PanelBox
          v-for="[level, own] in levelsOf(all)"
          :key="level"
          :title="t.drills.levels[level]"
          :data-level="level"
        >
          <template #aside><span class="soft small">{{ t.drills.level(level) }}</span></template>
          <DrillCard v-for="drill in own" :key="drill.id" :drill="drill" />
        </PanelBox>
      </div>
    </section>
  </div>
</template>

<style scoped>
.intro {
  min-height: 92px;
  padding: var(--gap-3) var(--gap-4);
}

.intro p {
  max-width: 620px;
}

.ladder {
  display: grid;
  grid-template-columns: repeat(auto-fit, minmax(240px, 1fr));
  align-items: start;
  gap: var(--gap-3);
}
</style>
