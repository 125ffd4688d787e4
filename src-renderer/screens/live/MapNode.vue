<!-- One node of the map: its role, its id, and a badge if faults act on it. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { LiveFrame } from '@shared/run/live'
import type { NodePlace } from '@shared/result/maps/ring-geometry'
import { faultsAt } from './faults'
import NodeShape from './NodeShape.vue'

const props = defineProps<{
  node: LiveFrame['nodes'][number]
  place: NodePlace
  r: number
  faults: LiveFrame['faults']
}>()

defineOptions({ inheritAttrs: false }) // they make a button of the node, without the letter and the badge in its name

const LETTER_SHARE = 0.62
const active = computed(() => faultsAt(props.faults, props.node.id))
/** Ids of more than three letters have a smaller font. */
const idPx = computed(() => Math.min(13, (2 * props.r - 6) / (props.node.id.length * LETTER_SHARE)))
</script>

<template>
  <g class="node" :class="node.state" :data-map-node="node.id">
    <g :transform="`translate(${place.x} ${place.y})`">
      <path v-if="node.state === 'leader'" class="crown" :d="`M-10 ${-r - 5} l-2 -9 6 4 6 -7 6 7 6 -4 -2 9z`" />
      <NodeShape :state="node.state" :r="r" :letter-y="12" />
      <text class="id" y="1" :style="{ fontSize: `${idPx}px` }">{{ node.id }}</text>
      <circle v-if="$attrs.role" class="button" :r="r + 2" v-bind="$attrs" />
    </g>
    <g
      v-if="active[0]"
      :class="`badge family-${active[0].family}`"
      :transform="`translate(${place.badge.x - 8} ${place.badge.y - 8})`"
    >
      <rect width="16" height="16" rx="3" />
      <text v-if="active.length > 1" x="8" y="12">{{ active.length }}</text>
      <use v-else :href="`#glyph-${active[0].family}`" transform="translate(3 3) scale(0.85)" />
    </g>
  </g>
</template>

<style scoped>
text {
  fill: var(--text);
  text-anchor: middle;
}

.id {
  font-weight: 700;
}

.paused .id {
  stroke: var(--panel);
  stroke-width: 3px;
  paint-order: stroke;
}

.down .id,
.starting .id {
  fill: var(--text-soft);
}

.button {
  fill: transparent;
  cursor: pointer;
  outline: none;
}

.button:hover,
.button:focus-visible {
  stroke: var(--accent);
  stroke-width: 2;
}

.crown {
  fill: var(--role-leader);
}

.badge rect {
  fill: var(--fault);
}

.badge text {
  fill: var(--on-fault);
  font-size: 11px;
  font-weight: 700;
}

.badge use {
  fill: none;
  stroke: var(--on-fault);
  stroke-width: 1.6;
  stroke-linecap: round;
  stroke-linejoin: round;
}
</style>
