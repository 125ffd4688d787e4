<!-- All that has happened on a game day, newest first, and the field for the game master's notes. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { MasterView } from '@shared/api/drills'
import { drillWords, grammar } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { entryText, hypothesisText } from '@shared/result/words/drill-words'
import { clock } from '@shared/result/words/numbers'
import type { DrillEntry } from '@shared/run/drills/drill'
import { t } from '../../i18n'
import PanelBox from '../../parts/PanelBox.vue'
import SendField from '../../parts/SendField.vue'
import { master } from '../../stores/master'
import { faultLabel } from '../live/faults'

const props = defineProps<{ view: MasterView }>()

const say = t.gameDay.master.timeline
const lines = computed(() => {
  const faults = props.view.faults
    .filter(({ state }) => state === 'active' || state === 'over')
    .map((fault) => ({
      ...{ key: fault.id, what: 'fault', atMs: fault.fromMs ?? 0 },
      text: say.fault(faultLabel(fault), grammar.series(fault.targets)),
    }))
  const entries = props.view.entries.map((entry, key) => ({
    ...{ key, what: entry.what, atMs: entry.atMs },
    text: textOf(entry),
  }))
  return [...faults, ...entries]
    .filter(({ text }) => text !== null)
    .toSorted((a, b) => a.atMs - b.atMs)
    .toReversed()
})

/** A debrief says “you” to the players, so their moves have other texts here. */
function textOf(entry: DrillEntry): string | null {
  switch (entry.what) {
    case 'ready':
    case 'declared':
    case 'action-ended':
    case 'over':
      return say.events[entry.what]
    case 'look':
      return say.look(drillWords.looks[entry.at], entry.node)
    case 'hypothesis':
      return say.hypothesis(hypothesisText(entry.hypothesis) || t.drills.hypothesis.nothing, entry.hypothesis.text)
    case 'action':
      return say.action(drillWords.actions[entry.action], entry.node, entry.refused && translated(entry.refused))
    default:
      return entryText(entry)
  }
}
</script>

<template>
  <PanelBox :title="say.title" fill class="grow">
    <SendField
      :label="say.note"
      :placeholder="say.notePrompt"
      :button="say.add"
      :rows="1"
      :is-off="!master.hasBegun"
      :send="(text) => master.move({ kind: 'note', text })"
    />
    <ol class="grow selectable" tabindex="0" :aria-label="say.title">
      <li v-for="{ key, what, atMs, text } in lines" :key="key" class="flexible gap-2" :data-what="what">
        <span class="soft rigid">{{ clock(atMs) }}</span><span class="grow">{{ text }}</span>
      </li>
    </ol>
  </PanelBox>
</template>

<style scoped>
ol {
  margin-top: var(--gap-2);
  overflow-y: auto;
  line-height: 18px;
}

li {
  margin-bottom: 2px;
}

[data-what='look'] {
  color: var(--text-soft);
}

[data-what='action'] {
  font-weight: 600;
}

[data-what='fault'] {
  color: var(--warning);
}

[data-what='note'] {
  color: var(--accent);
}
</style>
