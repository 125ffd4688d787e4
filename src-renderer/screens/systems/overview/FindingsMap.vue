<!-- The services and links of a system, with the timeout of each link, and a mark for each weakness at its place. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { grammar, texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { linkNames } from '@shared/plan/topology/services'
import { placeWithPlates, plateTextPx } from '@shared/result/maps/plated-geometry'
import { serviceMap } from '@shared/result/maps/service-map'
import { linkText } from '@shared/result/timeouts/phrases'
import type { CallGraph } from '@shared/services/service'
import { t } from '../../../i18n'
import MapFrame from '../../live/MapFrame.vue'
import { placeLabel } from '../../live/placeMenu'
import ServiceBox from '../../live/ServiceBox.vue'
import MarkRow from './MarkRow.vue'
import { entriesAt, type MapFindings, MARK_PX, MARKS_MAX, svgButton } from './marks'

/** Without `findings`, only services can be clicked. */
const props = defineProps<{ graph: CallGraph; findings?: MapFindings }>()
const emit = defineEmits<{ entry: [key: string]; place: [name: string] }>()

const size = ref({ width: 0, height: 0 })

const placeButton = (name: string, label = name) =>
  svgButton(label, props.findings?.selected === name, () => emit('place', name))

const plates = computed(() => {
  const { findings, graph } = props
  return new Map(
    (findings ? linkNames(graph) : []).map((name) => {
      const measured = findings!.links.find(({ link }) => link === name)
      const missing = findings!.isMeasuring ? t.overview.link.measuring : texts.timeoutReport.notMeasured
      const text = measured ? translated(linkText(measured)) : missing
      const [marks, textPx] = [entriesAt(name, findings!.marks), plateTextPx(text)]
      const widthPx = textPx + Math.min(marks.length, MARKS_MAX) * MARK_PX
      return [name, { text, textPx, marks, isMeasured: !!measured, widthPx }]
    }),
  )
})

/** A check-up sends new findings several times a second, but only other widths need a new layout. */
const widthsText = computed(() => JSON.stringify([...plates.value].map(([name, { widthPx }]) => [name, widthPx])))
const places = computed(() =>
  placeWithPlates(props.graph, size.value, new Map(JSON.parse(widthsText.value) as [string, number][])),
)
const links = computed(() => places.value.links.map((link) => ({ ...link, plate: plates.value.get(link.name) })))
const boxes = computed(() => {
  const nodes = props.graph.services.flatMap((one) => one.nodes.map((id) => ({ id, state: 'running' as const })))
  return serviceMap(props.graph, { ...places.value, links: [] }, { nodes, faults: [], flows: {} }).boxes
})

/** The marks of a link stand left of its text, and those of a service above its box. */
const markRows = computed(() => [
  ...links.value.flatMap(({ name, centre, plate }) =>
    plate ? { name, marks: plate.marks, x: centre.x - plate.textPx / 2, y: centre.y } : [],
  ),
  ...boxes.value.map(({ name, x, y, width }) => ({
    name,
    marks: entriesAt(name, props.findings?.marks),
    x: x + width / 2,
    y: y - 3,
  })),
])

const stateOf = (name: string) => ({
  tried: props.findings?.tried.includes(name),
  selected: props.findings?.selected === name,
})
</script>

<template>
  <MapFrame :places="places" @space="size = $event">
    <g
      v-for="{ name, path, arrow, plate } in links"
      :key="name"
      :class="['wire', stateOf(name), plate?.marks[0] && `marked tone-${plate.marks[0].tone}`]"
      :data-link="name"
    >
      <path class="line" :d="path" />
      <polygon :points="arrow" />
      <path v-if="plate" class="hit" :d="path" @click="emit('place', name)" />
    </g>
    <template v-for="{ name, centre, plate } in links" :key="name">
      <g
        v-if="plate"
        :class="['plate', stateOf(name), { faint: !plate.isMeasured }]"
        :transform="`translate(${centre.x + (plate.widthPx - plate.textPx) / 2} ${centre.y})`"
        v-bind="placeButton(name, grammar.labelled(placeLabel(name), plate.text))"
      >
        <title>{{ placeLabel(name) }}</title>
        <rect :x="-plate.textPx / 2" y="-10" :width="plate.textPx" height="20" rx="10" />
        <text y="4">{{ plate.text }}</text>
      </g>
    </template>
    <ServiceBox
      v-for="box in boxes"
      :key="box.name"
      :class="{ tried: stateOf(box.name).tried }"
      :box="box"
      :title-of="(name) => name"
      :button="(_, name) => (name === box.name ? placeButton(name) : {})"
    />
    <MarkRow
      v-for="{ name, marks, x, y } in markRows"
      :key="name"
      :data-marks="name"
      :entries="marks"
      :x="x"
      :y="y"
      :label="placeLabel(name)"
      :selected="findings?.selected ?? null"
      @entry="emit('entry', $event)"
      @more="emit('place', name)"
    />
  </MapFrame>
</template>

<style scoped>
text {
  fill: var(--text);
  font-size: 11px;
  text-anchor: middle;
}

[role='button'] {
  cursor: pointer;
  outline: none;
}

.wire:not(.marked) {
  color: var(--line-strong);
}

.wire.selected {
  color: var(--accent);
}

.wire.tried {
  color: var(--fault-network);
}

.line {
  fill: none;
  stroke: currentColor;
  stroke-width: 1.5;
}

:is(.marked, .selected, .tried) .line {
  stroke-width: 2.5;
}

.tried .line {
  stroke-dasharray: 5 4;
}

polygon {
  fill: currentColor;
}

/* Makes a thin line easy to click. */
.hit {
  fill: none;
  stroke: transparent;
  stroke-width: 14;
  cursor: pointer;
}

.plate rect {
  fill: var(--raised);
  stroke: var(--line-strong);
}

.plate.faint rect {
  fill: var(--panel);
  stroke-dasharray: 3 3;
}

.plate.faint text {
  fill: var(--text-soft);
}

.plate.tried rect,
.service.tried :deep(.body) {
  fill: color-mix(in srgb, var(--fault-network) 30%, var(--panel));
  stroke: var(--fault-network);
  stroke-width: 2.5;
  stroke-dasharray: 5 4;
}

.plate:is(:hover, :focus-visible, .selected) rect {
  stroke: var(--accent);
  stroke-width: 2;
}
</style>
