<!-- A game day for its master: the system as the team sees it, the truth, the team, what to tell it, and the timeline. -->
<script setup lang="ts">
import { TabsContent, TabsList, TabsRoot, TabsTrigger } from 'reka-ui'
import { computed } from 'vue'
import type { MasterView } from '@shared/api/drills'
import type { LiveFrame } from '@shared/run/live'
import { texts } from '@shared/languages'
import { MAP_NODES_MAX } from '@shared/result/maps/ring-geometry'
import { t } from '../../i18n'
import type { MenuItem } from '../../parts/MenuBox.vue'
import PanelBox from '../../parts/PanelBox.vue'
import { master } from '../../stores/master'
import ClusterMap from '../live/ClusterMap.vue'
import { faultMenuItems } from '../live/faultMenu'
import LiveCharts from '../live/LiveCharts.vue'
import LiveStrip from '../live/LiveStrip.vue'
import NodeTable from '../live/NodeTable.vue'
import type { MapPlace } from '../live/placeMenu'
import ServiceMap from '../live/ServiceMap.vue'
import { mapOf, mapPanelPx } from '../live/services'
import HideButton from './HideButton.vue'
import IncidentButton from './IncidentButton.vue'
import MasterTimeline from './MasterTimeline.vue'
import TeamState from './TeamState.vue'
import TellPanel from './TellPanel.vue'
import TruthTab from './TruthTab.vue'

const props = defineProps<{ view: MasterView; frame: LiveFrame }>()

const say = t.gameDay.master
const ofServices = computed(() => props.frame.capabilities.includes('services'))
const canAdd = computed(() => master.isPlaying && props.view.isStarted)

const menuOf = (at: MapPlace): MenuItem[] =>
  canAdd.value ? faultMenuItems(props.frame, at, (fault) => master.move({ kind: 'add-fault', ...fault })) : []
</script>

<template>
  <LiveStrip :frame="frame">
    <template #end>
      <IncidentButton :is-started="view.isStarted" />
      <HideButton />
    </template>
  </LiveStrip>
  <div class="desk grow">
    <div class="in-column gap-3 grow">
      <PanelBox
        :title="ofServices ? texts.liveServices.map : t.live.map"
        :caption="canAdd ? say.addHint : view.isStarted ? '' : say.addLater"
        class="map"
        fill
        :style="{ flexBasis: `${mapPanelPx(frame)}px` }"
      >
        <ServiceMap v-if="ofServices" v-bind="mapOf(frame)" :menu-of="menuOf" />
        <ClusterMap v-else-if="frame.nodes.length <= MAP_NODES_MAX" :frame="frame" :menu-of="menuOf" />
        <NodeTable v-else :frame="frame" has-links :menu-of="menuOf" />
      </PanelBox>
      <TabsRoot default-value="truth" class="below panel in-column gap-2">
        <TabsList class="tab-list" :aria-label="t.drills.look">
          <TabsTrigger value="truth" class="tab">{{ say.truth }}</TabsTrigger>
          <TabsTrigger value="graphs" class="tab">{{ t.drills.looks.graphs }}</TabsTrigger>
        </TabsList>
        <TabsContent value="truth" class="scrolling grow"><TruthTab :view="view" /></TabsContent>
        <TabsContent value="graphs" class="in-column grow"><LiveCharts :frame="frame" /></TabsContent>
      </TabsRoot>
    </div>
    <div class="in-column gap-3 grow">
      <TeamState v-if="frame.drill" :drill="frame.drill" :now-ms="frame.nowMs" :is-started="view.isStarted" />
      <TellPanel :hints="view.hints" />
      <MasterTimeline :view="view" />
    </div>
  </div>
</template>

<style scoped>
.desk {
  display: grid;
  grid-template: minmax(0, 1fr) / minmax(0, 5fr) minmax(380px, 3fr);
  gap: var(--gap-3);
  min-height: 540px;
}

.map {
  flex-grow: 1;
  flex-shrink: 0;
  overflow-y: auto;
}

.below {
  flex: 2 1 300px;
  min-height: 240px;
  padding: 4px var(--gap-4) var(--gap-3);
}

.scrolling {
  padding-right: var(--gap-1);
  overflow-y: auto;
}
</style>
