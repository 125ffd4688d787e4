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
import type { MapFindings } from './marks'

/** Without `findings`, only services can be clicked. */
const props = defineProps<{ graph: CallGraph; findings?: MapFindings }>()
const emit = defineEmits<{ entry: [key: string]; place: [name: string] }>()

const MARK_PX = 21
const MARKS_MAX = 4

const size = ref({ width: 0, height: 0 })

const button = (label: string, isSelected: boolean, choose: () => void) => ({
  ...{ role: 'button', tabindex: 0, 'aria-label': label, 'aria-pressed': isSelected, onClick: choose },
  onKeydown(event: KeyboardEvent): void {
    if (event.key !== 'Enter' && event.key !== ' ') return
    event.preventDefault()
    choose()
  },
})
const placeButton = (name: string, label = name) =>
  button(label, props.findings?.selected === name, () => emit('place', name))

/** The last mark of a crowded place stands for the rest. */
function marksAt(place: string) {
  const all = (props.findings?.marks ?? []).filter((mark) => mark.place === place).map(({ entry }) => entry)
  const shown = all.length > MARKS_MAX ? all.slice(0, MARKS_MAX - 1) : all
  const rest = all.slice(shown.length)
  const marks = shown.map(({ key, sign, tone, title }) => ({
    ...{ key, sign, tone },
    button: button(grammar.labelled(sign, translated(title)), props.findings?.selected === key, () =>
      emit('entry', key),
    ),
  }))
  if (rest.length === 0) return marks
  const more = button(t.overview.moreMarks(rest.length, placeLabel(place)), false, () => emit('place', place))
  return [...marks, { key: place, sign: `+${rest.length}`, tone: rest[0]!.tone, button: more }]
}

const plates = computed(() => {
  const { findings, graph } = props
  return new Map(
    (findings ? linkNames(graph) : []).map((name) => {
      const measured = findings!.links.find(({ link }) => link === name)
      const missing = findings!.isMeasuring ? t.overview.link.measuring : texts.timeoutReport.notMeasured
      const text = measured ? translated(linkText(measured)) : missing
      const [marks, textPx] = [marksAt(name), plateTextPx(text)]
      return [name, { text, textPx, marks, isMeasured: !!measured, widthPx: textPx + marks.length * MARK_PX }]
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

/** Each row of marks begins at `x`. */
const markRows = computed(() => [
  ...links.value.flatMap(({ name, centre, plate }) =>
    plate ? { name, marks: plate.marks, x: centre.x - plate.widthPx / 2, y: centre.y } : [],
  ),
  ...boxes.value.map(({ name, x, y, width }) => {
    const marks = marksAt(name)
    return { name, marks, x: x + (width - marks.length * MARK_PX) / 2, y: y - 3 }
  }),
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
        <g v-for="{ name, marks, x, y } in markRows" :key="name" :data-marks="name">
          <g
            v-for="(mark, i) in marks"
            :key="mark.key"
            :class="['mark', `tone-${mark.tone}`]"
            :transform="`translate(${x + (i + 0.5) * MARK_PX} ${y})`"
            v-bind="mark.button"
          >
            <title>{{ mark.button['aria-label'] }}</title>
            <circle r="9.5" />
            <text y="4">{{ mark.sign }}</text>
          </g>
        </g>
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

.mark circle {
  fill: currentColor;
  stroke: var(--panel);
}

.mark text {
  fill: var(--panel);
  font-weight: 700;
}

.mark:is(:hover, :focus-visible, [aria-pressed='true']) circle {
  stroke: var(--text);
  stroke-width: 2.5;
}
</style>
