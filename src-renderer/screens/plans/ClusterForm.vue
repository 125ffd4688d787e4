<!-- The cluster of a plan: the system that its nodes run, and the settings that this system has. -->
<script setup lang="ts">
import { computed } from 'vue'
import { grammar } from '@shared/languages'
import { capabilitiesOf, USUAL_CAPABILITIES } from '@shared/plan/capabilities'
import { valueAt } from '@shared/yaml/edit'
import { withSystem } from '@shared/plan/editing/fitting'
import type { ValueHelp } from '@shared/yaml/source'
import { isFileReference } from '@shared/descriptions/in-plan'
import { variablesOf } from '@shared/plan/sections/env'
import { namesIn } from '@shared/descriptions/texts/placeholders'
import { fieldName, t } from '../../i18n'
import MissingProgram from '../../parts/MissingProgram.vue'
import SystemSelect from '../../parts/SystemSelect.vue'
import { descriptions } from '../../stores/descriptions'
import { planner } from '../../stores/planner'
import { isPossible } from '../../stores/planValues'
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
const capabilities = computed(() => {
  const plan = planner.outline?.plan ?? planner.valid?.plan
  return plan ? capabilitiesOf(plan) : USUAL_CAPABILITIES
})
const raft = computed(() => RAFT.filter((path) => isPossible(path, capabilities.value)))
const description = computed(() => systems.descriptionOf(system.value))
const settings = computed(() => Object.keys(description.value?.settings ?? {}))
/** The variables of services that are amounts, unless a setting gives them their value. */
const variables = computed(() =>
  Object.entries(description.value ? variablesOf(description.value) : {}).flatMap(([service, own]) =>
    Object.entries(own).flatMap(([name, written]) => {
      const path = `cluster.env.${service}.${name}`
      const isAmount = (props.fields?.get(path)?.kind ?? 'text') !== 'text'
      const isOfSetting = namesIn(written).some((word) => settings.value.includes(word.split('.')[0]!))
      return isAmount && !isOfSetting ? [{ path, label: grammar.labelled(service, name) }] : []
    }),
  ),
)
const problem = computed(() => planner.problems.find(({ path }) => path === 'cluster.system'))
const isNodeList = computed(() => /^\s*(\[|-)/.test(valueAt(planner.checkedText, 'cluster.nodes') ?? ''))

const hasNodes = computed(() => !capabilities.value.includes('services'))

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
  <PlanField
    v-for="name in settings"
    :key="name"
    :path="SETTINGS + name"
    :label="name"
    :field="fields?.get(SETTINGS + name)"
  >
    <span class="soft small">{{ t.systems.kinds[(kindOf(name) || 'text') as 'text'] }}</span>
  </PlanField>
  <PlanField v-for="{ path, label } in variables" :key="path" :path="path" :label="label" :field="fields?.get(path)" />
  <PlanField
    v-for="path in [...raft, 'cluster.network.latency', 'cluster.network.jitter']"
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
</style>
