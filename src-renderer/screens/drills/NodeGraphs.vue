<!-- A small graph for each metric and node. The graphs of a metric share their scale, so the odd node stands out. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import type { LiveFrame } from '@shared/run/live'
import { texts } from '@shared/languages'
import { metricRows, metricText, nodeColumns, readingText } from '@shared/result/live/node-graphs'
import { clock } from '@shared/result/words/numbers'
import type { NodeReading } from '@shared/run/drills/node-readings'
import { live } from '../../stores/live'
import { READINGS_MS } from '../../stores/liveHistory'

const props = defineProps<{ frame: LiveFrame }>()

const say = texts.training.nodes
/** Each graph is drawn in a box of this size, and stretched to its cell. */
const SIZE = 100
/** The first readings would be a dot on the whole axis. */
const AXIS_MS_MIN = 30_000

const readings = computed(() => live.history.readings)
const toMs = computed(() => Math.max(AXIS_MS_MIN, readings.value.at(-1)?.atMs ?? 0))
const fromMs = computed(() => Math.max(0, toMs.value - READINGS_MS))
const x = (atMs: number): number => (SIZE * (atMs - fromMs.value)) / (toMs.value - fromMs.value)

const columns = computed(() => nodeColumns(props.frame))
const rows = computed(() =>
  metricRows(readings.value, props.frame).map(({ metric, top, places }) => ({
    metric,
    top,
    graphs: places.map(({ place, span }) => ({
      place,
      span,
      line: pathOf(({ values }) => values[metric]?.[place], top),
      silence: metric === 'health' ? silenceOf(place) : '',
    })),
  })),
)

/** A missing value is a gap. */
function pathOf(valueOf: (reading: NodeReading) => number | undefined, top: number): string {
  return readings.value
    .map((reading, i, all) => {
      const value = valueOf(reading)
      if (value === undefined) return ''
      const point = `${x(reading.atMs).toFixed(1)} ${(SIZE * (1 - value / top)).toFixed(1)}`
      return i > 0 && valueOf(all[i - 1]!) !== undefined ? `L${point}` : `M${point}h0`
    })
    .join('')
}

const silenceOf = (node: string): string =>
  readings.value
    .map(({ atMs, silent }, i, all) =>
      silent.includes(node)
        ? `M${x(all[i - 1]?.atMs ?? atMs)} 0H${x(atMs)}V${SIZE}H${x(all[i - 1]?.atMs ?? atMs)}z`
        : '',
    )
    .join('')

/** where the pointer is in a graph, 0…1; null = outside, so the newest values are shown */
const pointed = ref<number | null>(null)
const shown = computed(() => {
  const atMs = fromMs.value + (pointed.value ?? 1) * (toMs.value - fromMs.value)
  return readings.value.find((reading) => reading.atMs >= atMs) ?? readings.value.at(-1)
})

function point({ clientX, currentTarget }: PointerEvent): void {
  const { left, width } = (currentTarget as Element).getBoundingClientRect()
  pointed.value = (clientX - left) / width
}
</script>

<template>
  <p v-if="!shown" class="soft">{{ say.waiting }}</p>
  <template v-else>
    <div class="scroll grow" tabindex="0" role="group" :aria-label="say.title">
      <table>
        <thead>
          <tr>
            <th v-for="node in columns" :key="node" scope="col" class="cut-off" :title="node">
              {{ node }} <span v-if="node === frame.leader?.node" class="leader" :title="say.leader">★</span>
            </th>
          </tr>
        </thead>
        <tbody v-for="{ metric, top, graphs } in rows" :key="metric" :data-metric="metric">
          <tr>
            <th :colspan="columns.length" scope="rowgroup" :title="say.metrics[metric].help">
              {{ say.metrics[metric].name }} <span class="soft">{{ say.scale(metricText(metric, top)) }}</span>
            </th>
          </tr>
          <tr>
            <td v-for="{ place, span, line, silence } in graphs" :key="place" :colspan="span" :data-place="place">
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
              <p class="cut-off">{{ readingText(shown, metric, place) }}</p>
            </td>
          </tr>
        </tbody>
      </table>
    </div>
    <p class="soft small rigid">{{ say.caption(clock(fromMs), clock(toMs), clock(shown.atMs)) }}</p>
  </template>
</template>

<style scoped>
.scroll {
  overflow-y: auto;
}

table {
  width: 100%;
  border-spacing: 0;
  table-layout: fixed;
  font-size: var(--text-tiny);
  line-height: 14px;
}

th {
  padding: 3px 0 1px;
  font-weight: 600;
  text-align: left;
}

thead th {
  position: sticky;
  top: 0;
  padding-top: 0;
  border-bottom: 1px solid var(--line);
  background: var(--panel);
  font-size: var(--text-small);
}

th .soft {
  font-weight: 400;
}

.leader {
  color: var(--role-leader);
}

td {
  padding: 0 4px 0 0;
}

svg {
  display: block;
  width: 100%;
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
