<!-- A drill in progress: the cluster and its events as in Live, what the trainee looks at, and the trainee's panel. -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { drillWords, texts } from '@shared/languages'
import { MAP_NODES_MAX } from '@shared/result/maps/ring-geometry'
import { t } from '../../i18n'
import type { MenuItem } from '../../parts/MenuBox.vue'
import PanelBox from '../../parts/PanelBox.vue'
import { drills } from '../../stores/drills'
import { live } from '../../stores/live'
import ClusterMap from '../live/ClusterMap.vue'
import LiveLog from '../live/LiveLog.vue'
import LiveStrip from '../live/LiveStrip.vue'
import NodeTable from '../live/NodeTable.vue'
import type { MapPlace } from '../live/placeMenu'
import PreflightSteps from '../live/PreflightSteps.vue'
import ServiceMap from '../live/ServiceMap.vue'
import { mapOf, mapPanelPx } from '../live/services'
import { actionsOn } from './actions'
import FinalAnswer from './FinalAnswer.vue'
import LookPanel from './LookPanel.vue'
import TraineePanel from './TraineePanel.vue'

/** The graphs and the events need this much height. */
const BELOW_MAP_PX = 430

/** null = a cluster runs */
const ofServices = computed(() => (live.frame?.capabilities.includes('services') ? live.frame : null))
const hasMap = computed(() => (live.frame?.nodes.length ?? 0) <= MAP_NODES_MAX)
const isPreparing = computed(() => live.frame === null || live.frame.phase === 'preflight')
const isAsked = ref(false)
watch(
  () => live.frame?.drill?.over,
  (over) => {
    if (over) isAsked.value = true
  },
)

function menuOf(at: MapPlace): MenuItem[] {
  if (!('node' in at) || isPreparing.value || drills.isFinishing) return []
  if (!live.frame?.nodes.some(({ id }) => id === at.node)) return [] // a service with several replicas
  return actionsOn('node', live.frame.capabilities).map((action) => ({
    text: drillWords.actions[action],
    run: () => void drills.act(action, at.node),
  }))
}
</script>

<template>
  <div class="in-column gap-3">
    <LiveStrip v-if="live.frame" :frame="live.frame">
      <template #end
        ><button
          v-if="!isPreparing"
          type="button"
          class="action"
          :disabled="drills.isFinishing"
          @click="isAsked = true"
        >
          {{ t.drills.endDrill }}
        </button></template
      >
    </LiveStrip>
    <div
      class="middle grow"
      :class="{ 'of-services': ofServices }"
      :style="ofServices ? { minHeight: `${mapPanelPx(ofServices) + BELOW_MAP_PX}px` } : {}"
    >
      <PanelBox
        v-if="ofServices"
        :title="texts.liveServices.map"
        fill
        :style="{ height: `${mapPanelPx(ofServices)}px` }"
      >
        <ServiceMap v-bind="mapOf(ofServices)" :menu-of="menuOf" />
      </PanelBox>
      <PanelBox v-else :title="t.live.map" fill class="map" :class="{ drawn: hasMap }">
        <template v-if="live.frame">
          <ClusterMap v-if="hasMap" :frame="live.frame" :menu-of="menuOf" />
          <NodeTable :frame="live.frame" :has-links="false" />
        </template>
      </PanelBox>
      <div class="centre in-column gap-3 grow">
        <PanelBox v-if="isPreparing" :title="t.live.preflight" fill><PreflightSteps /></PanelBox>
        <LookPanel v-else-if="live.frame" :frame="live.frame" />
        <LiveLog />
      </div>
      <TraineePanel :frame="live.frame" :is-preparing="isPreparing" @finish="isAsked = true" />
    </div>
    <FinalAnswer v-if="live.frame?.drill" v-model:open="isAsked" :over="live.frame.drill.over" :frame="live.frame" />
  </div>
</template>

<style scoped>
.middle {
  display: grid;
  grid-template-columns: minmax(292px, 2fr) minmax(0, 4fr) minmax(336px, 2fr);
  gap: var(--gap-3);
}

.centre > :first-child {
  flex: 1;
}

/* In a narrow window, the graphs are below the map, and the map stands for the table of nodes. Only the events need scrolling. */
@media (max-width: 1200px) {
  .middle {
    grid-template: 210px minmax(0, 1fr) / minmax(0, 1fr) 336px;
    min-height: 620px;
  }

  .middle > :last-child {
    position: sticky;
    top: 0;
    grid-area: 1 / 2 / 3 / 3;
    height: calc(100vh - 156px); /* below the strip */
  }

  .drawn :deep(table) {
    display: none;
  }
}

/* A call graph is wide and low, so it is always above the graphs. */
.middle.of-services {
  grid-template: auto minmax(0, 1fr) / minmax(0, 1fr) 336px;
}

.of-services > :last-child {
  position: sticky;
  top: 0;
  grid-area: 1 / 2 / 3 / 3;
  height: calc(100vh - 156px);
}
</style>
