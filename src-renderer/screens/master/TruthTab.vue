<!-- What only the game master knows: cause, remedy and lesson, the faults, and the messages that the drill will send. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { MasterView } from '@shared/api/drills'
import { drillWords, grammar } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { clock, seconds } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import { master } from '../../stores/master'
import { faultLabel } from '../live/faults'

const props = defineProps<{ view: Omit<MasterView, 'isStarted' | 'entries'> }>()

const say = t.gameDay.master
const story = computed(() =>
  [
    { name: say.cause, text: props.view.cause },
    { name: drillWords.remedy, text: props.view.remedy },
    { name: say.lesson, text: props.view.lesson },
  ].filter(({ text }) => text !== null),
)
</script>

<template>
  <h1 class="selectable">{{ view.title }}</h1>
  <div class="halves">
    <div class="prose selectable">
      <section v-for="{ name, text } in story" :key="name">
        <h2>{{ name }}</h2>
        <p>{{ text }}</p>
      </section>
      <p v-if="story.length === 0" class="soft">{{ say.noStory }}</p>
    </div>
    <div>
      <section>
        <h2>{{ t.live.chart.faults }}</h2>
        <ul class="divided" :aria-label="t.live.chart.faults">
          <li v-for="fault in view.faults" :key="fault.id" class="in-line gap-2" :data-state="fault.state">
            <span class="grow selectable">
              {{ faultLabel(fault) }}
              <span class="soft">{{ grammar.series(fault.targets) }} {{ translated(fault.reason) }}</span>
            </span>
            <span class="one-line" :class="fault.state === 'active' ? 'tone-weak' : 'soft'">
              {{ say.faultStates[fault.state](fault.fromMs === null ? null : clock(fault.fromMs)) }}
            </span>
            <button
              v-if="fault.isAdded && fault.state === 'active'"
              type="button"
              class="action inline"
              :aria-label="t.live.actions.end(faultLabel(fault))"
              @click="master.move({ kind: 'end-fault', id: fault.id })"
            >
              {{ t.live.end }}
            </button>
          </li>
        </ul>
        <p v-if="view.faults.length === 0" class="soft">{{ say.noFaults }}</p>
      </section>
      <section v-if="view.messages.length > 0">
        <h2>{{ say.planned }}</h2>
        <p v-for="({ afterMs, from, text }, i) in view.messages" :key="i" class="selectable">
          <span class="soft">{{ say.after(seconds(afterMs, 0)) }}</span>
          {{ drillWords.story.entries.message(from, text) }}
        </p>
      </section>
    </div>
  </div>
</template>

<style scoped>
h1 {
  font-size: 15px;
}

.halves {
  gap: var(--gap-6);
}

section {
  margin-top: var(--gap-2);
}

li {
  padding: 2px 0;
}
</style>
