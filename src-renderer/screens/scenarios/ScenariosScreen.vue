<!-- Scenarios: real incidents that can be run. The list is at the left, the selected incident at the right. -->
<script setup lang="ts">
import { onMounted, watch } from 'vue'
import type { ScenarioEntry } from '@shared/api/contract'
import { t } from '../../i18n'
import BackButton from '../../parts/BackButton.vue'
import EmptyState from '../../parts/EmptyState.vue'
import FailureNotice from '../../parts/FailureNotice.vue'
import UnreadableFiles from '../../parts/UnreadableFiles.vue'
import { engine } from '../../stores/engine'
import { isAsExpected, scenarios } from '../../stores/lists'
import { runs } from '../../stores/runs'
import ScenarioPage from './ScenarioPage.vue'

/** Returns a sign and a tooltip for the last run of a configuration; both are empty without a valid result. */
function outcomeOf(configuration: ScenarioEntry['configurations'][number]): { sign: string; title: string } {
  const isExpected = isAsExpected(configuration)
  if (isExpected === null) return { sign: '', title: '' }
  const outcome = isExpected ? t.scenarios.asExpected : t.scenarios.notAsExpected
  return { sign: isExpected ? '✓' : '✕', title: `${t.scenarios.which[configuration.which]}: ${outcome}` }
}

function load(): void {
  if (engine.status?.state === 'running') void scenarios.load()
}
onMounted(load)
watch(() => runs.runs, load)
</script>

<template>
  <div class="listing">
    <header>
      <BackButton />
      <h1 class="one-line">{{ t.app.nav.scenarios }}</h1>
      <p v-if="scenarios.scenarios.length > 0" class="soft">{{ t.scenarios.count(scenarios.scenarios.length) }}</p>
    </header>
    <FailureNotice v-if="scenarios.failure && !engine.isGone" :failure="scenarios.failure">
      <button type="button" class="action" @click="load()">{{ t.app.retry }}</button>
    </FailureNotice>
    <UnreadableFiles :files="scenarios.unreadable" :is-loading="scenarios.isLoading" @reload="load()" />
    <EmptyState
      v-if="scenarios.isKnown && scenarios.scenarios.length === 0"
      :title="t.scenarios.empty"
      :text="t.scenarios.emptyText"
    />
    <div v-else-if="scenarios.open" class="pair prose grow">
      <ul class="panel" :aria-label="t.scenarios.list">
        <li v-for="scenario in scenarios.scenarios" :key="scenario.id">
          <button
            class="in-line gap-2"
            type="button"
            :data-scenario="scenario.id"
            :aria-current="scenario.id === scenarios.open.id ? 'true' : undefined"
            @click="scenarios.openId = scenario.id"
          >
            <span class="number rigid soft">{{ scenario.number }}</span>
            <span class="grow">{{ scenario.title }}</span>
            <span
              v-for="({ sign, title }, i) in scenario.configurations.map(outcomeOf)"
              :key="i"
              class="sign rigid soft"
              :title="title"
              >{{ sign }}</span
            >
          </button>
        </li>
      </ul>
      <ScenarioPage :key="scenarios.open.id" :scenario="scenarios.open" />
    </div>
  </div>
</template>

<style scoped>
.pair {
  display: grid;
  grid-template-columns: minmax(240px, 1fr) minmax(0, 3fr);
  gap: var(--gap-3);
}

ul {
  overflow-y: auto;
  padding: var(--gap-2);
}

li button {
  width: 100%;
  padding: 6px 8px;
  border-radius: var(--radius);
}

li button:hover {
  background: var(--raised);
}

li button[aria-current='true'] {
  background: var(--selected);
}

.number {
  width: 20px;
}

.sign {
  width: 12px;
  text-align: center;
}
</style>
