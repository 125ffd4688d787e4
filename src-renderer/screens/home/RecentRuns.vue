<!-- The latest runs. A click opens the result. -->
<script setup lang="ts">
import { computed } from 'vue'
import { invalidText } from '@shared/result/outcome'
import { detailOf } from '@shared/result/runs'
import { localTime } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import PanelBox from '../../parts/PanelBox.vue'
import VerdictBadge from '../../parts/VerdictBadge.vue'
import { navigation } from '../../stores/navigation'
import { result } from '../../stores/result'
import { runs } from '../../stores/runs'

const SHOWN = 6
const recent = computed(() => runs.runs.filter((run) => run.end !== 'RUNNING').slice(0, SHOWN))
</script>

<template>
  <PanelBox :title="t.home.recent">
    <template v-if="recent.length > 0" #aside>
      <button type="button" class="action quiet inline" @click="navigation.go('runs')">{{ t.home.allRuns }}</button>
    </template>
    <ul v-if="recent.length > 0" class="divided">
      <li v-for="run in recent" :key="run.run">
        <button
          type="button"
          class="in-row gap-3"
          :aria-label="t.runs.open(run.title, localTime(run.started))"
          @click="result.open(run.run)"
        >
          <span class="verdict rigid">
            <VerdictBadge :run="run" />
          </span>
          <span class="in-column grow">
            <span class="cut-off">{{ run.title }}</span>
            <span v-if="detailOf(run)" class="small cut-off" :title="detailOf(run)">{{ detailOf(run) }}</span>
            <span v-if="run.invalid.length > 0" class="soft small">{{ invalidText(run) }}</span>
            <span class="soft small">{{ localTime(run.started) }}</span>
          </span>
        </button>
      </li>
    </ul>
    <p v-else class="soft">{{ t.home.recentEmpty }}</p>
  </PanelBox>
</template>

<style scoped>
li button {
  width: 100%;
  min-height: 36px;
  padding: 4px;
}

li button:hover {
  background: var(--raised);
}

.verdict {
  width: 118px;
}
</style>
