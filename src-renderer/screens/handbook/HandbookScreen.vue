<!-- The handbook: its pages by folder, a search, and the open page or the hits. -->
<script setup lang="ts">
import { computed, onMounted, useTemplateRef, watch } from 'vue'
import { texts } from '@shared/languages'
import { findSection } from '../../handbook/chapter'
import { t } from '../../i18n'
import FailureNotice from '../../parts/FailureNotice.vue'
import { handbook } from '../../stores/handbook'
import { navigation } from '../../stores/navigation'
import { folderName } from './folders'
import PageText from './PageText.vue'
import SearchHits from './SearchHits.vue'

const folders = computed(() =>
  Object.keys(texts.commands.handbook.folders).map((folder) => ({
    name: folderName(folder),
    pages: handbook.chapters.filter((page) => page.folder === folder),
  })),
)
const query = computed({ get: () => handbook.visit.query, set: handbook.search })

const [reader, field, list] = [
  useTemplateRef<HTMLElement>('readerBox'),
  useTemplateRef<HTMLElement>('searchField'),
  useTemplateRef<HTMLElement>('pageList'),
]

/** Scrolls to where the reader was, or to the heading of the visit. The keyboard follows, unless it is in the search. */
function showVisit(): void {
  const { chapter, hits, visit } = handbook
  const anchor = chapter && !hits && visit.anchor ? findSection(chapter, visit.anchor)?.anchor : undefined
  const section = [...reader.value!.querySelectorAll('section')].find(({ dataset }) => dataset['anchor'] === anchor)
  if (section && visit.scrolledPx === undefined) section.scrollIntoView()
  else reader.value!.scrollTop = visit.scrolledPx ?? 0
  list.value!.querySelector('[aria-current]')?.scrollIntoView({ block: 'nearest' })
  if (document.activeElement === field.value) return
  ;(section ?? reader.value!).querySelector<HTMLElement>('[tabindex="-1"], button')?.focus({ preventScroll: true })
}
watch(() => [handbook.visit, handbook.chapter], showVisit, { flush: 'post' })

onMounted(() => {
  void handbook.load()
  showVisit()
  field.value!.focus()
})

function openFirstHit(event: KeyboardEvent): void {
  const first = handbook.hits?.[0]
  if (!first || event.isComposing) return
  field.value!.blur()
  handbook.open(first.name, first.anchor)
}
</script>

<template>
  <div class="in-column gap-3" @keydown.alt.left.prevent="handbook.back()">
    <header class="in-row gap-2 rigid">
      <button type="button" class="action quiet" aria-keyshortcuts="Alt+ArrowLeft" @click="handbook.back()">
        ← {{ t.handbook.back }}
      </button>
      <input
        ref="searchField"
        v-model="query"
        class="grow"
        type="search"
        maxlength="200"
        :placeholder="t.handbook.search"
        :aria-label="t.handbook.search"
        @keydown.enter="openFirstHit"
        @keydown.down.prevent="reader?.querySelector('button')?.focus()"
      />
      <button type="button" class="action" @click="navigation.go('faults', 'handbook')">{{ t.app.nav.faults }}</button>
      <button type="button" class="action" aria-keyshortcuts="?" @click="navigation.isHelpOpen = true">
        {{ t.app.help.keys }}
      </button>
    </header>
    <FailureNotice v-if="handbook.failure" :failure="handbook.failure" />
    <div class="columns grow">
      <div
        ref="readerBox"
        class="reader panel"
        tabindex="0"
        role="region"
        :aria-label="t.handbook.name"
        @scroll="handbook.visit.scrolledPx = reader!.scrollTop"
      >
        <SearchHits v-if="handbook.hits" :hits="handbook.hits" />
        <PageText v-else-if="handbook.chapter" :key="handbook.chapter.name" :chapter="handbook.chapter" />
        <p v-else-if="handbook.chapters.length > 0" class="soft">{{ t.handbook.noPage(handbook.visit.name) }}</p>
      </div>
      <aside ref="pageList" class="prose" :aria-label="t.handbook.pages">
        <section v-for="{ name, pages } in folders" :key="name">
          <h2 class="soft small">{{ name }}</h2>
          <button
            v-for="page in pages"
            :key="page.name"
            type="button"
            :aria-current="!handbook.hits && page === handbook.chapter ? 'page' : undefined"
            @click="handbook.open(page.name)"
          >
            {{ page.title }}
          </button>
        </section>
      </aside>
    </div>
  </div>
</template>

<style scoped>
.columns {
  display: grid;
  grid-template: 'pages reader' minmax(0, 1fr) / 200px minmax(0, 1fr);
  gap: var(--gap-2);
}

/* In a wide window, the lines stay short enough to read. */
.reader {
  grid-area: reader;
  overflow-y: auto;
  padding: var(--gap-4) max(var(--gap-6), 100% - 1060px) var(--gap-4) var(--gap-6);
}

aside {
  grid-area: pages;
  overflow-y: auto;
}

aside section + section {
  margin-top: var(--gap-3);
}

aside :is(h2, button) {
  display: block;
  width: 100%;
  padding: 4px var(--gap-2);
  border-radius: var(--radius);
  line-height: 18px;
  outline-offset: -2px;
}

aside button:hover {
  background: var(--raised);
}

aside button[aria-current] {
  background: var(--selected);
}
</style>
