<!-- The map of services: who calls whom, from the users at the left to the dependencies at the right. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { grammar, words } from '@shared/languages'
import { placeServices } from '@shared/result/maps/call-geometry'
import { USERS } from '@shared/result/maps/call-layers'
import { type MapFault, type MapMoment, type MapState, serviceMap } from '@shared/result/maps/service-map'
import type { CallGraph } from '@shared/services/service'
import { t } from '../../i18n'
import MenuBox, { type MenuItem } from '../../parts/MenuBox.vue'
import MapFrame from './MapFrame.vue'
import { type MapPlace, placeLabel, usePlaceMenu } from './placeMenu'
import ServiceBox from './ServiceBox.vue'

const props = defineProps<{
  graph: CallGraph
  moment: MapMoment
  /** what can be done to a service, a replica or a link; no items = it has no menu */
  menuOf?: (at: MapPlace) => readonly MenuItem[]
  /** returns the attributes that make a button of a place, instead of a menu; links then have no labels */
  buttonOf?: (at: MapPlace, name: string) => Record<string, unknown>
}>()

const size = ref({ width: 0, height: 0 })
/** Each frame has a new object for the same graph. */
const graphText = computed(() => JSON.stringify(props.graph))
const places = computed(() => placeServices(JSON.parse(graphText.value) as CallGraph, size.value, !props.buttonOf))
const shown = computed(() => serviceMap(props.graph, places.value, props.moment))

const { menu, close, choosing } = usePlaceMenu((at) => props.menuOf?.(at) ?? [])
const button = (at: MapPlace, name: string): Record<string, unknown> => (props.buttonOf ?? choosing)(at, name)

const titled = (name: string, facts: readonly string[]): string =>
  facts.length === 0 ? name : grammar.labelled(name, facts.join(', '))
function titleOf(name: string, { state, faults }: { state: MapState; faults: readonly MapFault[] }): string {
  const stateName = state === 'starting' ? t.live.startingNode : words.timeline.states[state]
  return titled(name, [stateName, ...faults.map(({ text }) => text)])
}
const links = computed(() =>
  shown.value.links.map((link) => {
    const reasons = link.faults.map(({ text }) => text)
    return {
      ...link,
      title: titled(placeLabel(link), reasons),
      button: button({ from: link.from, to: link.to }, placeLabel(link)),
    }
  }),
)
</script>

<template>
  <MapFrame :places="places" @space="size = $event">
    <g
      v-for="link in links"
      :key="link.name"
      :class="['link', link.state, { failing: link.flow?.isFailing, offered: link.button.role }]"
      :data-link="link.from === USERS ? `users->${link.to}` : link.name"
      :data-state="link.state"
    >
      <title>{{ link.title }}</title>
      <path class="line" :d="link.path" :stroke-width="link.strokePx" />
      <polygon :points="link.arrow" />
      <path v-if="link.button.role" class="hit" :d="link.path" v-bind="link.button" />
    </g>
    <g
      v-for="{ name, label, flow, mark } in links"
      :key="name"
      class="label"
      :data-label="name"
      :transform="`translate(${label.x} ${label.y})`"
    >
      <text v-if="flow" :class="['flow', { failing: flow.isFailing }]" :y="mark ? -11 : -6">{{ flow.label }}</text>
      <template v-if="mark">
        <rect :x="-mark.widthPx / 2" y="-8" :width="mark.widthPx" height="16" rx="8" />
        <text class="mark" y="3.5">{{ mark.text }}</text>
      </template>
    </g>
    <ServiceBox v-for="box in shown.boxes" :key="box.name" :box="box" :title-of="titleOf" :button="button" />
    <template #outside>
      <MenuBox v-if="menu" :open="true" :title="menu.title" :items="menu.items" @update:open="close"
        ><span aria-hidden="true" :style="menu.style"
      /></MenuBox>
    </template>
  </MapFrame>
</template>

<style scoped>
.link {
  --stroke: var(--line-strong);
}

.link.failing {
  --stroke: var(--warning);
}

.link:is(.cut, .slow, .touched) {
  --stroke: var(--fault-network);
}

.link.offered:hover,
.link:has(:focus-visible, [aria-pressed='true']) {
  --stroke: var(--accent);
}

.link:has(:focus-visible, [aria-pressed='true']) .line {
  stroke-width: 4;
}

.line {
  fill: none;
  stroke: var(--stroke);
}

polygon {
  fill: var(--stroke);
}

.cut .line {
  stroke-dasharray: 3 4;
}

/* Makes a thin line easy to click. */
.hit {
  fill: none;
  stroke: transparent;
  stroke-width: 16;
  cursor: pointer;
  outline: none;
}

.label {
  pointer-events: none;
}

text {
  font-size: 11px;
  text-anchor: middle;
}

.flow {
  fill: var(--text-soft);
  stroke: var(--panel);
  stroke-width: 3px;
  paint-order: stroke;
}

.flow.failing {
  fill: var(--warning);
  font-weight: 700;
}

.label rect {
  fill: color-mix(in srgb, var(--fault-network) 22%, var(--panel));
  stroke: var(--fault-network);
}

.mark {
  fill: var(--text);
  font-weight: 600;
}
</style>
