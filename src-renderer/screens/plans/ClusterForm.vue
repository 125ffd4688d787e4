<!-- The cluster of a plan: the system that its nodes run, and the settings that this system has. -->
<script setup lang="ts">
import { computed } from 'vue'
import { has } from '@shared/plan/capabilities'
import { valueAt } from '@shared/plan/editing/edit'
import { withSystem } from '@shared/plan/editing/fitting'
import { SYSTEMS } from '@shared/plan/plan'
import type { ValueHelp } from '@shared/plan/reading/source'
import { isFileReference } from '@shared/system/in-plan'
import { fieldName, t } from '../../i18n'
import MissingProgram from '../../parts/MissingProgram.vue'
import SystemSelect from '../../parts/SystemSelect.vue'
import { descriptions } from '../../stores/descriptions'
import { planner } from '../../stores/planner'
import { systems } from '../../stores/systems'
import PlanField from './PlanField.vue'
import ProblemText from './ProblemText.vue'

const props = defineProps<{ fields: ReadonlyMap<string, ValueHelp> | undefined }>()

const RAFT = ['electionTimeout', 'heartbeat', 'preVote', 'checkQuorum', 'reads', 'requestTimeout'].map(
  (name) => `cluster.raft.${name}`,
)
const SETTINGS = 'cluster.settings.'

const system = computed(() =>
  (valueAt(planner.checkedText, 'cluster.system') ?? 'faultline').replace(/^(["'])(.*)\1$/, '$2'),
)
const isDescribed = computed(() => !SYSTEMS.some((name) => name === system.value))
const settings = computed(() => {
  const found = isDescribed.value ? systems.entryOf(system.value)?.found : undefined
  return found && 'description' in found ? Object.keys(found.description.settings) : []
})
const problem = computed(() => planner.problems.find(({ path }) => path === 'cluster.system'))
const isNodeList = computed(() => /^\s*(\[|-)/.test(valueAt(planner.checkedText, 'cluster.nodes') ?? ''))

const hasNodes = computed(() => !planner.outline?.plan || !has(planner.outline.plan, 'services'))

/** Also changes or removes what only the former system has. Undo brings it back. */
async function choose(next: string): Promise<void> {
  if (isFileReference(next)) await systems.read(next)
  planner.change(withSystem(planner.text, next, descriptions.value))
}
const kindOf = (name: string): string => props.fields?.get(SETTINGS + name)?.kind ?? ''
</script>

<template>
  <div class="plan-field">
    <span class="soft">{{ fieldName('cluster.system') }}</span>
    <SystemSelect :system="system" @choose="choose" />
    <ProblemText v-if="problem" class="wide" :problem="problem" />
  </div>
  <MissingProgram :system="system" />
  <p v-if="isNodeList" class="soft">{{ t.plans.isList }}</p>
  <PlanField
    v-else-if="hasNodes"
    path="cluster.nodes"
    :label="fieldName('cluster.nodes')"
    :field="fields?.get('cluster.nodes')"
  />
  <template v-if="isDescribed">
    <div v-for="name in settings" :key="name" class="setting">
      <PlanField :path="SETTINGS + name" :label="name" :field="fields?.get(SETTINGS + name)" />
      <span class="soft small">{{ t.systems.kinds[(kindOf(name) || 'text') as 'text'] }}</span>
    </div>
  </template>
  <template v-else>
    <PlanField v-for="path in RAFT" :key="path" :path="path" :label="fieldName(path)" :field="fields?.get(path)" />
  </template>
  <PlanField
    v-for="path in ['cluster.network.latency', 'cluster.network.jitter']"
    :key="path"
    :path="path"
    :label="fieldName(path)"
    :field="fields?.get(path)"
  />
</template>

<style scoped>
.wide {
  grid-column: 2;
}

.setting {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 92px;
  align-items: center;
  gap: var(--gap-2);
}
</style>
