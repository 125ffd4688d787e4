<!-- One lane of a time stack: a title, and bars for states or faults. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { Lane, LaneSpan } from '@shared/result/charts/timeline'
import { GUTTER_PX, RIGHT_PX, useTimeAxis } from './axis'

const props = withDefaults(
  defineProps<{
    lane: Pick<Lane, 'title' | 'spans'> & Partial<Pick<Lane, 'outlines'>>
    heightPx?: number
    /** has a line above */
    divided?: boolean
    /** spans, and outlines without a span, can be selected by click or Enter */
    pickable?: boolean
  }>(),
  { heightPx: 22 },
)

const emit = defineEmits<{ pick: [key: string] }>()

const timeAxis = useTimeAxis()
const GLYPH_PX = 15
const TEXT_PX_PER_LETTER = 6.4
const TEXT_PAD_PX = 10
/** lower lanes have no space for text */
const TEXT_HEIGHT_PX = 15
const marginPx = computed(() => (props.heightPx < 18 ? 1.5 : 3))

const shown = computed(() =>
  props.lane.spans.filter(visible).map((span) => ({ ...span, ...place(span), text: fitting(span) })),
)
const planned = computed(() =>
  (props.lane.outlines ?? []).filter(visible).map((outline) => ({ ...outline, ...place(outline) })),
)

/** Returns the attributes of an element that can be selected. The time stack must not treat the press as a drag. */
function picking(key: string, title: string): Record<string, unknown> {
  if (!props.pickable) return {}
  return {
    role: 'button',
    tabindex: 0,
    'aria-label': title,
    onPointerdown: (event: PointerEvent) => event.stopPropagation(),
    onClick: () => emit('pick', key),
    onKeydown: (event: KeyboardEvent) => {
      if (event.key !== 'Enter' && event.key !== ' ') return
      event.preventDefault()
      emit('pick', key)
    },
  }
}

/** Returns whether a planned fault has no span. */
const isAlone = (key: string): boolean => !props.lane.spans.some((span) => span.key === key)

function visible({ fromMs, toMs }: { fromMs: number; toMs: number }): boolean {
  return toMs >= timeAxis.fromMs && fromMs <= timeAxis.toMs
}

function place({ fromMs, toMs }: { fromMs: number; toMs: number }): { x: number; width: number } {
  const left = timeAxis.x(Math.max(fromMs, timeAxis.fromMs)) - GUTTER_PX
  const right = timeAxis.x(Math.min(toMs, timeAxis.toMs)) - GUTTER_PX
  return { x: left, width: Math.max(1, right - left) }
}

/** Returns the longest label that fits. The tooltip always shows all of it. */
function fitting(span: LaneSpan): string {
  if (props.heightPx < TEXT_HEIGHT_PX) return ''
  const { width } = place(span)
  const fits = (text: string): boolean =>
    text.length * TEXT_PX_PER_LETTER + TEXT_PAD_PX + (span.family ? GLYPH_PX : 0) <= width
  return [span.label, span.shortLabel ?? ''].find((text) => text !== '' && fits(text)) ?? ''
}
</script>

<template>
  <div class="lane" :class="{ divided }" :style="{ height: `${heightPx}px` }">
    <span class="name">{{ lane.title }}</span>
    <svg
      :width="timeAxis.plotPx"
      :height="heightPx"
      :style="{ left: `${GUTTER_PX}px`, right: `${RIGHT_PX}px` }"
      :role="pickable ? 'group' : 'img'"
      :aria-label="pickable ? lane.title : `${lane.title}: ${lane.spans.map((span) => span.title).join('; ')}`"
    >
      <rect
        v-for="outline in planned"
        :key="outline.key"
        :class="['outline', 'fault', `family-${outline.family}`, { pickable: pickable && isAlone(outline.key) }]"
        v-bind="isAlone(outline.key) ? picking(outline.key, outline.title) : {}"
        :x="outline.x + 0.5"
        :y="1.5"
        :width="Math.max(0, outline.width - 1)"
        :height="heightPx - 3"
        rx="2"
      >
        <title>{{ outline.title }}</title>
      </rect>
      <g
        v-for="span in shown"
        :key="span.key"
        :class="['span', span.look, span.family && `family-${span.family}`, { pickable }]"
        :data-state="span.look"
        v-bind="picking(span.key, span.title)"
      >
        <title>{{ span.title }}</title>
        <rect class="body" :x="span.x" :y="marginPx" :width="span.width" :height="heightPx - 2 * marginPx" rx="2" />
        <rect class="hatch" :x="span.x" :y="marginPx" :width="span.width" :height="heightPx - 2 * marginPx" rx="2" />
        <use
          v-if="span.family && span.width > GLYPH_PX + 4 && heightPx >= TEXT_HEIGHT_PX"
          class="glyph"
          :href="`#glyph-${span.family}`"
          :transform="`translate(${span.x + 4} ${heightPx / 2 - 5}) scale(0.85)`"
        />
        <text v-if="span.text" :x="span.x + 5 + (span.family ? GLYPH_PX : 0)" :y="heightPx / 2 + 4">
          {{ span.text }}
        </text>
      </g>
    </svg>
  </div>
</template>

<style scoped src="./lane.css"></style>
