<!-- A map of up to five nodes with their zones and all directed links. `NodeTable` shows the links of larger clusters. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import type { LiveFrame } from '@shared/run/live'
import { linkMark, placeLink, placeNodes, zoneOutlines } from '@shared/result/maps/ring-geometry'
import { useSizePx } from '../../charts/axis'
import { t } from '../../i18n'
import MenuBox, { type MenuItem } from '../../parts/MenuBox.vue'
import { faultsOnLinks } from './faults'
import MapNode from './MapNode.vue'
import { type MapPlace, usePlaceMenu } from './placeMenu'

const props = defineProps<{
  frame: Pick<LiveFrame, 'nodes' | 'links' | 'faults' | 'leader'>
  /** what can be done to a node or a link; no items = it has no menu */
  menuOf?: (at: MapPlace) => readonly MenuItem[]
}>()

const ids = computed(() => props.frame.nodes.map((node) => node.id).join(' '))
const root = ref<HTMLElement>()
const size = useSizePx(root)

const places = computed(() => placeNodes(ids.value.split(' '), size.value))
/** A zone is drawn as a line of this width round its nodes, with a narrower one on top that leaves an edge. */
const zonePx = computed(() => 2 * (places.value.nodePx + 7))
const zones = computed(() => zoneOutlines(props.frame.nodes, places.value.nodes))
const reasons = computed(() => faultsOnLinks(props.frame.faults))
const links = computed(() =>
  props.frame.links.flatMap((link) => {
    const place = placeLink(link, places.value)
    const reason = reasons.value.get(`${link.from}-${link.to}`)
    return place
      ? [{ ...link, ...place, text: linkMark(link), title: `${link.from} → ${link.to}${reason ? `: ${reason}` : ''}` }]
      : []
  }),
)
/** Explains each kind of mark on the map, with one of them as the example. */
const legend = computed(() =>
  (['cut', 'slow', 'touched'] as const).flatMap((state) => {
    const link = links.value.find((one) => one.state === state)
    return link ? [{ mark: state === 'slow' ? Math.round(link.delayMs) : link.text, name: t.live.marks[state] }] : []
  }),
)
const nodes = computed(() =>
  props.frame.nodes.flatMap((node) => {
    const place = places.value.nodes.get(node.id)
    return place ? [{ node, place }] : []
  }),
)

const { menu, close, choosing } = usePlaceMenu((at) => props.menuOf?.(at) ?? [])
</script>

<template>
  <div ref="root" class="map grow">
    <svg v-if="size.width > 0" :width="size.width" :height="size.height" role="group" :aria-label="t.live.map">
      <g v-for="zone in zones" :key="zone.name" class="zone" role="img" :aria-label="zone.title" :data-zone="zone.name">
        <title>{{ zone.title }}</title>
        <path class="edge" :d="zone.path" :style="{ strokeWidth: `${zonePx}px` }" />
        <path class="inside" :d="zone.path" :style="{ strokeWidth: `${zonePx - 2.5}px` }" />
      </g>
      <g
        v-for="link in links"
        :key="link.key"
        class="link"
        :class="[link.state, { active: link.from === frame.leader?.node && link.state === 'ok' }]"
        :data-link="link.key"
        :data-state="link.state"
        v-bind="choosing({ from: link.from, to: link.to }, link.title)"
      >
        <title>{{ link.title }}</title>
        <line
          class="hit"
          :x1="link.lines[0]![0].x"
          :y1="link.lines[0]![0].y"
          :x2="link.lines.at(-1)![1].x"
          :y2="link.lines.at(-1)![1].y"
        />
        <line v-for="([from, to], i) in link.lines" :key="i" :x1="from.x" :y1="from.y" :x2="to.x" :y2="to.y" />
        <polygon v-if="link.state !== 'cut'" :points="link.arrow" />
      </g>
      <text
        v-for="link in links.filter(({ text }) => text !== '')"
        :key="link.key"
        class="mark"
        :class="link.state"
        :x="link.mark.x"
        :y="link.mark.y + 3.5"
      >
        {{ link.text }}
      </text>
      <MapNode
        v-for="entry in nodes"
        :key="entry.node.id"
        v-bind="{ ...entry, ...choosing({ node: entry.node.id }, entry.node.id) }"
        :r="places.nodePx"
        :faults="frame.faults"
      />
    </svg>
    <ul v-if="legend.length > 0" class="legend soft">
      <li v-for="{ mark, name } in legend" :key="name"><b>{{ mark }}</b> {{ name }}</li>
    </ul>
    <!-- outside the drawing, since SVG can't contain it -->
    <MenuBox v-if="menu" :open="true" :title="menu.title" :items="menu.items" @update:open="close"
      ><span aria-hidden="true" :style="menu.style"
    /></MenuBox>
  </div>
</template>

<style scoped>
.map {
  position: relative;
}

svg {
  position: absolute;
  inset: 0;
}

/* The path of a single node has no length and shows only its round line caps. */
.zone path {
  stroke-linecap: round;
  stroke-linejoin: round;
}

.edge {
  fill: var(--text-soft);
  stroke: var(--text-soft);
}

.inside {
  fill: var(--raised);
  stroke: var(--raised);
}

.link line {
  stroke: var(--line-strong);
  stroke-width: 1;
}

.link polygon {
  fill: var(--line-strong);
}

/* Makes a thin line easy to click. */
.link .hit {
  stroke: transparent;
  stroke-width: 9;
  stroke-dasharray: none;
}

[aria-haspopup] {
  cursor: pointer;
}

[aria-haspopup]:focus-visible {
  outline: none;
}

.link:focus-visible line:not(.hit),
.link[aria-haspopup]:hover line:not(.hit) {
  stroke: var(--accent);
  stroke-width: 2;
}

.active line {
  stroke: var(--text-soft);
}

.active polygon {
  fill: var(--text-soft);
}

.cut line,
.slow line,
.touched line {
  stroke: var(--fault-network);
}

.cut line {
  stroke-dasharray: 3 4;
}

.touched line {
  stroke-dasharray: 8 2 2 2;
}

.slow polygon,
.touched polygon {
  fill: var(--fault-network);
}

.legend {
  position: absolute;
  font-size: var(--text-tiny);
  line-height: 14px;
  pointer-events: none;
}

/* The outline keeps the line of the other direction out of the digits. */
.mark {
  fill: var(--text);
  stroke: var(--panel);
  stroke-width: 4px;
  stroke-linejoin: round;
  paint-order: stroke;
  font-size: 11px;
  font-weight: 600;
  text-anchor: middle;
}

.mark.cut {
  font-size: 12px;
}
</style>
