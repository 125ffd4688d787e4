<!-- A small graph for each metric and node. The graphs of a metric share their scale, so the odd node stands out. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import type { LiveFrame } from '@shared/run/live'
import { texts } from '@shared/languages'
import { metricScales, metricText } from '@shared/result/live/node-graphs'
import { clock } from '@shared/result/words/numbers'
import { live } from '../../stores/live'
import { READINGS_MS } from '../../stores/liveHistory'
import NodeGraph from './NodeGraph.vue'

defineProps<{ frame: LiveFrame }>()

const say = texts.training.nodes
/** The first readings would be a dot on the whole axis. */
const AXIS_MS_MIN = 30_000

const readings = computed(() => live.history.readings)
const toMs = computed(() => Math.max(AXIS_MS_MIN, readings.value.at(-1)?.atMs ?? 0))
const fromMs = computed(() => Math.max(0, toMs.value - READINGS_MS))
const scales = computed(() => metricScales(readings.value))

/** where the pointer is in a graph, 0…1; null = outside, so the newest values are shown */
const pointed = ref<number | null>(null)
const shown = computed(() => {
  const atMs = fromMs.value + (pointed.value ?? 1) * (toMs.value - fromMs.value)
  return readings.value.find((reading) => reading.atMs >= atMs) ?? readings.value.at(-1)
})
</script>

<template>
  <p v-if="!shown" class="soft">{{ say.waiting }}</p>
  <template v-else>
    <div class="scroll grow" tabindex="0" role="group" :aria-label="say.title">
      <!-- Services are many and have few metrics; with a cluster it is the reverse. The longer list runs down. -->
      <table v-if="frame.services.length > 0" class="by-node">
        <thead>
          <tr>
            <td />
            <th v-for="{ metric, top } in scales" :key="metric" scope="col" :title="say.metrics[metric].help">
              {{ say.metrics[metric].name }}<br /><span class="soft">{{ say.scale(metricText(metric, top)) }}</span>
            </th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="{ id } in frame.nodes" :key="id">
            <th scope="row">
              {{ id }} <span v-if="id === frame.leader?.node" class="leader" :title="say.leader">★</span>
            </th>
            <td v-for="scale in scales" :key="scale.metric" :data-metric="scale.metric">
              <NodeGraph v-model:pointed="pointed" :node="id" v-bind="{ ...scale, readings, fromMs, toMs, shown }" />
            </td>
          </tr>
        </tbody>
      </table>
      <table v-else>
        <thead>
          <tr>
            <th v-for="{ id } in frame.nodes" :key="id" scope="col" class="cut-off" :title="id">
              {{ id }} <span v-if="id === frame.leader?.node" class="leader" :title="say.leader">★</span>
            </th>
          </tr>
        </thead>
        <tbody v-for="{ metric, top } in scales" :key="metric" :data-metric="metric">
          <tr>
            <th :colspan="frame.nodes.length" scope="rowgroup" :title="say.metrics[metric].help">
              {{ say.metrics[metric].name }} <span class="soft">{{ say.scale(metricText(metric, top)) }}</span>
            </th>
          </tr>
          <tr>
            <td v-for="{ id } in frame.nodes" :key="id">
              <NodeGraph v-model:pointed="pointed" :node="id" v-bind="{ metric, top, readings, fromMs, toMs, shown }" />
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

thead :is(th, td) {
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

.by-node thead td {
  width: 96px;
}

.by-node tbody th {
  padding: 0 4px 0 0;
  font-size: var(--text-small);
  overflow-wrap: anywhere;
}

.by-node .graph {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 44px;
  align-items: center;
  gap: 3px;
  padding-top: 2px;
}
</style>
