<!-- Operations on lanes, one for each client: the longest order that fits, and the operations without a place in it. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { layOut } from '@shared/result/charts/violation-lanes'
import { seconds } from '@shared/result/words/numbers'
import type { Violation } from '@shared/run/figures/data-checks'
import type { Timeline } from '@shared/run/timeline'
import { compressedAxis, GUTTER_PX, RIGHT_PX, useSizePx } from '../charts/axis'
import { t } from '../i18n'

const props = defineProps<{ violation: Violation; faults: Timeline['faults'] }>()

const LANE_PX = 26
const HEAD_PX = 18
const BAR_PX_MIN = 18
/** length of a bar without an end after the last moment */
const OPEN_PX = 28
const TICK_PX = 84
const NAME_PX = 70

const root = ref<HTMLElement>()
const size = useSizePx(root)
const laidOut = computed(() => layOut(props.violation))
const momentsMs = computed(() => laidOut.value.momentsNs.map((ns) => ns / 1e6))
const axis = computed(() => compressedAxis(momentsMs.value))
const heightPx = computed(() => HEAD_PX + laidOut.value.lanes.length * LANE_PX)
const endPx = computed(() => Math.max(GUTTER_PX + 1, size.value.width - RIGHT_PX))
const x = (ms: number): number => GUTTER_PX + axis.value.at(ms) * (endPx.value - OPEN_PX - GUTTER_PX)

/**
 * Returns the place in the longest order, from 1. An operation without an answer may never have happened, so it needs
 * none.
 */
const placeOf = (position: number): number | 'none' | 'open' => {
  const index = props.violation.longest_order.indexOf(position)
  if (index >= 0) return index + 1
  return props.violation.operations[position]!.end_ns === null ? 'open' : 'none'
}
const MARKS = { none: '✕', open: '?' } as const
const markOf = (place: ReturnType<typeof placeOf>): string => (typeof place === 'number' ? String(place) : MARKS[place])

const lanes = computed(() =>
  laidOut.value.lanes.map(({ client, bars }, row) => ({
    client,
    y: HEAD_PX + row * LANE_PX,
    bars: bars.map(({ position, from, to, label }) => {
      const left = x(momentsMs.value[from]!)
      const right = to === null ? endPx.value : x(momentsMs.value[to]!)
      return {
        position,
        label,
        place: placeOf(position),
        isOpen: to === null,
        left,
        width: Math.max(BAR_PX_MIN, right - left),
      }
    }),
  })),
)

/** The faults that were active between the first and the last moment. */
const activeFaults = computed(() => {
  const [firstMs, lastMs] = [momentsMs.value[0]!, momentsMs.value.at(-1)!]
  return props.faults.flatMap(({ id, family, effective }) => {
    if (effective === null || effective[1] < firstMs || effective[0] > lastMs) return []
    const left = x(effective[0])
    const right = effective[1] > lastMs ? endPx.value : x(effective[1])
    return [{ id, family, left, width: Math.max(1, right - left) }]
  })
})

/** As many moments as have room for their labels. */
const ticks = computed(() => {
  const shown: { ms: number; at: number }[] = []
  for (const ms of momentsMs.value) {
    const at = x(ms)
    if (shown.length === 0 || at - shown.at(-1)!.at >= TICK_PX) shown.push({ ms, at })
  }
  return shown
})
const moment = (ns: number): string => seconds(ns / 1e6, 4)
</script>

<template>
  <div ref="root">
    <svg
      v-if="size.width > 0"
      :width="size.width"
      :height="heightPx + 18"
      role="img"
      :aria-label="t.result.operations(violation.key)"
    >
      <g v-for="fault in activeFaults" :key="fault.id" :class="['band', `family-${fault.family}`]">
        <rect :x="fault.left" y="0" :width="fault.width" :height="heightPx" />
        <text v-if="fault.width >= NAME_PX" :x="fault.left + 5" y="12">{{ fault.id }}</text>
      </g>
      <g v-for="tick in ticks" :key="tick.ms" class="tick">
        <line :x1="tick.at" :x2="tick.at" :y1="HEAD_PX" :y2="heightPx" />
        <text :x="tick.at" :y="heightPx + 14">{{ moment(tick.ms * 1e6) }}</text>
      </g>
      <template v-for="(lane, i) in lanes" :key="i">
        <text class="client" x="0" :y="lane.y + LANE_PX / 2 + 4">{{ lane.client }}</text>
        <g
          v-for="bar in lane.bars"
          :key="bar.position"
          :class="['bar', { misfit: bar.place === 'none', open: bar.isOpen }]"
          :data-place="bar.place"
        >
          <title>{{ bar.label }}</title>
          <rect :x="bar.left" :y="lane.y + 4" :width="bar.width" :height="LANE_PX - 8" rx="3" />
          <text :x="bar.left + bar.width / 2" :y="lane.y + LANE_PX / 2 + 4">{{ markOf(bar.place) }}</text>
        </g>
      </template>
    </svg>
  </div>
</template>

<style scoped>
svg {
  display: block;
}

text {
  fill: var(--text);
  font-size: 11px;
}

.client {
  fill: var(--text-soft);
  font-family: var(--mono);
}

.band rect {
  fill: var(--fault);
  opacity: 0.16;
}

.band text {
  fill: var(--text-soft);
}

.tick line {
  stroke: var(--grid);
}

.tick text {
  fill: var(--text-soft);
  text-anchor: middle;
}

.bar rect {
  fill: var(--accent-fill);
}

.bar text {
  fill: var(--on-accent);
  font-weight: 600;
  text-anchor: middle;
}

.bar.open rect {
  fill: var(--raised);
  stroke: var(--accent);
  stroke-dasharray: 4 3;
}

.bar.open text {
  fill: var(--text);
}

.bar.misfit rect {
  fill: var(--not-held-ground);
  stroke: var(--not-held);
  stroke-width: 1.5;
}

.bar.misfit text {
  fill: var(--not-held);
  font-weight: 600;
}
</style>
