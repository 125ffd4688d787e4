<!-- One chart of a time stack: title, unit and legend at the left, the plot at the right. -->
<script setup lang="ts">
import { LineChart } from 'echarts/charts'
import { AriaComponent, GridComponent } from 'echarts/components'
import { use } from 'echarts/core'
import { CanvasRenderer } from 'echarts/renderers'
import { computed, onMounted, ref, watch } from 'vue'
import VChart from 'vue-echarts'
import { type Chart, type Series, type SeriesLook, timeLabel, timeTicks } from '@shared/result/charts/chart'
import { isOfLinks } from '@shared/result/charts/link-charts'
import { t } from '../i18n'
import { type Palette, usePalette } from '../theme/palette'
import { GUTTER_PX, RIGHT_PX, useTimeAxis } from './axis'

use([LineChart, GridComponent, AriaComponent, CanvasRenderer]) // the SVG renderer would violate the content policy

const props = defineProps<{ chart: Chart }>()
const timeAxis = useTimeAxis()
const palette = usePalette()
const canvas = ref<InstanceType<typeof VChart>>()

const COLOURS: Record<SeriesLook, keyof Palette> = {
  ...{
    ok: 'ok',
    late: 'late',
    fail: 'fail',
    unknown: 'unknown',
    availability: 'availability',
    p50: 'p50',
    p99: 'p99',
    max: 'max',
    'failed-p50': 'fail',
    'failed-max': 'fail',
  },
  ...{
    recent: 'p50',
    overdue: 'late',
    'run-a': 'p50',
    'run-b': 'p99',
    'run-c': 'leader',
    'run-d': 'unknown',
    'run-e': 'resource',
    'run-f': 'traffic',
  },
}
const isMaximum = ({ look }: Series): boolean => look === 'max' || look === 'failed-max'
const isDashed = (series: Series): boolean => isMaximum(series) || ['run-d', 'run-e', 'run-f'].includes(series.look)
/** Failures differ from the other lines in width as well as in colour. */
const widthOf = ({ look }: Series): number => (look === 'failed-p50' || look === 'overdue' ? 2.5 : 1.25)

/** The gutter has no room for all lines of response times, so those of failed and waiting requests stand above the plot. */
const legends = computed(() => {
  const { id, series } = props.chart
  const isAbove = ({ look }: Series): boolean =>
    isOfLinks({ id }) || (id === 'latency' && (look.startsWith('failed') || look === 'overdue'))
  return { beside: series.filter((one) => !isAbove(one)), above: series.filter(isAbove) }
})

const shownLegends = computed(() =>
  Object.entries(legends.value).filter(([, named]) => named.length > (isOfLinks(props.chart) ? 0 : 1)),
)

/** Without x labels, because the stack draws one time axis for all rows. */
function axes(): Record<string, unknown> {
  const { fromMs, toMs, plotPx } = timeAxis
  const { kind, min, max, ticks, label } = props.chart.axis
  const { line, grid, textSoft, font } = palette.value
  const splitLine = { show: true, lineStyle: { color: grid } }
  return {
    grid: {
      left: GUTTER_PX,
      right: RIGHT_PX,
      top: legends.value.above.length > 0 ? 24 : 8,
      bottom: 8,
      outerBoundsMode: 'none',
    },
    xAxis: {
      ...{ type: 'value', min: fromMs, max: toMs, splitLine },
      axisLabel: { show: false },
      axisTick: { show: false, customValues: timeTicks(fromMs, toMs, plotPx) },
      axisLine: { show: true, onZero: false, lineStyle: { color: line } },
    },
    yAxis: {
      ...{ type: kind === 'log' ? 'log' : 'value', min, max, splitLine },
      axisLabel: {
        customValues: [...ticks],
        formatter: label,
        color: textSoft,
        fontSize: 11,
        fontFamily: font,
        margin: 6,
        hideOverlap: true,
      },
      axisTick: { show: false, customValues: [...ticks] },
      axisLine: { show: false },
      minorTick: { show: false },
    },
  }
}

/** Steps without symbols: a value applies until the next point. */
function lineOf(series: Series, order: number): Record<string, unknown> {
  const color = palette.value[COLOURS[series.look]]
  const isArea = series.kind === 'area'
  return {
    ...{ id: series.look, type: 'line', step: 'end', data: series.points, z: 2 + order },
    ...{ showSymbol: false, symbol: 'none', connectNulls: false, clip: true, silent: true, animation: false },
    emphasis: { disabled: true },
    lineStyle: {
      color,
      width: isArea ? 0 : widthOf(series),
      type: isDashed(series) ? (isMaximum(series) ? [2, 2] : [5, 2]) : 'solid',
    },
    itemStyle: { color },
    ...(isArea ? { areaStyle: { color, opacity: 1 } } : {}),
  }
}

function draw(): void {
  const option = { animation: false, aria: { enabled: false }, ...axes(), series: props.chart.series.map(lineOf) }
  canvas.value?.setOption(option, { lazyUpdate: true, silent: true, replaceMerge: 'series' })
}

onMounted(draw)
watch(() => [props.chart, timeAxis.fromMs, timeAxis.toMs, timeAxis.plotPx, palette.value], draw, { flush: 'post' })

const summary = (): string => {
  const { title, series } = props.chart
  return t.result.chartSummary(
    title,
    series.at(-1)!.points.length,
    timeLabel(timeAxis.fromMs),
    timeLabel(timeAxis.toMs),
  )
}
</script>

<template>
  <section class="row" :class="`of-${chart.id}`">
    <div class="gutter">
      <h3>{{ chart.title }}</h3>
      <p class="caption">{{ chart.caption }}</p>
      <ul v-for="[place, named] in shownLegends" :key="place" :class="['legend flexible wrap', place]">
        <li v-for="one in named" :key="one.look" class="in-row gap-1">
          <svg width="10" height="10" aria-hidden="true">
            <line
              v-if="isDashed(one)"
              x1="0"
              x2="10"
              y1="5"
              y2="5"
              :stroke="palette[COLOURS[one.look]]"
              stroke-width="2"
              stroke-dasharray="2 2"
            />
            <rect v-else y="1" width="10" height="8" rx="1" :fill="palette[COLOURS[one.look]]" />
          </svg>
          {{ one.name }}
        </li>
      </ul>
    </div>
    <div class="plot" role="img" :aria-label="summary()">
      <VChart ref="canvas" manual-update autoresize />
    </div>
  </section>
</template>

<style scoped>
.row {
  position: relative;
  flex: 1 0 63px; /* title, unit and two lines of legend */
  border-top: 1px solid var(--line);
}

.gutter {
  position: absolute;
  inset: 4px auto 0 0;
  width: 104px;
  z-index: 1;
  pointer-events: none;
}

h3 {
  font-size: var(--text-small);
  line-height: 16px;
}

.caption,
.legend {
  color: var(--text-soft);
  font-size: var(--text-tiny);
  line-height: 14px;
}

.legend {
  column-gap: 8px;
}

/* Response times have three lines of legend. They get the room from a chart with one at most. */
.of-latency {
  flex-basis: 77px;
}

.of-availability,
.of-in-flight {
  flex-basis: 49px;
}

.above {
  position: absolute;
  inset: 1px auto auto 152px; /* GUTTER_PX */
  width: max-content;
}

.plot {
  position: absolute;
  inset: 0;
}
</style>
