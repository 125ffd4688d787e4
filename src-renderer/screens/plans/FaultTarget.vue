<!-- The target of a fault: a field for every target, a picture of the system, and buttons for roles and earlier faults. -->
<script setup lang="ts">
import { computed } from 'vue'
import { has } from '@shared/plan/capabilities'
import { rolesOf, targetsOf } from '@shared/plan/editing/assist'
import { removeValue, setValue, valueAt } from '@shared/yaml/edit'
import type { Fault } from '@shared/plan/faults'
import type { Plan } from '@shared/plan/plan'
import { entryTarget } from '@shared/plan/sections/entry'
import { CURRENT_LEADER } from '@shared/plan/targets/targets'
import { t } from '../../i18n'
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
const earlier = computed(() => props.plan.timeline.slice(0, props.index).map(({ id }) => `same as ${id}`))
const choices = computed(() => [...rolesOf(props.plan), ...earlier.value.slice(-2)])

const chooseTarget = (next: string): void => void planner.edit((text) => setValue(text, pathOf('target'), next))

/** The graph shows the users' links, so a choice there also says whether the fault is on them. */
function chooseOnGraph(next: string, isOnUsers = false): void {
  planner.edit(
    (text) => setValue(text, pathOf('target'), next),
    (text) => (isOnUsers ? setValue(text, pathOf('path'), 'client') : removeValue(text, pathOf('path'))),
  )
}

const picture = computed(() =>
  isGraph.value
    ? { is: TargetGraph, own: { isOnUsers: read('path') === 'client' }, choose: chooseOnGraph }
    : { is: TargetRing, own: {}, choose: chooseTarget },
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
    <component :is="picture.is" v-bind="{ target, fault, plan, ...picture.own }" @choose="picture.choose">
      <button
        v-for="choice in choices"
        :key="choice"
        type="button"
        class="choice"
        :aria-pressed="(target === CURRENT_LEADER ? 'leader' : target) === choice"
        @click="picture.choose(choice)"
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

.ring :deep(.plan-field) {
  grid-template-columns: 44px minmax(0, 1fr);
}
</style>
