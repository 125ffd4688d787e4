<!-- A document: the first part fills the window, and the others follow by question, one line for each section until it is opened. -->
<script setup lang="ts">
import { computed, provide, ref } from 'vue'
import { type Block, blocksOf, type Details, type Document } from '@shared/result/document'
import { splitOpening } from '@shared/result/first-screen'
import { faultDetailsId } from '@shared/result/sections/faults'
import { t } from '../i18n'
import { expanded } from '../stores/expanded'
import { result } from '../stores/result'
import { timeView } from '../stores/timeView'
import BlockView from './BlockView.vue'
import DetailsDialog from './DetailsDialog.vue'
import DisclosureBox from './DisclosureBox.vue'
import { LINKS } from './links'
import TextView from './TextView.vue'

const props = defineProps<{ document: Document }>()

const split = computed(() => splitOpening(props.document))
const first = computed(() =>
  split.value.rest.parts.filter(({ question }) => question === null).flatMap(({ sections }) => sections),
)
const questions = computed(() => props.document.parts.filter(({ question }) => question !== null))
const sectionIds = computed(() => questions.value.flatMap(({ sections }) => sections.map(({ id }) => id)))
const areAllOpen = computed(() => sectionIds.value.every((id) => expanded.ids.has(id)))

/** Figures and short texts are beside the tables, so that the first part fits into a window. */
type Place = 'top' | 'left' | 'right' | 'bottom'
function placeOf(block: Block): Place {
  if (block.kind === 'timeline') return 'bottom'
  if (block.kind === 'table' && block.isWide) return 'top'
  if (block.kind === 'verdict' || (block.kind === 'text' && (block.look === 'warning' || block.look === 'advice')))
    return 'top'
  return block.kind === 'figures' || (block.kind === 'text' && block.look === undefined) ? 'right' : 'left'
}
const placed = (place: Place): Block[] =>
  first.value.flatMap(({ blocks, isBelow, isTitled }) =>
    isTitled ? [] : blocks.filter((block) => (isBelow ? 'bottom' : placeOf(block)) === place),
  )
const titled = computed(() => first.value.filter(({ isTitled }) => isTitled))

const opened = ref<Details | null>(null)

provide(LINKS, {
  fault: (id) => {
    opened.value =
      blocksOf(props.document).find(
        (block): block is Details => block.kind === 'details' && block.id === faultDetailsId(id),
      ) ?? null
  },
  run: (id) => void result.open(id),
  moment: (atMs) => {
    opened.value = null
    timeView.lookAt(atMs)
  },
})
</script>

<template>
  <article class="in-column gap-4">
    <div class="first in-column gap-3 rigid">
      <header class="head in-line gap-3 rigid">
        <h1 class="cut-off">{{ document.title }}</h1>
        <div class="about">
          <p class="flexible gap-3 rigid soft small">
            <span v-for="(fact, i) in document.facts" :key="i"><TextView :text="fact" /></span>
          </p>
          <div class="labels"><slot name="labels" /></div>
        </div>
        <div class="actions flexible gap-2 rigid to-end"><slot name="actions" /></div>
      </header>
      <slot />
      <BlockView v-for="(block, i) in split.opening" :key="i" class="opening" :block="block" />
      <BlockView v-for="(block, i) in placed('top')" :key="i" :block="block" />
      <div class="columns flexible gap-6 rigid">
        <div v-for="place in ['left', 'right'] as const" :key="place" class="in-column gap-2 grow" :class="place">
          <BlockView v-for="(block, i) in placed(place)" :key="i" :block="block" />
        </div>
      </div>
      <BlockView v-for="(block, i) in placed('bottom')" :key="i" :block="block" />
      <section v-for="section in titled" :id="section.id" :key="section.id" class="titled in-column gap-3 rigid">
        <h2>{{ section.title }}</h2>
        <BlockView v-for="(block, i) in section.blocks" :key="i" :block="block" />
        <slot :id="section.id" name="section" />
      </section>
    </div>
    <section v-for="(part, i) in questions" :key="part.id" :aria-label="part.question ?? undefined">
      <header class="in-line gap-3 rigid">
        <h2>{{ part.question }}</h2>
        <button v-if="i === 0" type="button" class="action quiet to-end" @click="expanded.set(sectionIds, !areAllOpen)">
          {{ areAllOpen ? t.result.collapseAll : t.result.expandAll }}
        </button>
      </header>
      <DisclosureBox v-for="section in part.sections" :id="section.id" :key="section.id" class="section">
        <template #summary>
          <h3 class="rigid">{{ section.title }}</h3>
          <span v-if="section.summary" class="soft cut-off"><TextView :text="section.summary" /></span>
        </template>
        <div class="in-column gap-3"><BlockView v-for="(block, j) in section.blocks" :key="j" :block="block" /></div>
      </DisclosureBox>
    </section>
    <DetailsDialog v-model="opened" />
  </article>
</template>

<style scoped>
article {
  container-type: inline-size;
}

/* The next question stays visible below. */
.first {
  min-height: calc(100% - 32px);
}

header p {
  user-select: text;
}

.about {
  display: contents;
}

.labels {
  display: flex;
  flex: 1 1 0;
  min-width: 80px;
}

/* In a narrow window, the title has the first row. */
@container (max-width: 1200px) {
  .head {
    display: grid;
    grid-template: 'title actions' 'about about' / 1fr auto;
    row-gap: 0;
  }

  .head h1 {
    grid-area: title;
  }

  .head .about {
    display: flex;
    grid-area: about;
    gap: var(--gap-3);
  }

  .head .actions {
    grid-area: actions;
  }
}

p.opening {
  max-width: none;
}

.columns {
  --table-height: 240px;
  --column-gap: 12px;
}

.columns > .left {
  flex: 1.3;
}

.columns > div:empty {
  display: none;
}

h2 {
  font-size: var(--text-large);
  line-height: 24px;
}

.section,
.titled {
  border-top: 1px solid var(--line);
}

.titled h2 {
  padding-top: var(--gap-3);
  overflow-wrap: anywhere;
  user-select: text;
}
</style>
