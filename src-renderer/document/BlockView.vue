<!-- Draws any block of a document. -->
<script setup lang="ts">
import { plotSvg } from '@shared/result/charts/plot-svg'
import { type Block, plain, cellText } from '@shared/result/document'
import { markedMapSvg } from '@shared/result/maps/marked-map'
import KeyFigure from '../parts/KeyFigure.vue'
import DisclosureBox from './DisclosureBox.vue'
import OperationsView from './OperationsView.vue'
import SequenceView from './SequenceView.vue'
import TableView from './TableView.vue'
import TextView from './TextView.vue'
import TimelineView from './TimelineView.vue'
import WaterfallView from './WaterfallView.vue'

defineProps<{ block: Block }>()
</script>

<template>
  <p v-if="block.kind === 'verdict'" class="verdict in-row gap-3">
    <strong class="headline rigid" :class="`tone-${block.tone}`">{{ block.headline }}</strong>
    <span class="sentence grow">{{ block.sentence }}</span>
    <span v-if="block.end" class="end soft small">{{ block.end }}</span>
  </p>
  <p v-else-if="block.kind === 'text'" class="text" :class="block.look"><TextView :text="block.text" /></p>
  <component :is="block.isNumbered ? 'ol' : 'ul'" v-else-if="block.kind === 'list'" class="list bullets">
    <li v-for="(item, i) in block.items" :key="i"><TextView :text="item" /></li>
  </component>
  <div v-else-if="block.kind === 'code'">
    <h4 v-if="block.title">{{ block.title }}</h4>
    <pre tabindex="0">{{ block.text }}</pre>
  </div>
  <dl v-else-if="block.kind === 'figures'" class="figures" :class="{ even: block.figures.length % 2 === 0 }">
    <KeyFigure
      v-for="figure in block.figures"
      :key="figure.name"
      :name="figure.name"
      :value="plain(cellText(figure.value, figure.quantity))"
      :note="figure.note"
    />
  </dl>
  <dl v-else-if="block.kind === 'facts'" class="facts">
    <template v-for="fact in block.facts" :key="fact.name">
      <dt>{{ fact.name }}</dt>
      <dd><TextView :text="fact.value" /></dd>
    </template>
  </dl>
  <TimelineView v-else-if="block.kind === 'timeline'" :chart="block.chart" />
  <figure v-else-if="block.kind === 'plot'" class="plot">
    <figcaption>{{ block.plot.title }}</figcaption>
    <!-- The function escapes all texts. -->
    <div v-html="plotSvg(block.plot)" />
    <p class="soft small">{{ block.plot.caption }}</p>
  </figure>
  <figure v-else-if="block.kind === 'map'" class="plot" :class="{ labelled: block.map.labels }">
    <!-- The function escapes all texts. -->
    <div v-html="markedMapSvg(block.map)" />
    <figcaption class="soft small legend">{{ block.map.caption }}</figcaption>
  </figure>
  <SequenceView v-else-if="block.kind === 'sequence'" :sequence="block.sequence" />
  <WaterfallView v-else-if="block.kind === 'waterfalls'" :waterfalls="block.waterfalls" />
  <OperationsView v-else-if="block.kind === 'operations'" :violation="block.violation" :faults="block.faults" />
  <TableView v-else-if="block.kind === 'table'" :table="block" />
  <DisclosureBox v-else-if="block.kind === 'details'" :id="block.id" class="details">
    <template #summary>
      <span v-for="(text, i) in block.summary" :key="i" class="column grow cut-off" :title="plain(text)"
        ><TextView :text="text"
      /></span>
    </template>
    <div class="in-column gap-3"><BlockView v-for="(inner, i) in block.blocks" :key="i" :block="inner" /></div>
  </DisclosureBox>
</template>

<style scoped>
.verdict {
  user-select: text;
}

.headline {
  padding: 6px 14px;
  border-radius: var(--radius);
  background: var(--ground-of-tone);
  font-size: 16px;
  font-weight: 700;
  letter-spacing: 0.02em;
}

.sentence {
  font-size: 15px;
  line-height: 20px;
}

.end {
  max-width: 220px;
}

.text,
.list,
.facts,
pre {
  max-width: 100ch;
  user-select: text;
}

.note {
  color: var(--text-soft);
  font-size: var(--text-small);
  line-height: 18px;
}

.warning {
  max-width: none;
  padding: 6px 12px;
  border-left: 3px solid var(--warning);
  border-radius: 0 var(--radius) var(--radius) 0;
  background: var(--warning-ground);
}

.advice {
  max-width: none;
  padding: 6px 12px;
  border-left: 3px solid var(--accent);
  border-radius: 0 var(--radius) var(--radius) 0;
  background: var(--raised);
}

.quote {
  font-style: italic;
}

h4 {
  margin-bottom: 4px;
}

pre {
  max-width: none;
  max-height: 420px;
  padding: var(--gap-2) var(--gap-3);
  overflow: auto;
  border-radius: var(--radius);
  background: var(--raised);
  line-height: 18px;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}

.figures {
  display: grid;
  grid-template-columns: repeat(3, minmax(0, 1fr));
  gap: var(--gap-4);
}

.even {
  grid-template-columns: repeat(2, minmax(0, 1fr));
}

.plot {
  max-width: 700px;
}

.plot.labelled {
  max-width: 860px;
}

.plot:has(svg.large) {
  max-width: 100%;
  overflow-x: auto;
}

.plot :deep(svg.large) {
  width: auto;
  max-width: none;
}

.plot figcaption:not(.legend) {
  font-weight: 600;
}

.facts {
  gap: 2px var(--gap-6);
}

.facts dt {
  max-width: 260px;
  color: var(--text-soft);
}

.facts dd {
  overflow-wrap: anywhere;
}

.details + .details {
  margin-top: calc(-1 * var(--gap-3));
}

/* The columns of neighbouring details are aligned: the first has a fixed width, the others share the rest. */
.column:first-child {
  flex: 0 0 96px;
}

/* what to do, or where */
.column:last-child {
  flex-grow: 1.6;
}
</style>
