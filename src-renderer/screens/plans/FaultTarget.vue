<!-- The target of a fault: a field for every target, a picture of the system, and buttons for roles and earlier faults. -->
<script setup lang="ts">
import { computed } from 'vue'
import { has } from '@shared/plan/capabilities'
import { rolesOf, targetsOf } from '@shared/plan/editing/assist'
import { withTarget } from '@shared/plan/editing/fitting'
import { asYaml, valueAt } from '@shared/yaml/edit'
import type { Fault } from '@shared/plan/faults'
import type { Plan } from '@shared/plan/plan'
import { entryTarget } from '@shared/plan/sections/entry'
import { CURRENT_LEADER } from '@shared/plan/targets/targets'
import { t } from '../../i18n'
import { descriptions } from '../../stores/descriptions'
import { planner } from '../../stores/planner'
import PlanField from './PlanField.vue'
import TargetGraph from './TargetGraph.vue'
import TargetRing from './TargetRing.vue'

/** `index`: the position of the fault in the timeline */
const props = defineProps<{ index: number; fault: Fault; plan: Plan }>()

const pathOf = (key: string): string => `timeline[${props.index}].${key}`
const read = (key: string): string => valueAt(planner.checkedText, pathOf(key))?.replace(/^["']|["']$/g, '') ?? ''
const target = computed(() => read('target').replace(/\s*(<?->)\s*/, '$1'))
const isGraph = computed(() => has(props.plan, 'services'))
const earlier = computed(() => planner.faultIds.slice(0, props.index).map((id) => `same as ${id}`))
/** The graph shows the users' links, so a choice there also says whether the fault is on them. */
const pathFor = (isOnUsers: boolean) => (!isGraph.value ? undefined : isOnUsers ? 'client' : null)

/** Whether the fault can have this target in the system. */
const canHit = (next: string, isOnUsers = false): boolean =>
  planner.offers.has(props.fault.kind, { target: asYaml(next), ...(isOnUsers && { path: 'client' }) })

const choices = computed(() => [...rolesOf(props.plan).filter((role) => canHit(role)), ...earlier.value.slice(-2)])

function choose(next: string, isOnUsers = false): void {
  planner.change(
    withTarget(planner.text, `timeline[${props.index}]`, asYaml(next), descriptions.value, pathFor(isOnUsers)),
  )
}

const picture = computed(() =>
  isGraph.value
    ? { is: TargetGraph, own: { isOnUsers: read('path') === 'client', canHit } }
    : { is: TargetRing, own: {} },
)
</script>

<template>
  <div class="target in-column gap-2" :class="isGraph ? 'graph' : 'ring'">
    <PlanField
      :path="pathOf('target')"
      :label="t.plans.target"
      :field="entryTarget"
      :suggestions="[...targetsOf(plan), ...earlier]"
    />
    <component :is="picture.is" v-bind="{ target, fault, plan, ...picture.own }" @choose="choose">
      <button
        v-for="choice in choices"
        :key="choice"
        type="button"
        class="choice"
        :aria-pressed="(target === CURRENT_LEADER ? 'leader' : target) === choice"
        @click="choose(choice)"
      >
        {{ choice }}
      </button>
    </component>
  </div>
</template>

<style scoped>
.graph {
  flex: 1 1 400px;
  min-width: 0;
}

.ring {
  width: 190px;
}

.target :deep(.plan-field) {
  grid-template-columns: auto minmax(0, 1fr);
}
</style>
