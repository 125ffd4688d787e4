<!-- A weakness or a question in one line, with its mark as on the map. A click selects it. -->
<script setup lang="ts">
import { translated } from '@shared/languages/translated'
import type { Entry } from '@shared/checkup/overview/entries'
import { overview } from '../../../stores/overview'

defineProps<{ entry: Entry; isSelected?: boolean }>()
</script>

<template>
  <button
    type="button"
    class="entry flexible gap-2 prose"
    :aria-current="isSelected"
    :data-state="entry.state"
    @click="overview.chosen = { entry: entry.key }"
  >
    <b class="sign rigid" :class="`tone-${entry.tone}`"><span>{{ entry.sign }}</span></b>
    <span class="title grow">{{ translated(entry.title) }}</span>
  </button>
</template>

<style scoped>
.entry {
  width: 100%;
  padding: var(--gap-1) var(--gap-2);
  border-radius: 4px;
  outline-offset: -2px;
}

.entry:hover {
  background: var(--raised);
}

.entry[aria-current='true'] {
  background: var(--selected);
}

.sign {
  min-width: 20px;
  height: 20px;
  border-radius: 10px;
  background: currentColor;
  font-size: var(--text-tiny);
  text-align: center;
}

.sign span {
  color: var(--panel);
}

.title {
  overflow-wrap: anywhere;
}

:is([data-state='gone'], [data-state='obsolete']) .title {
  color: var(--text-soft);
  text-decoration: line-through;
}
</style>
