<!-- A condition of an expectation, a guard or a fault: a metric, a relation, a number with its unit, and how long it has to hold. -->
<script setup lang="ts">
import { computed, reactive, watch } from 'vue'
import { capabilitiesOf, countedLinks, USUAL_CAPABILITIES } from '@shared/plan/capabilities'
import {
  relationsOf,
  exampleCondition,
  isEvent,
  conditionParts,
  type ConditionSubject,
  subjectsWith,
  conditionText,
  wordsOf,
} from '@shared/plan/editing/condition-form'
import { type EditResult, valueAt } from '@shared/yaml/edit'
import { setMetric } from '@shared/plan/editing/scope'
import { setTyped, understood } from '@shared/plan/editing/typed'
import { t } from '../../i18n'
import { descriptions } from '../../stores/descriptions'
import { planner } from '../../stores/planner'
import ExpectationScope from './ExpectationScope.vue'
import ProblemText from './ProblemText.vue'

/**
 * `path` is that of the condition; `expectation` that of the expectation it belongs to, which has the metric as a value
 * of its own.
 */
const props = defineProps<{ path: string; expectation?: string; subject: ConditionSubject }>()

const SIGNS = { '<': '<', '<=': '≤', '>': '>', '>=': '≥', '==': '=', '!=': '≠' }

const valueOf = (path: string): string => (valueAt(planner.checkedText, path) ?? '').replace(/^"([^"\\]*)"$/, '$1')
const written = computed(() =>
  conditionParts(valueOf(props.path), props.expectation ? valueOf(`${props.expectation}.metric`) : null),
)
const parts = reactive({ ...written.value })
watch(written, (value) => Object.assign(parts, value))
const offered = computed(() => {
  const own = planner.valid ? capabilitiesOf(planner.valid.plan) : USUAL_CAPABILITIES
  return [...new Set([...subjectsWith(own, props.subject), written.value.metric])].filter(Boolean)
})
const problem = computed(() =>
  planner.problems.find(
    ({ path }) => path === props.path || (props.expectation !== undefined && path.startsWith(`${props.expectation}.`)),
  ),
)
const meant = computed(() => {
  const found =
    parts.value === written.value.value
      ? null
      : understood(planner.checkedText, props.path, conditionText(parts, props.subject), descriptions.value)
  const { value } = found ? conditionParts(found.value, parts.metric) : parts
  return value === parts.value ? null : value
})

/** The former number would rarely fit another metric, so that begins with an example. */
function choose(): void {
  const { expectation } = props
  Object.assign(parts, exampleCondition(parts.metric, props.subject))
  const fault = planner.selected ?? planner.valid?.plan.timeline.at(-1)?.id ?? null
  const [link] = planner.valid ? countedLinks(planner.valid.plan.cluster) : []
  store(...(expectation ? setMetric(planner.text, expectation, parts.metric, fault, link) : []))
}

function store(...first: ((text: string) => EditResult)[]): void {
  const typed = conditionText(parts, props.subject)
  if (!planner.edit(...first, (text) => setTyped(text, props.path, typed, descriptions.value)))
    Object.assign(parts, written.value)
}
</script>

<template>
  <div class="condition in-row wrap grow">
    <select v-model="parts.metric" :aria-label="t.plans.metric" @change="choose">
      <option v-for="one in offered" :key="one">{{ one }}</option>
    </select>
    <template v-if="!isEvent(parts.metric)">
      <select v-model="parts.relation" :aria-label="t.plans.comparison" class="relation" @change="store()">
        <option v-for="one in relationsOf(parts.metric)" :key="one" :value="one">{{ SIGNS[one] }}</option>
      </select>
      <select
        v-if="wordsOf(parts.metric).length > 0"
        v-model="parts.value"
        :aria-label="t.plans.value"
        @change="store()"
      >
        <option v-for="one in wordsOf(parts.metric)" :key="one">{{ one }}</option>
      </select>
      <input
        v-else
        v-model.trim="parts.value"
        type="text"
        spellcheck="false"
        :aria-label="t.plans.value"
        :aria-invalid="problem?.severity === 'error'"
        @change="store()"
      />
      <output v-if="meant" class="soft">= {{ meant }}</output>
    </template>
    <ExpectationScope v-if="expectation" :path="expectation" :metric="parts.metric" />
    <label v-if="subject !== 'expect'" class="soft"
      >{{ t.plans.heldFor }}
      <input v-model.trim="parts.duration" type="text" spellcheck="false" placeholder="0s" @change="store()"
    /></label>
    <ProblemText v-if="problem" class="problem" :problem="problem" />
  </div>
</template>

<style scoped>
.condition {
  gap: 4px var(--gap-2);
  min-width: 0;
}

select:first-child {
  max-width: 100%;
}

.relation {
  width: 52px;
}

input {
  width: 72px;
}

.problem {
  flex-basis: 100%;
}
</style>
