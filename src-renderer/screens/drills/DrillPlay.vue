<!-- A drill in progress: the cluster and its events as in Live, what the trainee looks at, and the trainee's panel. -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { drillWords } from '@shared/languages'
import { MAP_NODES_MAX } from '@shared/result/maps/ring-geometry'
import { t } from '../../i18n'
import type { MenuItem } from '../../parts/MenuBox.vue'
import PanelBox from '../../parts/PanelBox.vue'
import { drills } from '../../stores/drills'
import { live } from '../../stores/live'
import { presenting } from '../../stores/presenting'
import ClusterMap from '../live/ClusterMap.vue'
import LiveLog from '../live/LiveLog.vue'
import LiveStrip from '../live/LiveStrip.vue'
import NodeTable from '../live/NodeTable.vue'
import type { MapPlace } from '../live/placeMenu'
import PreflightSteps from '../live/PreflightSteps.vue'
import { actionsOn } from './actions'
import DrillMap from './DrillMap.vue'
import FinalAnswer from './FinalAnswer.vue'
import LookPanel from './LookPanel.vue'
import TraineePanel from './TraineePanel.vue'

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
    isDisabled: drills.isActing(action, at.node),
    run: () => void drills.act(action, at.node),
  }))
}
</script>

<template>
  <div class="in-column gap-3">
    <LiveStrip v-if="live.frame" :frame="live.frame">
      <template #end>
        <button type="button" class="action" :title="t.app.zoom.presentHint" @click="presenting.toggle()">
          {{ presenting.isOn ? t.app.zoom.stopPresenting : t.app.zoom.present }}
        </button>
        <button v-if="!isPreparing" type="button" class="action" :disabled="drills.isFinishing" @click="isAsked = true">
          {{ t.drills.endDrill }}
        </button>
      </template>
    </LiveStrip>
    <div class="middle grow" :class="{ 'of-services': ofServices }">
      <DrillMap v-if="ofServices" :frame="ofServices" :menu-of="menuOf" />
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
  flex: 1 0 auto;
  grid-template: auto minmax(auto, 1fr) / minmax(0, 1fr) 336px;
  min-height: 0;
}

/* The graphs fill the rest of the window, and the events follow below it. */
.of-services .centre {
  min-height: 430px;
  margin-bottom: -108px;
  contain: size;
}

.of-services .log {
  height: 96px;
}

.of-services > :last-child {
  position: sticky;
  top: 0;
  grid-area: 1 / 2 / 3 / 3;
  height: calc(100vh - 156px);
}
</style>
