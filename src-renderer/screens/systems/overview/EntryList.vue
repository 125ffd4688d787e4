<!-- The weaknesses and questions of a system, by their state. The arrow keys move through them. -->
<script setup lang="ts">
import { computed, nextTick, useTemplateRef, watch } from 'vue'
import { texts } from '@shared/languages'
import { t } from '../../../i18n'
import { overview } from '../../../stores/overview'
import { result } from '../../../stores/result'
import CheckAgain from '../../checkup/CheckAgain.vue'
import EntryButton from './EntryButton.vue'

const props = defineProps<{ selected: string | null }>()

const groups = computed(() => Map.groupBy(overview.entries, ({ state }) => state))
const emptyText = computed(() => {
  if (overview.progress) return t.overview.checkup.searching
  if (!overview.shown) return ''
  return overview.shown.last ? texts.recheck.list.empty : t.overview.checkup.none
})

const root = useTemplateRef('root')
const current = (): HTMLElement | null | undefined => root.value?.querySelector('[aria-current="true"]')
watch(
  () => [props.selected, overview.entries.find(({ key }) => key === props.selected)?.state].join(),
  () => current()?.scrollIntoView({ block: 'nearest' }),
  { flush: 'post' },
)

async function move(step: 1 | -1): Promise<void> {
  const next = overview.entries[overview.entries.findIndex(({ key }) => key === props.selected) + step]
  if (!next) return
  overview.chosen = { entry: next.key }
  await nextTick()
  current()?.focus()
}
</script>

<template>
  <section
    ref="root"
    class="panel entries"
    :aria-label="texts.recheck.list.title"
    @keydown.down.prevent="move(1)"
    @keydown.up.prevent="move(-1)"
  >
    <p v-if="overview.shown?.search" class="caution">
      <button type="button" class="link" @click="result.open(overview.shown.search.run)">
        {{ t.overview.search(overview.shown.search.findings) }}
      </button>
    </p>
    <template v-for="[state, entries] in groups" :key="state">
      <header class="in-line gap-2">
        <h2>{{ t.overview.states[state] }}</h2>
        <span class="soft">{{ entries.length }}</span>
        <CheckAgain
          v-if="state === 'open' && entries.length > 1 && !overview.progress"
          class="to-end"
          :of="overview.shown!"
          :ids="entries.map(({ key }) => key)"
          is-small
        />
      </header>
      <ul :aria-label="t.overview.states[state]">
        <li v-for="entry in entries" :key="entry.key">
          <EntryButton :entry="entry" :is-selected="entry.key === selected" />
        </li>
      </ul>
    </template>
    <template v-if="groups.size === 0">
      <header>
        <h2>{{ texts.recheck.list.title }}</h2>
      </header>
      <p class="soft">{{ emptyText }}</p>
    </template>
  </section>
</template>

<style scoped>
.entries {
  padding: var(--gap-1) var(--gap-2) var(--gap-2);
  overflow-y: auto;
}

header {
  padding: var(--gap-2) var(--gap-2) var(--gap-1);
}

p {
  padding: 0 var(--gap-2);
}
</style>
