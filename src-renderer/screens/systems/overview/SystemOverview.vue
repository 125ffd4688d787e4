<!-- The map of a system with its weaknesses. Below it are their list, and the details of what is selected. -->
<script setup lang="ts">
import { computed, provide, watch } from 'vue'
import { isPending } from '@shared/checkup/overview/entries'
import { placeOnMap } from '@shared/checkup/document/map'
import { LINKS } from '../../../document/links'
import { t } from '../../../i18n'
import FailureNotice from '../../../parts/FailureNotice.vue'
import { onWindowFocus } from '../../../parts/focus'
import { checkup } from '../../../stores/checkup'
import { live } from '../../../stores/live'
import { overview } from '../../../stores/overview'
import { ownSystems } from '../../../stores/ownSystems'
import { result } from '../../../stores/result'
import { systemPage } from '../../../stores/systemPage'
import { graphOfDescription, type UseSystem } from '../actions'
import SystemMap from '../SystemMap.vue'
import CheckupStatus from './CheckupStatus.vue'
import CheckupSummary from './CheckupSummary.vue'
import EntryList from './EntryList.vue'
import LinkDetails from './LinkDetails.vue'
import { entriesAt, placeOnRing } from './marks'
import QuestionDetails from './QuestionDetails.vue'
import ServiceDetails from './ServiceDetails.vue'
import WeaknessDetails from './WeaknessDetails.vue'

const props = defineProps<{
  nodes: readonly string[]
  use: UseSystem
  isOutdated?: boolean
  showService?: (name: string) => void
}>()

provide(LINKS, { run: (id) => void result.open(id) })

void checkup.list()
onWindowFocus(checkup.list) // after an edit, an unfinished one may no longer continue
watch(() => [systemPage.reference, ownSystems.file?.version, checkup.stored, live.isRunning], overview.load, {
  immediate: true,
})

const graph = computed(() => graphOfDescription(systemPage.description))
const marks = computed(() =>
  overview.entries.filter(isPending).map((entry) => ({
    entry,
    place: graph.value ? placeOnMap(entry, graph.value)! : placeOnRing(entry, props.nodes),
  })),
)
const entry = computed(() =>
  overview.selected !== 'checkup' && 'entry' in overview.selected ? overview.selected.entry : null,
)
const place = computed(() =>
  overview.selected !== 'checkup' && 'place' in overview.selected ? overview.selected.place : null,
)
const isService = computed(() => graph.value?.services.some(({ name }) => name === place.value))
const atPlace = computed(() => entriesAt(place.value, marks.value))
</script>

<template>
  <div class="overview gap-3">
    <SystemMap
      class="map"
      :description="systemPage.description"
      :nodes="nodes"
      :is-outdated="isOutdated"
      :findings="{
        links: overview.shown?.links ?? [],
        marks,
        isMeasuring: overview.progress !== null,
        tried: overview.progress?.trying?.places ?? [],
        selected: entry?.key ?? place,
      }"
      @entry="overview.chosen = { entry: $event }"
      @place="overview.chosen = { place: $event }"
    >
      <CheckupStatus />
    </SystemMap>
    <EntryList :selected="entry?.key ?? null" />
    <section
      :key="entry?.key ?? place ?? ''"
      class="panel details in-column gap-3"
      :aria-label="t.overview.details"
      tabindex="0"
    >
      <FailureNotice v-if="overview.failure" :failure="overview.failure" />
      <QuestionDetails v-else-if="entry?.kind === 'question'" :entry="entry" />
      <WeaknessDetails v-else-if="entry" :entry="entry" />
      <ServiceDetails
        v-else-if="place && isService"
        :name="place"
        :graph="graph!"
        :entries="atPlace"
        :show="showService"
      />
      <LinkDetails v-else-if="place" :link="place" :entries="atPlace" :use="use" />
      <CheckupSummary v-else />
    </section>
  </div>
</template>

<style scoped>
.overview {
  display: grid;
  grid-template: clamp(220px, 40%, 460px) minmax(0, 1fr) / clamp(230px, 28%, 380px) minmax(0, 1fr);
  min-height: 520px;
}

.map {
  grid-column: 1 / -1;
}

.details {
  padding: var(--gap-3) var(--gap-4);
  overflow: auto;
  --surface: var(--panel);
  outline-offset: -2px;
}

.details > :deep(*) {
  flex: none;
}

.details :deep(h2) {
  font-size: 15px;
  overflow-wrap: anywhere;
  user-select: text;
}

.details :deep(.timeline) {
  height: 200px;
}
</style>
