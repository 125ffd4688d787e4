<!-- The common settings of a plan as forms. Everything else is in the text. -->
<script setup lang="ts">
import { TabsContent, TabsList, TabsRoot, TabsTrigger } from 'reka-ui'
import { computed, useTemplateRef, watchEffect } from 'vue'
import { isSeq } from 'yaml'
import { has } from '@shared/plan/capabilities'
import { NO_FINDING } from '@shared/plan/templates/call-by-call'
import { NO_FLAG } from '@shared/plan/templates/timeouts'
import { addItem, removeValue, valueAt } from '@shared/yaml/edit'
import { fieldName, t } from '../../i18n'
import { planner } from '../../stores/planner'
import ClusterForm from './ClusterForm.vue'
import ConditionField from './ConditionField.vue'
import FaultForm from './FaultForm.vue'
import MixField from './MixField.vue'
import PlanField from './PlanField.vue'

const tab = defineModel<string>('tab', { required: true })

const GROUPS = {
  load: [
    'load.rate',
    'load.arrivals',
    'load.keys',
    'load.valueSize',
    'load.client.connectTimeout',
    'load.client.readTimeout',
  ],
  phases: ['phases.warmup', 'phases.baseline', 'phases.faults', 'phases.recovery', 'phases.hold', 'seed'],
  calls: ['callByCall.settle', 'callByCall.timeout', 'callByCall.as', 'callByCall.budget.time'],
  timeouts: ['timeouts.longest', 'timeouts.budget'],
} as const

