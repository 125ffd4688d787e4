<!-- One incident: what happened, its two configurations, the behaviour to expect, and what an operator should do. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { ScenarioEntry } from '@shared/api/contract'
import { t } from '../../i18n'
import PanelBox from '../../parts/PanelBox.vue'
import { sideBySide } from '../../stores/sideBySide'
import ScenarioRunner from './ScenarioRunner.vue'

const props = defineProps<{ scenario: ScenarioEntry }>()
/** the last runs of both configurations, if they have ended */
const pair = computed(() => {
  const [bad, good] = props.scenario.configurations.map(({ last }) =>
    last && last.end !== 'RUNNING' ? last.run : null,
  )
  return bad && good ? ([bad, good] as const) : null
})
const lists = computed(() => [
  { title: t.scenarios.watch, items: props.scenario.watch },
  { title: t.scenarios.operator, items: props.scenario.operator },
])
</script>

<template>
  <article class="in-column gap-3" :aria-label="scenario.title">
    <PanelBox>
      <h1>{{ scenario.title }}</h1>
      <p class="soft">{{ scenario.incident.when }}</p>
      <p class="what">{{ scenario.incident.what }}</p>
      <p v-for="source in scenario.incident.source" :key="source" class="mono soft selectable">{{ source }}</p>
      <p v-if="scenario.unlike" class="what">
        <strong>{{ t.app.label(t.scenarios.unlike) }}</strong> {{ scenario.unlike }}
      </p>
    </PanelBox>
    <PanelBox
      :title="t.scenarios.configurations"
      :caption="`${t.app.label(t.scenarios.differs)} ${scenario.differs.join(', ')}`"
    >
      <template #aside>
        <button v-if="pair" type="button" class="action quiet inline" @click="sideBySide.open(pair)">
          {{ t.runs.compare }}
        </button>
      </template>
      <div class="divided">
        <ScenarioRunner
          v-for="configuration in scenario.configurations"
          :key="configuration.plan"
          :configuration="configuration"
          :title="scenario.title"
        />
      </div>
    </PanelBox>
    <div class="halves">
      <PanelBox v-for="list in lists" :key="list.title" :title="list.title">
        <ul class="bullets">
          <li v-for="item in list.items" :key="item">{{ item }}</li>
        </ul>
      </PanelBox>
    </div>
    <p class="soft small">
      {{ t.app.label(t.scenarios.faults) }} {{ scenario.faults.join(', ') }} · {{ t.app.label(t.scenarios.metrics) }}
      {{ scenario.metrics.join(', ') }}
    </p>
  </article>
</template>

<style scoped>
article {
  overflow-y: auto;
  user-select: text;
}

article > * {
  flex: none;
}

.what {
  max-width: 90ch;
  margin-top: var(--gap-2);
}

li {
  margin-bottom: 4px;
}
</style>
