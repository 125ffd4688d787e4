<!-- The brief of a drill: the service, its objective, and what the trainee may do. No hint at what fails. -->
<script setup lang="ts">
import { computed, onMounted, useTemplateRef } from 'vue'
import { drillWords, grammar, texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { clock, count } from '@shared/result/words/numbers'
import { MASTER_KEYS } from '@shared/run/drills/game-day'
import type { DrillBrief } from '@shared/run/drills/live'
import { t } from '../../i18n'
import PanelBox from '../../parts/PanelBox.vue'
import { drills } from '../../stores/drills'
import { call } from '../../stores/engine'
import { live } from '../../stores/live'
import { valueOf } from '../../stores/notice'
import { helpOfAction } from './actions'

const props = defineProps<{ drill: DrillBrief }>()
const root = useTemplateRef('root')
onMounted(() => root.value?.querySelector<HTMLElement>('[data-start]')?.focus())

const facts = computed(() => [
  {
    name: t.drills.brief.objective,
    value: props.drill.objective === null ? t.drills.brief.success : translated(props.drill.objective),
  },
  { name: t.drills.brief.load, value: t.drills.brief.loadText(count(props.drill.requestsPerS)) },
  {
    name: t.drills.brief.system,
    value: grammar.series([
      props.drill.services > 0
        ? t.drills.ofServices.count(props.drill.services)
        : t.app.systems[props.drill.system as 'etcd'],
      t.live.nodes(props.drill.nodes),
    ]),
  },
  { name: t.drills.brief.duration, value: t.drills.brief.durationText(clock(props.drill.durationMs)) },
])
const tools = computed(() => (props.drill.services > 0 ? t.drills.ofServices : t.drills.brief).toolTexts)
</script>

<template>
  <div ref="root" class="listing">
    <header>
      <button type="button" class="action quiet" @click="drills.show(null)">‹ {{ t.drills.back }}</button>
    </header>
    <section class="hero panel">
      <div>
        <h1>{{ drill.service }}</h1>
        <p class="what">{{ drill.brief }}</p>
        <dl class="facts">
          <template v-for="{ name, value } in facts" :key="name"
            ><dt class="soft">{{ name }}</dt>
            <dd>{{ value }}</dd></template
          >
        </dl>
      </div>
      <div class="starts in-column gap-2 rigid">
        <button
          type="button"
          class="action primary large"
          data-start
          :disabled="!live.canStart"
          @click="drills.start({ drill: drill.id })"
        >
          {{ t.drills.start }}
        </button>
        <button
          type="button"
          class="action"
          aria-describedby="game-day"
          :disabled="!live.canStart"
          @click="drills.start({ drill: drill.id }, { isGameDay: true })"
        >
          {{ t.gameDay.start }}
        </button>
        <p id="game-day" class="soft small">{{ t.gameDay.what(MASTER_KEYS.show.join('+')) }}</p>
        <button type="button" class="action quiet" @click="call('drill:read', { drill: drill.id }).then(valueOf)">
          {{ t.gameDay.read }}
        </button>
      </div>
    </section>
    <div class="columns">
      <PanelBox :title="t.drills.brief.course">
        <ol>
          <li v-for="step in t.drills.brief.steps" :key="step">{{ step }}</li>
        </ol>
      </PanelBox>
      <PanelBox :title="t.drills.brief.actions">
        <ul class="bullets">
          <li v-for="action in drill.actions" :key="action">
            <strong>{{ drillWords.actions[action] }}</strong>
            <span class="soft">{{ helpOfAction(action, drill) }}</span>
          </li>
        </ul>
      </PanelBox>
      <PanelBox :title="t.drills.brief.tools">
        <ul class="bullets">
          <li v-for="tool in tools" :key="tool">{{ tool }}</li>
        </ul>
      </PanelBox>
    </div>
  </div>
</template>

<style scoped>
.what {
  max-width: 680px;
  margin: var(--gap-2) 0 var(--gap-4);
  font-size: 15px;
  line-height: 22px;
}

.starts {
  width: 240px;
}

.columns {
  display: grid;
  grid-template-columns: 1fr 1.3fr 1fr;
  gap: var(--gap-3);
}

li {
  margin-bottom: 4px;
}

li strong {
  margin-right: var(--gap-2);
}

ol {
  padding-left: 18px;
  list-style: decimal;
}
</style>