/** Values that are given as a list have no single field. */
const isList = (path: string): boolean => /^\s*(\[|-)/.test(valueAt(planner.checkedText, path) ?? '')
/** Known for a valid plan and for one with errors. */
const fields = computed(() => planner.outline?.source.values)
const plan = computed(() => planner.outline?.plan ?? null)
const isNamed = computed(() => plan.value !== null && has(plan.value, 'named-requests'))
const pathsOf = (group: keyof typeof GROUPS): string[] =>
  GROUPS[group].filter((path) => !isNamed.value || !['load.keys', 'load.valueSize'].includes(path))
const shownIn = (group: keyof typeof GROUPS): string[] =>
  pathsOf(group).filter((path) => !isList(path) && !isList(path.split('.')[0]!))
/** Returns the paths of a list's items, also of those with errors. */
const itemsOf = (key: string) =>
  computed(() => {
    const list = planner.outline?.document.get(key)
    return isSeq(list) ? list.items.map((_, i) => `${key}[${i}]`) : []
  })
const [expectations, guards, slos] = [itemsOf('expect'), itemsOf('guards'), itemsOf('slos')]
/** A plan without a load has no timeline or phases, and so no guards and objectives. */
const hasLoad = computed(() => planner.hasLoad)
const tabNames = computed(() =>
  hasLoad.value
    ? (['fault', 'cluster', 'load', 'phases', 'verdict'] as const)
    : ([plan.value?.timeouts ? 'timeouts' : 'calls', 'cluster', 'verdict'] as const),
)
watchEffect(() => {
  if (!tabNames.value.some((name) => name === tab.value)) tab.value = tabNames.value[0]
})
const newExpectation = computed(() =>
  hasLoad.value ? '{ metric: availability, is: ">= 99%" }' : plan.value?.timeouts ? NO_FLAG : NO_FINDING,
)
const tabName = (name: (typeof tabNames.value)[number]): string =>
  t.plans.tabs[name === 'cluster' && plan.value && has(plan.value, 'services') ? 'services' : name]
const newSlo = computed(
  () =>
    `{ name: availability, objective: 99%, good: { outcome: ok, within: 500ms${isNamed.value ? '' : ', check: value'} } }`,
)
const faults = useTemplateRef('faults')
const tabs = useTemplateRef('tabs')
defineExpose({
  focusSearch: () => faults.value?.focusSearch(),
  focusTab: () =>
    (tabs.value?.$el as HTMLElement | undefined)?.querySelector<HTMLElement>('[aria-selected="true"]')?.focus(),
})
</script>

<template>
  <TabsRoot v-model="tab" class="tabs in-column">
    <TabsList ref="tabs" class="tab-list" :aria-label="t.plans.settings">
      <TabsTrigger v-for="name in tabNames" :key="name" :value="name" class="tab">{{ tabName(name) }}</TabsTrigger>
    </TabsList>
    <TabsContent value="fault" class="content"><FaultForm ref="faults" /></TabsContent>
    <TabsContent value="cluster" class="content plan-fields"><ClusterForm :fields="fields" /></TabsContent>
    <TabsContent
      v-for="group in ['load', 'phases', 'calls', 'timeouts'] as const"
      :key="group"
      :value="group"
      class="content plan-fields"
    >
      <PlanField
        v-for="path in shownIn(group)"
        :key="path"
        :path="path"
        :label="fieldName(path)"
        :field="fields?.get(path)"
        :suggestions="fields?.get(path)?.words"
      />
      <MixField v-if="group === 'load' && plan && isNamed && !isList('load')" :mix="plan.loads[0]!.mix" />
      <p v-if="shownIn(group).length < pathsOf(group).length" class="soft">{{ t.plans.isList }}</p>
    </TabsContent>
    <TabsContent value="verdict" class="content">
      <h2>{{ t.plans.expect }}</h2>
      <ul>
        <li v-for="path in expectations" :key="path" class="flexible gap-2">
          <ConditionField subject="expect" :path="`${path}.is`" :expectation="path" />
          <button
            type="button"
            class="action"
            :aria-label="t.plans.removeExpectation"
            @click="planner.edit((text) => removeValue(text, path))"
          >
            ✕
          </button>
        </li>
      </ul>
      <button type="button" class="action" @click="planner.edit((text) => addItem(text, 'expect', newExpectation))">
        {{ t.plans.addExpectation }}
      </button>
      <template v-if="hasLoad">
        <h2>{{ t.plans.guards }}</h2>
        <ul>
          <li v-for="path in guards" :key="path" class="flexible gap-2">
            <ConditionField subject="guard" :path="`${path}.when`" />
            <button
              type="button"
              class="action"
              :aria-label="t.plans.removeGuard"
              @click="planner.edit((text) => removeValue(text, path))"
            >
              ✕
            </button>
          </li>
        </ul>
        <button
          type="button"
          class="action"
          @click="
            planner.edit((text) =>
              addItem(text, 'guards', '{ when: &quot;availability < 20% for 5s&quot;, then: stop }'),
            )
          "
        >
          {{ t.plans.addGuard }}
        </button>
        <h2>{{ t.plans.slos }}</h2>
        <ul>
          <li v-for="path in slos" :key="path" class="flexible gap-2">
            <PlanField :path="`${path}.name`" :label="t.plans.name" :field="fields?.get(`${path}.name`)" />
            <PlanField
              :path="`${path}.objective`"
              :label="t.plans.objective"
              :field="fields?.get(`${path}.objective`)"
            />
            <PlanField
              :path="`${path}.good.within`"
              :label="t.plans.within"
              :field="fields?.get(`${path}.good.within`)"
            />
          </li>
        </ul>
        <button type="button" class="action" @click="planner.edit((text) => addItem(text, 'slos', newSlo))">
          {{ t.plans.addSlo }}
        </button>
      </template>
    </TabsContent>
  </TabsRoot>
</template>

<style scoped>
.tabs {
  min-height: 0;
}

.content {
  min-height: 0;
  overflow-y: auto;
  padding: var(--gap-3) 4px; /* for the outline of the focus */
}

li {
  margin: 4px 0;
}

li :deep(.plan-field) {
  flex: 1;
  grid-template-columns: auto minmax(0, 1fr);
}

h2:not(:first-child) {
  margin-top: var(--gap-4);
}
</style>
