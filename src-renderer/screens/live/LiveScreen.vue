<!-- Live: is the cluster serving now, and if not, why? Everything fits on one page without scrolling. -->
<script setup lang="ts">
import { computed } from 'vue'
import { texts } from '@shared/languages'
import { requestsTable } from '@shared/result/live/services'
import { MAP_NODES_MAX } from '@shared/result/maps/ring-geometry'
import { seconds } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import EmptyState from '../../parts/EmptyState.vue'
import NoticeBar from '../../parts/NoticeBar.vue'
import PanelBox from '../../parts/PanelBox.vue'
import PlaygroundStart from '../../parts/PlaygroundStart.vue'
import { engine } from '../../stores/engine'
import { live } from '../../stores/live'
import { navigation } from '../../stores/navigation'
import ActiveFaults from './ActiveFaults.vue'
import CallByCallProgress from './CallByCallProgress.vue'
import ClusterMap from './ClusterMap.vue'
import DeployDialog from './DeployDialog.vue'
import { faultMenu } from './faultMenu'
import LiveCharts from './LiveCharts.vue'
import LiveLog from './LiveLog.vue'
import LiveStrip from './LiveStrip.vue'
import LiveTable from './LiveTable.vue'
import NodeTable from './NodeTable.vue'
import PlaygroundOffer from './PlaygroundOffer.vue'
import PreflightSteps from './PreflightSteps.vue'
import RepeatProgress from './RepeatProgress.vue'
import ServiceMap from './ServiceMap.vue'
import { mapOf, mapPanelPx, REQUEST_WIDTHS } from './services'
import TimeoutsProgress from './TimeoutsProgress.vue'

const say = texts.liveServices
/** null = a cluster runs */
const ofServices = computed(() => (live.frame?.capabilities.includes('services') ? live.frame : null))
const hasMap = computed(() => ofServices.value !== null || (live.frame?.nodes.length ?? 0) <= MAP_NODES_MAX)
/** No fault is active any more, so the offer of a playground takes the place of their table. */
const isOver = computed(() => Boolean(live.frame?.ended) && !live.isRunning)
const isPreparing = computed(() => live.frame === null || live.frame.phase === 'preflight')
</script>

<template>
  <div class="in-column gap-3">
    <NoticeBar v-if="live.hasUnreadableFrame" :title="t.live.unreadable">
      <p>{{ t.live.unreadableText }}</p>
    </NoticeBar>
    <NoticeBar v-if="live.isLost" :title="t.live.lost">
      <p>{{ t.live.lostText }}</p>
      <p v-if="engine.status" class="soft small">{{ t.app.engine.log(engine.status.logPath) }}</p>
    </NoticeBar>
    <EmptyState
      v-if="!live.frame && !live.isRunning && !live.isStarting"
      :title="t.live.empty"
      :text="t.live.emptyText"
    >
      <button type="button" class="action primary" @click="navigation.go('plans')">{{ t.app.choosePlan }}</button>
      <PlaygroundStart />
    </EmptyState>
    <template v-else-if="live.frame?.capabilities.includes('call-by-call')">
      <RepeatProgress v-if="live.frame.repeat" :repeat="live.frame.repeat" />
      <CallByCallProgress :frame="live.frame" />
    </template>
    <template v-else-if="live.frame?.capabilities.includes('timeouts')">
      <RepeatProgress v-if="live.frame.repeat" :repeat="live.frame.repeat" />
      <TimeoutsProgress :frame="live.frame" />
    </template>
    <template v-else>
      <RepeatProgress v-if="live.frame?.repeat" :repeat="live.frame.repeat" />
      <LiveStrip v-if="live.frame" :frame="live.frame" />
      <DeployDialog v-if="live.canInject" />
      <div v-if="ofServices" class="top rigid" :style="{ height: `${mapPanelPx(ofServices)}px` }">
        <PanelBox :title="say.map" :caption="live.canInject ? t.live.servicesHint : ''" fill>
          <template #aside><span class="soft">{{ ofServices.system }}</span></template>
          <ServiceMap v-bind="mapOf(ofServices)" :menu-of="faultMenu" />
        </PanelBox>
        <PanelBox :title="say.requests" :caption="say.recent" fill>
          <LiveTable :table="requestsTable(ofServices)" :name="say.caption" :widths="REQUEST_WIDTHS" />
        </PanelBox>
      </div>
      <div class="middle" :class="{ below: ofServices }">
        <div v-if="ofServices" class="left in-column gap-3 grow">
          <PanelBox class="rigid"
            ><PlaygroundOffer v-if="isOver" /><ActiveFaults v-else :faults="ofServices.faults"
          /></PanelBox>
          <LiveLog />
        </div>
        <PanelBox v-else :title="t.live.map" :caption="live.canInject ? t.live.mapHint : ''" fill>
          <template #aside><span class="soft">{{ live.frame?.system }}</span></template>
          <template v-if="live.frame">
            <ClusterMap v-if="hasMap" class="ring" :frame="live.frame" :menu-of="faultMenu" />
            <NodeTable :frame="live.frame" :has-links="!hasMap" :menu-of="hasMap ? undefined : faultMenu" />
            <PlaygroundOffer v-if="isOver" />
            <ActiveFaults v-else :faults="live.frame.faults" :class="{ tall: !hasMap }" />
          </template>
        </PanelBox>
        <div class="right in-column gap-3 grow">
          <PanelBox
            :title="isPreparing ? t.live.preflight : t.live.lastMinute"
            :caption="isPreparing ? undefined : t.live.bins"
            fill
          >
            <template #aside>
              <span v-if="live.staleForMs !== null && !engine.isGone" class="stale">
                {{ t.live.stale(seconds(live.staleForMs)) }}
              </span>
            </template>
            <PreflightSteps v-if="isPreparing" />
            <LiveCharts v-else-if="live.frame" :frame="live.frame" />
          </PanelBox>
          <LiveLog v-if="!ofServices" />
        </div>
      </div>
    </template>
  </div>
</template>

<style scoped>
.middle {
  display: grid;
  flex: 1;
  grid-template-columns: minmax(408px, 2fr) minmax(0, 3fr);
  gap: var(--gap-3);
  min-height: 483px; /* All charts fit. A window of 1280×800 at 125 % leaves as much. */
}

/* A call graph is wide and low, so it stands above the rest. */
.top {
  display: grid;
  grid-template-columns: minmax(0, 1fr) minmax(320px, 32%);
  gap: var(--gap-3);
}

.below {
  min-height: 330px;
}

.left .faults {
  margin-top: 0;
}

.left > .log {
  flex: 1;
}

.right > :first-child {
  flex: 1;
}

.middle:not(.below) {
  grid-template-rows: minmax(0, 1fr);
}

/* The events get a third of the height, as far as the charts can spare it. */
.middle:not(.below) .right > :first-child {
  min-height: 375px;
}

.right > .log {
  flex: 0 1 36%;
}

/* In a lower one, the marks of five nodes would overlap. The table of faults yields instead. */
.ring {
  min-height: 172px;
}

.tall {
  flex: 1;
}

.stale {
  padding: 0 8px;
  border-radius: 4px;
  background: var(--warning-ground);
  color: var(--warning);
  font-weight: 600;
}
</style>
