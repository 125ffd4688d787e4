<!-- The results that trainees have handed back, as the team's report. -->
<script setup lang="ts">
import { computed, onMounted } from 'vue'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { documentFormatNames } from '@shared/result/formats'
import { isGameDayResult } from '@shared/run/drills/game-day-result'
import { personKey } from '@shared/run/drills/team'
import DocumentView from '../../document/DocumentView.vue'
import { t } from '../../i18n'
import EmptyState from '../../parts/EmptyState.vue'
import FailureNotice from '../../parts/FailureNotice.vue'
import MenuBox, { type MenuItem } from '../../parts/MenuBox.vue'
import NoticeBar from '../../parts/NoticeBar.vue'
import SaveMenu from '../../parts/SaveMenu.vue'
import UnreadableFiles from '../../parts/UnreadableFiles.vue'
import { drills } from '../../stores/drills'
import { expanded } from '../../stores/expanded'
import { team } from '../../stores/team'

const say = texts.training.window

onMounted(() => {
  team.opened = null
  expanded.set(['team-declaring', 'team-diagnosis', 'team-damage', 'team-progress'], true)
  void team.load()
})

const days = computed(() => team.results.filter(isGameDayResult))
const attempts = computed(() => team.results.flatMap((result) => (isGameDayResult(result) ? [] : result)))
const removals = computed((): MenuItem[] => [
  { text: say.removeAll, run: () => void team.remove(team.results) },
  ...(days.value.length > 0
    ? [{ text: texts.postmortems.gameDays.removeAll, run: () => void team.remove(days.value) }]
    : []),
  ...[...Map.groupBy(attempts.value, ({ trainee }) => personKey(trainee)).values()].map((own, i) => ({
    text: say.removeOf(own[0]!.trainee),
    isApart: i === 0,
    run: () => void team.remove(own),
  })),
])
</script>

<template>
  <div class="listing">
    <header>
      <button type="button" class="action quiet" @click="drills.show(null)">‹ {{ t.drills.back }}</button>
    </header>
    <FailureNotice v-if="team.failure" :failure="team.failure" />
    <UnreadableFiles :files="team.unreadable" :is-loading="team.isLoading" @reload="team.load()" />
    <NoticeBar
      v-if="team.opened"
      :title="say.opened(team.opened.added, team.opened.known, team.opened.unreadable.length)"
      :tone="team.opened.unreadable.length > 0 ? 'warning' : 'plain'"
    >
      <p v-for="({ file, reason }, i) in team.opened.unreadable" :key="i">
        <span class="mono">{{ file }}</span> {{ translated(reason) }}
      </p>
    </NoticeBar>
    <DocumentView v-if="team.document" :document="team.document">
      <template #actions>
        <button type="button" class="action primary" @click="team.open()">{{ say.openResults }}</button>
        <MenuBox align="end" :items="removals" :title="say.removeNote">
          <button type="button" class="action">{{ say.remove }}</button>
        </MenuBox>
        <SaveMenu :formats="documentFormatNames" @save="team.save" />
      </template>
    </DocumentView>
    <EmptyState v-else-if="team.isEmpty" :title="say.noResults" :text="say.noResultsText">
      <button type="button" class="action primary" @click="team.open()">{{ say.openResults }}</button>
      <button type="button" class="action" @click="drills.turnTo('writer')">{{ say.write }}</button>
    </EmptyState>
  </div>
</template>

<style scoped>
/* The first part of a result fills the window with its timeline. This report has none. */
.listing :deep(.first) {
  min-height: 0;
}
</style>
