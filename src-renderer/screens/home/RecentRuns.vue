<!-- The latest runs and studies. A click opens the result. -->
<script setup lang="ts">
import { computed } from 'vue'
import { subtitleOf } from '@shared/result/run-tree'
import { systemText } from '@shared/result/runs'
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
          class="in-column"
          :aria-label="t.runs.open(run.title, localTime(run.started))"
          @click="result.open(run.run)"
        >
          <span class="head flexible wrap">
            <span class="title">{{ run.title }}</span>
            <VerdictBadge :run="run" />
          </span>
          <span v-if="subtitleOf(run)" class="small">{{ subtitleOf(run) }}</span>
          <span class="soft small">{{ systemText(run.system) }} · {{ localTime(run.started) }}</span>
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
  padding: 6px 4px;
}

li button:hover {
  background: var(--raised);
}

.head {
  justify-content: space-between;
  gap: 2px var(--gap-3);
  width: 100%;
}

.title {
  flex: 1 1 160px;
  font-weight: 500;
  overflow-wrap: anywhere;
}
</style>
