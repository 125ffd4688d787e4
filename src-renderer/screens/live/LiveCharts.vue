<!-- The last 60 s on one time axis: faults, leadership, requests, requests in flight and response times. -->
<script setup lang="ts">
import { shallowRef, watch } from 'vue'
import { BIN_MS, type LiveFrame } from '@shared/run/live'
import { words } from '@shared/languages'
import { type Chart, rateAxis, requestsChart, responseChart } from '@shared/result/charts/chart'
import { type FaultLane, faultLanes, type LaneSpan } from '@shared/result/charts/timeline'
import { clock } from '@shared/result/words/numbers'
import ChartRow from '../../charts/ChartRow.vue'
import LaneRow from '../../charts/LaneRow.vue'
import TimeStack from '../../charts/TimeStack.vue'
import { t } from '../../i18n'
import { isImportantChange, live } from '../../stores/live'
import { WINDOW_MS, pointsOf } from '../../stores/liveHistory'
import { faultLabel, targetText } from './faults'

const props = defineProps<{ frame: LiveFrame }>()

const LANES_MAX = 6
const LANES_PX = 96
/** The map of services takes some of the height. */
const LANES_PX_OF_SERVICES = 56
const LANE_PX_MAX = 22
/** Drawing takes most of the window's CPU time. In one second the charts move by a few pixels. */
const DRAW_MS = 1_000

const ofServices = ({ capabilities }: LiveFrame): boolean => capabilities.includes('services')

/** What is drawn: the newest frame when something important has changed, otherwise one frame per second. */
const drawn = shallowRef(pictureOf(props.frame))
watch(
  () => props.frame,
  (frame) => {
    if (frame.nowMs - drawn.value.frame.nowMs >= DRAW_MS || isImportantChange(drawn.value.frame, frame))
      drawn.value = pictureOf(frame)
  },
)

function pictureOf(frame: LiveFrame) {
  const toMs = Math.max(WINDOW_MS, frame.nowMs)
  const fromMs = toMs - WINDOW_MS
  const lanes = lanesOf(frame)
  return {
    frame,
    fromMs,
    toMs,
    lanes,
    lanePx: Math.min(LANE_PX_MAX, Math.floor((ofServices(frame) ? LANES_PX_OF_SERVICES : LANES_PX) / lanes.length)),
    leadership: leadership(),
    charts: ofServices(frame) ? chartsFrom(fromMs).map(withFewTicks) : chartsFrom(fromMs),
  }
}

/** The labels of all ticks would overlap in a low chart. */
function withFewTicks({ axis, ...chart }: Chart): Chart {
  const every = Math.ceil(axis.ticks.length / 4)
  return { ...chart, axis: { ...axis, ticks: axis.ticks.filter((_, i) => i % every === 0) } }
}

function chartsFrom(fromMs: number): Chart[] {
  const { bins } = live.history
  const rates = (...columns: ('ok' | 'good' | 'fail' | 'unknown')[]): [number, number][] =>
    pointsOf(bins, columns, fromMs, 1_000 / BIN_MS)
  const points = (column: keyof LiveFrame['bins'][number]): [number, number][] => pointsOf(bins, [column], fromMs)
  const inFlight = points('inFlight')
  return [
    requestsChart({
      ok: rates('ok'),
      good: { points: rates('good'), others: words.times.late },
      withFail: rates('ok', 'fail'),
      withUnknown: rates('ok', 'fail', 'unknown'),
    }),
    {
      ...{
        id: 'in-flight',
        title: t.live.chart.inFlight,
        caption: t.live.chart.inFlightCaption,
        axis: rateAxis(inFlight),
      },
      series: [
        { look: 'recent', name: t.live.chart.recent, kind: 'area', points: inFlight },
        { look: 'overdue', name: t.live.chart.overdue, kind: 'area', points: points('overdue') },
      ],
    },
    responseChart(
      {
        p50: points('p50'),
        p99: points('p99'),
        max: points('max'),
        failed: { p50: points('failedP50'), max: points('failedMax') },
        waiting: points('waitingMs'),
      },
      t.live.chart.latencyCaption,
    ),
  ]
}

function leadership(): LaneSpan[] {
  return live.history.leadership.map((span, i) => {
    const [node = '', term = ''] = String(span.label ?? '').split(' · ')
    const label = span.state === 'led' ? t.live.led(node, term) : words.timeline.noLeader
    return {
      key: `${i}`,
      fromMs: span.fromMs,
      toMs: span.toMs,
      look: span.state,
      label,
      shortLabel: node,
      title: label,
    }
  })
}

/** Includes planned faults, so that the charts below keep their places when a fault begins. */
function lanesOf(frame: LiveFrame): Omit<FaultLane, 'freeFromMs'>[] {
  const faults = frame.faults.map((fault) => ({
    ...{ id: fault.id, fault: faultLabel(fault), family: fault.family, targets: [targetText(fault)] },
    planned: [fault.plannedFromMs, fault.plannedToMs] as [number, number],
    effective:
      fault.effectiveFromMs === null
        ? null
        : ([fault.effectiveFromMs, fault.effectiveToMs ?? frame.nowMs] as [number, number]),
  }))
  const found = faultLanes(faults, ofServices(frame) ? LANES_MAX / 2 : LANES_MAX)
  return found.length > 0 ? found : [{ spans: [], outlines: [] }]
}
</script>

<template>
  <TimeStack :from-ms="drawn.fromMs" :to-ms="drawn.toMs" :label="frame.drill ? clock : undefined" class="grow">
    <LaneRow
      v-for="(lane, i) in drawn.frame.drill ? [] : drawn.lanes"
      :key="i"
      :lane="{ title: i === 0 ? t.live.chart.faults : '', ...lane }"
      :height-px="drawn.lanePx"
    />
    <LaneRow v-if="drawn.frame.isLed" :lane="{ title: t.live.chart.leadership, spans: drawn.leadership }" />
    <ChartRow v-for="chart in drawn.charts" :key="chart.id" :chart="chart" />
  </TimeStack>
</template>
