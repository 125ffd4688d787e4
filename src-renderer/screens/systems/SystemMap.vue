<!-- The services and links of the open description, as it is typed. A click on a service shows it in the text. -->
<script setup lang="ts">
import { computed } from 'vue'
import { grammar } from '@shared/languages'
import { startOf } from '@shared/plan/editing/edit'
import type { MapMoment } from '@shared/result/maps/service-map'
import { namedRequestsOf } from '@shared/system/description'
import { t } from '../../i18n'
import PanelBox from '../../parts/PanelBox.vue'
import { ownSystems } from '../../stores/ownSystems'
import type { Place } from '../live/placeMenu'
import ServiceMap from '../live/ServiceMap.vue'

/** `show`: an offset in the text */
const emit = defineEmits<{ show: [at: number] }>()

const say = t.ownSystems.map

/** Until a compose project has run, each of its services may call each other one. */
const areLinksUnknown = computed(() => ownSystems.valid?.compose?.isSurveyed === false)
const caption = computed(() => {
  if (ownSystems.valid && !ownSystems.isValid) return say.outdated
  return areLinksUnknown.value ? say.notSurveyed : undefined
})

const graph = computed(() => {
  const { valid } = ownSystems
  if (!valid || valid.services.length === 0) return null
  return {
    services: valid.services.map(({ name, description, calls }) => ({
      name,
      nodes: description.nodes,
      calls: areLinksUnknown.value ? [] : calls.map(({ to }) => to),
    })),
    entries: [...new Set(namedRequestsOf(valid).flatMap(({ to }) => to ?? []))],
  }
})
const moment = computed((): MapMoment => ({
  nodes: (ownSystems.valid?.nodes ?? []).map((id) => ({ id, state: 'running' })),
  faults: [],
  flows: {},
}))

function buttonOf(at: Place): Record<string, unknown> {
  if (!('node' in at) || !graph.value?.services.some(({ name }) => name === at.node)) return {}
  const show = (): void => emit('show', startOf(ownSystems.text, `services.${at.node}`) ?? 0)
  return {
    role: 'button',
    tabindex: 0,
    'aria-label': t.ownSystems.showLine(at.node),
    onClick: show,
    onKeydown: ({ key }: KeyboardEvent) => (key === 'Enter' || key === ' ') && show(),
  }
}
</script>

<template>
  <PanelBox fill class="rigid" :class="{ drawn: graph }" :title="say.title" :caption="caption">
    <ServiceMap v-if="graph" :graph="graph" :moment="moment" :button-of="buttonOf" />
    <p v-else class="soft">{{ ownSystems.valid ? say.cluster(grammar.and(ownSystems.valid.nodes)) : say.empty }}</p>
  </PanelBox>
</template>

<style scoped>
.drawn {
  height: clamp(170px, 30%, 320px);
}
</style>
