<!-- The services and links of a system, or the nodes of a cluster. -->
<script setup lang="ts">
import { computed } from 'vue'
import { grammar } from '@shared/languages'
import { placeNodes } from '@shared/result/maps/ring-geometry'
import type { MapMoment } from '@shared/result/maps/service-map'
import { type Description, namedRequestsOf } from '@shared/descriptions/description'
import { t } from '../../i18n'
import PanelBox from '../../parts/PanelBox.vue'
import type { MapPlace } from '../live/placeMenu'
import ServiceMap from '../live/ServiceMap.vue'

const props = defineProps<{
  description: Description | null
  nodes: readonly string[]
  /** the description has errors, and this is its last valid state */
  isOutdated?: boolean
  /** called for a click on a service; absent = services can't be clicked */
  show?: (service: string) => void
}>()

const say = t.ownSystems.map
const RING = { width: 230, height: 180 }

/** Until a compose project has run, each of its services may call each other one. */
const areLinksUnknown = computed(() => props.description?.compose?.isSurveyed === false)
const caption = computed(() => {
  if (props.description && props.isOutdated) return say.outdated
  return areLinksUnknown.value ? say.notSurveyed : undefined
})

const graph = computed(() => {
  const { description } = props
  if (!description || description.services.length === 0) return null
  return {
    services: description.services.map(({ name, description: own, calls }) => ({
      name,
      nodes: own.nodes,
      calls: areLinksUnknown.value ? [] : calls.map(({ to }) => to),
    })),
    entries: [...new Set(namedRequestsOf(description).flatMap(({ to }) => to ?? []))],
  }
})
const moment = computed((): MapMoment => ({
  nodes: props.nodes.map((id) => ({ id, state: 'running' })),
  faults: [],
  flows: {},
}))

const places = computed(() => placeNodes(props.nodes, RING))
const ring = computed(() => props.nodes.map((id) => ({ id, ...places.value.nodes.get(id)! })))

function buttonOf(at: MapPlace): Record<string, unknown> {
  if (!props.show || !('node' in at) || !graph.value?.services.some(({ name }) => name === at.node)) return {}
  const show = (): void => props.show?.(at.node)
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
  <PanelBox fill :title="graph || nodes.length === 0 ? say.title : say.nodes" :caption="caption">
    <ServiceMap v-if="graph" :graph="graph" :moment="moment" :button-of="buttonOf" />
    <div v-else-if="nodes.length > 0" class="flexible gap-4 grow">
      <svg class="grow" :viewBox="`0 0 ${RING.width} ${RING.height}`" aria-hidden="true">
        <template v-for="(one, i) in ring" :key="one.id">
          <line v-for="{ id, x, y } in ring.slice(i + 1)" :key="id" :x1="one.x" :y1="one.y" :x2="x" :y2="y" />
        </template>
        <g v-for="{ id, x, y } in ring" :key="id">
          <circle :cx="x" :cy="y" :r="places.nodePx" />
          <text :x="x" :y="y + 4">{{ id }}</text>
        </g>
      </svg>
      <p class="about soft grow">{{ say.cluster(grammar.and(nodes)) }}</p>
    </div>
    <p v-else class="soft">{{ say.empty }}</p>
  </PanelBox>
</template>

<style scoped>
line,
circle {
  fill: var(--raised);
  stroke: var(--line-strong);
}

text {
  fill: var(--text);
  font-size: 11px;
  font-weight: 600;
  text-anchor: middle;
}

.about {
  align-self: center;
}
</style>
