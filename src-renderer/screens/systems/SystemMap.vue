<!-- The services and links of a system, or the nodes of a cluster. The slot replaces its title. -->
<script setup lang="ts">
import { computed } from 'vue'
import { grammar, texts } from '@shared/languages'
import { placeNodes } from '@shared/result/maps/ring-geometry'
import type { Description } from '@shared/descriptions/description'
import { t } from '../../i18n'
import { graphOfDescription } from './actions'
import FindingsMap from './overview/FindingsMap.vue'
import MarkRow from './overview/MarkRow.vue'
import { entriesAt, type MapFindings, WHOLE_CLUSTER } from './overview/marks'

const props = defineProps<{
  description: Description | null
  nodes: readonly string[]
  /** the description has errors, and this is its last valid state */
  isOutdated?: boolean
  findings?: MapFindings
}>()
const emit = defineEmits<{ entry: [key: string]; place: [name: string] }>()

const say = t.ownSystems.map
const RING = { width: 230, height: 180 }

const caption = computed(() => {
  if (props.description && props.isOutdated) return say.outdated
  return props.description?.compose?.isSurveyed === false ? say.notSurveyed : undefined
})

const graph = computed(() => graphOfDescription(props.description))
const title = computed(() => (graph.value || props.nodes.length === 0 ? say.title : say.nodes))

const places = computed(() => placeNodes(props.nodes, RING))
const ring = computed(() => props.nodes.map((id) => ({ id, ...places.value.nodes.get(id)! })))
/** The marks of a node stand on its upper edge, and those of the whole cluster in the middle. */
const markRows = computed(() => [
  ...ring.value.map(({ id, x, y }) => ({ place: id, label: id, x, y: y - places.value.nodePx })),
  { place: WHOLE_CLUSTER, label: grammar.and(props.nodes), x: RING.width / 2, y: RING.height / 2 },
])
</script>

<template>
  <section class="panel in-column gap-2" :aria-label="title">
    <header class="in-row gap-3 rigid">
      <slot><h2 class="one-line">{{ title }}</h2></slot>
      <p v-if="caption" class="cut-off soft small">{{ caption }}</p>
    </header>
    <FindingsMap
      v-if="graph"
      :graph="graph"
      :findings="findings"
      @entry="emit('entry', $event)"
      @place="emit('place', $event)"
    />
    <div v-else-if="nodes.length > 0" class="flexible gap-4 grow">
      <svg class="grow" :viewBox="`0 0 ${RING.width} ${RING.height}`" role="group" :aria-label="texts.liveServices.map">
        <template v-for="(one, i) in ring" :key="one.id">
          <line v-for="{ id, x, y } in ring.slice(i + 1)" :key="id" :x1="one.x" :y1="one.y" :x2="x" :y2="y" />
        </template>
        <g v-for="{ id, x, y } in ring" :key="id" aria-hidden="true" :class="{ tried: findings?.tried.includes(id) }">
          <circle :cx="x" :cy="y" :r="places.nodePx" />
          <text :x="x" :y="y + 4">{{ id }}</text>
        </g>
        <MarkRow
          v-for="{ place, label, x, y } in markRows"
          :key="place"
          :data-marks="place"
          :entries="entriesAt(place, findings?.marks)"
          :x="x"
          :y="y"
          :label="label"
          :selected="findings?.selected ?? null"
          @entry="emit('entry', $event)"
          @more="emit('entry', $event)"
        />
      </svg>
      <p class="about soft grow">{{ say.cluster(grammar.and(nodes)) }}</p>
    </div>
    <p v-else class="soft">{{ say.empty }}</p>
  </section>
</template>

<style scoped>
.panel {
  min-width: 0;
  min-height: 0;
  padding: var(--gap-2) var(--gap-2) var(--gap-2) var(--gap-4);
}

header {
  height: 28px;
}

.tried circle {
  stroke: var(--fault-network);
  stroke-width: 3;
  stroke-dasharray: 5 4;
}

line,
circle {
  fill: var(--raised);
  stroke: var(--line-strong);
}

text {
  fill: var(--text);
  font-size: 11px;
  font-weight: 600;
  text-anchor: middle;
}

.about {
  align-self: center;
}
</style>
