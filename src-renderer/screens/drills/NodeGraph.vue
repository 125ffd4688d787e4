<!-- The graph of one metric of one node, with its value. -->
<script setup lang="ts">
import { computed } from 'vue'
import { readingText } from '@shared/result/live/node-graphs'
import type { NodeReading } from '@shared/run/drills/node-readings'
import type { NodeMetric } from '@shared/vocabulary/drills'

const props = defineProps<{
  metric: NodeMetric
  node: string
  /** the top of its scale */
  top: number
  readings: readonly NodeReading[]
  fromMs: number
  toMs: number
  /** the reading whose value is written */
  shown: NodeReading
}>()
/** where the pointer is in any of the graphs, 0…1; null = outside */
const pointed = defineModel<number | null>('pointed', { required: true })

/** The graph is drawn in a box of this size, and stretched to its cell. */
const SIZE = 100

const x = (atMs: number): number => (SIZE * (atMs - props.fromMs)) / (props.toMs - props.fromMs)
const valueOf = ({ values }: NodeReading): number | undefined => values[props.metric]?.[props.node]

/** A missing value is a gap. */
const line = computed(() =>
  props.readings
    .map((reading, i, all) => {
      const value = valueOf(reading)
      if (value === undefined) return ''
      const point = `${x(reading.atMs).toFixed(1)} ${(SIZE * (1 - value / props.top)).toFixed(1)}`
      return i > 0 && valueOf(all[i - 1]!) !== undefined ? `L${point}` : `M${point}h0`
    })
    .join(''),
)

const silence = computed(() =>
  props.readings
    .map(({ atMs, silent }, i, all) =>
      props.metric === 'health' && silent.includes(props.node)
        ? `M${x(all[i - 1]?.atMs ?? atMs)} 0H${x(atMs)}V${SIZE}H${x(all[i - 1]?.atMs ?? atMs)}z`
        : '',
    )
    .join(''),
)

function point({ clientX, currentTarget }: PointerEvent): void {
  const { left, width } = (currentTarget as Element).getBoundingClientRect()
  pointed.value = (clientX - left) / width
}
</script>

<template>
  <div class="graph" :data-place="node">
    <svg
      :viewBox="`0 0 ${SIZE} ${SIZE}`"
      preserveAspectRatio="none"
      aria-hidden="true"
      @pointermove="point"
      @pointerleave="pointed = null"
    >
      <path class="silence" :d="silence" />
      <path class="line" :d="line" />
      <path v-if="pointed !== null" class="cursor" :d="`M${x(shown.atMs)} 0V${SIZE}`" />
    </svg>
    <p class="cut-off">{{ readingText(shown, metric, node) }}</p>
  </div>
</template>

<style scoped>
svg {
  display: block;
  width: 100%;
  min-width: 0;
  height: 24px;
  padding: 2px 0;
  overflow: visible;
  border-radius: 2px;
  background: var(--ground);
}

.line,
.cursor {
  fill: none;
  stroke: var(--accent);
  stroke-linecap: round;
  stroke-linejoin: round;
  stroke-width: 1.5;
  vector-effect: non-scaling-stroke;
}

.cursor {
  stroke: var(--text-soft);
  stroke-width: 1;
}

.silence {
  fill: var(--series-fail);
  opacity: 0.6;
}
</style>
