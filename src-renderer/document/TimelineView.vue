<!-- The timeline of a run. Hovering shows the values at the cursor, a click pins it, dragging zooms; the time axis does the same with keys. -->
<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef, watch } from 'vue'
import { chartsIn, letterOf } from '@shared/result/charts/shared-timeline'
import { inBrief, isBrief, type TimelineChart } from '@shared/result/charts/timeline'
import ChartRow from '../charts/ChartRow.vue'
import LaneRow from '../charts/LaneRow.vue'
import TimeStack from '../charts/TimeStack.vue'
import { t } from '../i18n'
import { timeView } from '../stores/timeView'
import { useLinks } from './links'
import { readout } from './readout'

const props = defineProps<{ chart: TimelineChart }>()
const links = useLinks()
const isExplained = ref(false)

watch(
  () => props.chart.timeline,
  ({ fromMs, toMs }) => timeView.show(fromMs, toMs),
  { immediate: true },
)

const lanes = computed(() => (timeView.hasPlayer ? inBrief(props.chart) : props.chart).lanes)
const charts = computed(() =>
  chartsIn(props.chart, { fromMs: timeView.t0, toMs: timeView.t1 }).filter(
    (one) => !timeView.hasPlayer || isBrief(one),
  ),
)
/** one line for each run */
const lines = computed(() => {
  const { timeline, others = [] } = props.chart
  const atMs = timeView.cursorMs
  return atMs === null ? [] : [timeline, ...others].map((one) => readout(one, atMs))
})

/** All lanes together are at most this high, so that the whole timeline fits into a window. */
const LANES_PX = 220
const LANE_PX_MIN = 13
const LANE_PX_MAX = 22
const lanePx = computed(() => Math.min(LANE_PX_MAX, Math.max(LANE_PX_MIN, Math.floor(LANES_PX / lanes.value.length))))
const isDivided = (i: number): boolean => i > 1 && lanes.value[i]!.group !== lanes.value[i - 1]!.group

/** A link elsewhere points at a time, or the player opens or closes: shows all rows, and moves the focus to the time axis. */
const root = useTemplateRef('root')
watch(
  () => [timeView.pointed, timeView.hasPlayer],
  async () => {
    await nextTick()
    root.value?.querySelector<HTMLElement>('[role=slider]')?.focus({ preventScroll: true })
    root.value?.scrollIntoView({ block: timeView.hasPlayer ? 'start' : 'nearest' })
  },
)
</script>

<template>
  <div ref="root" class="timeline in-column grow">
    <div
      class="bar in-row gap-2 rigid"
      :style="{ height: `${Math.max(24, 4 + 18 * (1 + (chart.others?.length ?? 0)))}px` }"
    >
      <div v-if="lines.length > 0" class="grow">
        <dl v-for="(values, i) in lines" :key="i" class="readout flexible gap-4 grow small">
          <div v-if="chart.others" class="flexible gap-1">
            <dt class="visually-hidden soft">{{ t.runs.run }}</dt>
            <dd>{{ letterOf(i) }}</dd>
          </div>
          <div v-for="{ name, value } in values" :key="name" class="flexible gap-1">
            <dt class="soft">{{ name }}</dt>
            <dd>{{ value }}</dd>
          </div>
        </dl>
      </div>
      <p v-else class="readout soft flexible gap-4 grow small">{{ t.result.cursorHint }}</p>
      <button
        v-if="timeView.isZoomed || timeView.pinnedMs !== null"
        type="button"
        class="action quiet inline"
        @click="timeView.reset()"
      >
        {{ t.result.wholeRun }}
      </button>
      <button
        type="button"
        class="action quiet inline"
        :aria-expanded="isExplained"
        @click="isExplained = !isExplained"
      >
        {{ t.result.explain }}
      </button>
    </div>
    <p v-if="isExplained" class="soft small">{{ chart.caption }}</p>
    <TimeStack
      class="grow"
      :from-ms="timeView.t0"
      :to-ms="timeView.t1"
      :cursor-ms="timeView.cursorMs"
      :interactive="t.result.cursor"
      @hover="timeView.hoverMs = $event"
      @pin="timeView.pin(timeView.pinnedMs === null || timeView.hasPlayer ? $event : null)"
      @move="timeView.pin"
      @zoom="timeView.zoom"
    >
      <LaneRow
        v-for="(lane, i) in lanes"
        :key="lane.id"
        :lane="lane"
        :height-px="lanePx"
        :divided="isDivided(i)"
        :pickable="lane.group === 'faults' && links.fault !== undefined"
        @pick="links.fault?.($event)"
      />
      <ChartRow v-for="one in charts" :key="one.id" :chart="one" :data-chart="one.id" />
    </TimeStack>
  </div>
</template>

<style scoped>
.timeline {
  max-height: calc(100vh - 16px);
  scroll-margin: 8px;
}

.readout {
  overflow: hidden;
  white-space: nowrap;
}

dd {
  font-weight: 600;
}
</style>
