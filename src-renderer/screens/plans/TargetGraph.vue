<!-- Chooses a service, a replica, or a link with its direction, on the map of services. The slot takes other choices. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { Fault } from '@shared/plan/faults'
import type { Plan } from '@shared/plan/plan'
import { entryServices } from '@shared/plan/topology/services'
import { USERS } from '@shared/result/maps/call-layers'
import type { MapMoment } from '@shared/result/maps/service-map'
import { t } from '../../i18n'
import type { MapPlace } from '../live/placeMenu'
import ServiceMap from '../live/ServiceMap.vue'

const props = defineProps<{
  target: string
  isOnUsers: boolean
  fault: Fault
  plan: Plan
  canHit: (target: string, isOnUsers: boolean) => boolean
}>()
const emit = defineEmits<{ choose: [target: string, isOnUsers: boolean] }>()

const graph = computed(() => {
  const { cluster, workload } = props.plan
  return { services: cluster.services, entries: entryServices(cluster.services, workload.requests) }
})
const moment = computed((): MapMoment => ({
  nodes: props.plan.cluster.nodes.map(({ id }) => ({ id, state: 'running' })),
  faults: [],
  flows: {},
}))
/** A fault on single calls has only one direction: that of the call. */
const isOnCalls = computed(() => props.fault.hook !== null)

const serviceOf = (end: string) => graph.value.services.find(({ name, nodes }) => name === end || nodes.includes(end))
/** The ends of the chosen link, the caller first; null = the target is not a link between services. */
const link = computed(() => {
  const [a = '', b = ''] = props.target.split(/<?->/)
  const calls = (from: string, to: string): boolean =>
    serviceOf(from)?.calls.includes(serviceOf(to)?.name ?? '') ?? false
  return calls(a, b) ? { from: a, to: b } : calls(b, a) ? { from: b, to: a } : null
})
const directions = computed(() => {
  if (!link.value || isOnCalls.value) return []
  const { from, to } = link.value
  const { calls, answers, both } = t.plans.directions
  return [
    { name: calls, targets: [`${from}->${to}`] },
    { name: answers, targets: [`${to}->${from}`] },
    { name: both, targets: [`${from}<->${to}`, `${to}<->${from}`] },
  ]
})

const choose = (target: string, isOnUsers = false): void => emit('choose', target, isOnUsers)

/** Returns the target for a place, and whether it is on the users' link. */
const targetAt = (at: MapPlace): [string, boolean] =>
  'node' in at ? [at.node, false] : at.from === USERS ? [at.to, true] : [`${at.from}->${at.to}`, false]

function isChosen(at: MapPlace): boolean {
  if ('node' in at) return !props.isOnUsers && props.target === at.node
  if (at.from === USERS) return props.isOnUsers && serviceOf(props.target)?.name === at.to
  return link.value !== null && serviceOf(link.value.from)!.name === at.from && serviceOf(link.value.to)!.name === at.to
}

function buttonOf(at: MapPlace, name: string): Record<string, unknown> {
  if (!props.canHit(...targetAt(at))) return {}
  const onClick = (): void => choose(...targetAt(at))
  const onKeydown = (event: KeyboardEvent): void => {
    if (event.key !== 'Enter' && event.key !== ' ') return
    event.preventDefault()
    onClick()
  }
  return { role: 'button', tabindex: 0, 'aria-label': name, 'aria-pressed': isChosen(at), onClick, onKeydown }
}
</script>

<template>
  <div class="flexible" :style="{ height: `${Math.min(300, 104 + 14 * Math.max(0, graph.services.length - 5))}px` }">
    <ServiceMap :graph="graph" :moment="moment" :button-of="buttonOf" />
  </div>
  <div class="choices flexible wrap gap-1">
    <button
      v-for="{ name, targets } in directions"
      :key="name"
      type="button"
      class="choice"
      :title="targets[0]"
      :aria-pressed="targets.includes(target)"
      @click="choose(targets[0]!)"
    >
      {{ name }}
    </button>
    <slot v-if="directions.length === 0" />
  </div>
</template>
