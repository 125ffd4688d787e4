<!-- Compared runs: what differs, all timelines on one axis, and the key metrics side by side. -->
<script setup lang="ts">
import { computed } from 'vue'
import { documentFormatNames } from '@shared/result/formats'
import BlockView from '../../document/BlockView.vue'
import TextView from '../../document/TextView.vue'
import { t } from '../../i18n'
import EmptyState from '../../parts/EmptyState.vue'
import FailureNotice from '../../parts/FailureNotice.vue'
import SaveMenu from '../../parts/SaveMenu.vue'
import { sideBySide } from '../../stores/sideBySide'
import { navigation } from '../../stores/navigation'

const blocks = computed(() =>
  (sideBySide.document?.parts ?? []).flatMap(({ sections }) => sections.flatMap((section) => section.blocks)),
)
/**
 * The headline names the most important changes, so the timeline comes before the tables and is visible without
 * scrolling.
 */
const places = computed(() => ({
  opening: blocks.value.filter(({ kind }) => kind !== 'timeline' && kind !== 'table'),
  timeline: blocks.value.filter(({ kind }) => kind === 'timeline'),
  tables: blocks.value.filter(({ kind }) => kind === 'table'),
}))
/** Main tables have sentences, which need the whole width, as wide tables do. */
const hasHalves = computed(() => {
  const tables = blocks.value.filter((block) => block.kind === 'table')
  return tables.filter(({ isMain }) => !isMain).length > 1 && !tables.some(({ isWide }) => isWide)
})
</script>

<template>
  <article class="comparison in-column gap-3">
    <header class="flexible gap-4">
      <h1 class="grow selectable">{{ sideBySide.document?.title ?? t.runs.comparison }}</h1>
      <SaveMenu v-if="sideBySide.document" :formats="documentFormatNames" @save="sideBySide.save" />
      <button type="button" class="action" @click="navigation.go(sideBySide.origin)">{{ t.runs.back }}</button>
    </header>
    <FailureNotice v-if="sideBySide.failure" :failure="sideBySide.failure" />
    <EmptyState v-else-if="!sideBySide.document" :title="t.runs.comparing" />
    <template v-else>
      <p v-for="(fact, i) in sideBySide.document.facts" :key="i" class="soft fact"><TextView :text="fact" /></p>
      <BlockView v-for="(block, i) in places.opening" :key="i" :block="block" />
      <BlockView v-for="(block, i) in places.timeline" :key="i" :block="block" />
      <div class="tables" :class="{ halves: hasHalves }">
        <BlockView v-for="(block, i) in places.tables" :key="i" :block="block" />
      </div>
    </template>
  </article>
</template>

<style scoped>
.comparison > * {
  flex: none;
}

.comparison > .timeline {
  min-height: 60vh;
}

h1 {
  text-wrap: balance;
}

.fact + .fact {
  margin-top: calc(-1 * var(--gap-2));
}

.tables {
  align-items: start;
  gap: var(--gap-6);
}

.tables:not(.halves) > * + * {
  margin-top: var(--gap-6);
}
</style>
