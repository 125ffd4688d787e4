<!-- What to ask about a plan: which of some values is best by a figure, or at which value its expectations break. -->
<script setup lang="ts">
import { storeToRefs } from 'pinia'
import { computed } from 'vue'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { capabilitiesOf, countedLinks, has, lacking } from '@shared/plan/capabilities'
import { type Metric, metricNames, metrics } from '@shared/plan/expectations/metrics'
import { plannedFaultsOf } from '@shared/plan/faults/planned'
import { outlineOf } from '@shared/plan/parse'
import { expectedMs, expectedRuns, REPEATS_MAX } from '@shared/plan/variants/run-comparison'
import { plainLimit } from '@shared/result/opening/expectations'
import { faultText } from '@shared/result/words/fault-name'
import { brokenText, figureName } from '@shared/result/words/figure-names'
import { duration } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import PanelBox from '../../parts/PanelBox.vue'
import { comparison } from '../../stores/comparison'
import { descriptions } from '../../stores/descriptions'
import { live } from '../../stores/live'
import { question } from '../../stores/question'
import FaultTicks from './FaultTicks.vue'
import FieldSelect from './FieldSelect.vue'

const { form, values } = storeToRefs(question)
const numbers = computed(() => values.value.filter(({ isNumber }) => isNumber))
const plan = computed(() => outlineOf(question.plan?.text ?? '', descriptions.value)?.plan)
const figures = computed(() => {
  const capabilities = plan.value ? capabilitiesOf(plan.value) : []
  return metricNames.filter((name) => metrics[name].unit !== 'word' && !lacking(capabilities, metrics[name].needs))
})
/** The system has no value of its own that a plan could change. */
const lacksOwnValues = computed(
  () =>
    plan.value && has(plan.value, 'commands') && !values.value.some(({ at }) => /^cluster\.(settings|env)\./.test(at)),
)
const isOfSystem = computed(() => question.plan?.system !== undefined)
const planned = computed(() => (plan.value ? plannedFaultsOf(plan.value) : []))
const expectations = computed(() =>
  (plan.value?.expect ?? []).map((one) => {
    const limit = translated(plainLimit({ metric: one.metric, expected: one.is }))
    return texts.grammar.labelled(texts.comparisonAnswers.column(figureName(one, planned.value), null), limit)
  }),
)
const links = computed(() => (plan.value ? countedLinks(plan.value.cluster) : []))

/** Sentences call both kinds of response time the same, but a list has to tell them apart. */
function labelOf(metric: Metric): string {
  const name = texts.comparisonAnswers.column(figureName({ metric }), null)
  return metric.startsWith('latency.') ? t.study.withTimeouts(name) : name
}

function exampleOf(path: string): string {
  const value = values.value.find((one) => one.path === path)?.value
  return value ? t.study.example(value) : t.study.noExample
}

const metric = computed({
  get: () => form.value.by['metric'] as Metric,
  set: (name) =>
    (form.value.by = { metric: name, ...(metrics[name].narrowedBy.includes('link') && { link: links.value[0]! }) }),
})
/** what stays when the time is changed */
const fixed = computed(() => ({ metric: metric.value, ...(form.value.by['link'] && { link: form.value.by['link'] }) }))
/** the scopes that the metric can have, each as the keys of an expectation */
const scopes = computed(() => {
  const narrowedBy = metrics[metric.value].narrowedBy
  const faults = narrowedBy.includes('fault') ? (plan.value?.timeline ?? []).map(({ id }) => id) : []
  const { metric: _, link: _link, ...own } = form.value.by
  const all: [object, string][] = [
    [own, Object.values(own).join(', ')],
    [{}, t.study.wholeRun],
    ...faults.flatMap((fault): [object, string][] =>
      narrowedBy.includes('phase')
        ? [
            [{ fault, during: 'fault' }, faultText(fault, planned.value)],
            [{ fault, during: 'fault-and-after' }, t.study.after(faultText(fault, planned.value))],
          ]
        : [[{ fault }, faultText(fault, planned.value)]],
    ),
  ]
  return new Map(all.map(([keys, name]) => [JSON.stringify({ ...fixed.value, ...keys }), name]))
})
const scope = computed({
  get: () => JSON.stringify({ ...fixed.value, ...form.value.by }),
  set: (json) => (form.value.by = JSON.parse(json) as Record<string, string>),
})

const ready = computed(() => {
  const found = question.parsed?.comparison
  return found && found.kind !== 'trials' ? found : null
})
/** What is missing for a timeout has a notice of its own. */
const problems = computed(() =>
  (question.parsed?.problems ?? []).filter(({ path, severity }) => severity === 'error' || path === 'compare.trials'),
)
</script>

<template>
  <div class="halves">
    <PanelBox :title="t.study.question">
      <form class="in-column gap-2" @submit.prevent>
        <p class="flexible gap-4">
          <label v-for="(name, kind) in t.study.kinds" :key="kind" class="in-row gap-2">
            <input v-model="form.kind" type="radio" name="kind" :value="kind" />{{ name }}
          </label>
        </p>
        <template v-if="form.kind === 'figures'">
          <div v-for="(one, i) in form.varied" :key="i" class="varied">
            <label class="plan-field"
              >{{ t.study.field(i + 1) }}
              <FieldSelect v-model="one.path" :values="values" :aria-label="t.study.field(i + 1)"
            /></label>
            <label class="plan-field">
              {{ t.study.values(i + 1) }}
              <input v-model.lazy.trim="one.values" type="text" spellcheck="false" :placeholder="exampleOf(one.path)" />
            </label>
            <button
              v-if="form.varied.length > 1"
              type="button"
              class="action quiet"
              :aria-label="t.study.removeField(i + 1)"
              @click="form.varied.splice(i, 1)"
            >
              ✕
            </button>
          </div>
          <p v-if="lacksOwnValues" class="soft small">{{ t.study.fields.noOwn }}</p>
          <p>
            <button type="button" class="action" @click="form.varied.push({ path: '', values: '' })">
              {{ t.study.addField }}
            </button>
          </p>
          <label class="plan-field">
            {{ t.study.figure }}
            <select v-model="metric">
              <option v-for="name in figures" :key="name" :value="name" :title="translated(metrics[name].help)">
                {{ labelOf(name) }}
              </option>
            </select>
          </label>
          <label v-if="form.by['link']" class="plan-field">
            {{ t.plans.countedLink }}
            <select v-model="form.by['link']">
              <option v-for="link in links" :key="link">{{ link }}</option>
            </select>
          </label>
          <label v-if="scopes.size > 1" class="plan-field">
            {{ t.study.scope }}
            <select v-model="scope">
              <option v-for="[json, name] in scopes" :key="json" :value="json">{{ name }}</option>
            </select>
          </label>
        </template>
        <template v-else>
          <label class="plan-field">{{ t.study.searched }} <FieldSelect v-model="form.find" :values="numbers" /></label>
          <label v-for="(name, end) in [t.study.lowest, t.study.highest]" :key="end" class="plan-field">
            {{ name }} <input v-model.lazy.trim="form.between[end]" type="text" spellcheck="false" />
          </label>
        </template>
        <label class="plan-field">
          {{ t.study.runs[form.kind] }}
          <input v-model.lazy.number="form.trials[form.kind]" type="number" min="2" :max="REPEATS_MAX" />
        </label>
        <p class="in-row gap-2">
          <button
            type="button"
            class="action primary"
            :disabled="!ready || !live.canStart"
            @click="comparison.start(question.text!)"
          >
            {{ t.compare.measure }}
          </button>
          <span v-if="ready" class="soft">{{
            texts.studies.progress.estimate(ready.kind, expectedRuns(ready), duration(expectedMs(ready)))
          }}</span>
          <span v-else-if="question.text === null" class="soft">{{ t.study.incomplete }}</span>
        </p>
      </form>
    </PanelBox>
    <PanelBox :title="t.study.preview">
      <div class="in-column gap-2">
        <FaultTicks v-if="isOfSystem" />
        <p v-for="(problem, i) in problems" :key="i" :class="problem.severity === 'error' ? 'tone-bad' : 'soft'">
          {{ translated(problem.message) }}
          <span v-if="problem.suggestion" class="soft">→ {{ translated(problem.suggestion) }}</span>
        </p>
        <p v-if="ready?.kind === 'figures'" class="configurations">
          {{ ready.configurations.map(({ name }) => name).join('\n') }}
        </p>
        <div v-if="question.missing.length > 0" class="in-column gap-2" role="status">
          <p v-for="{ situation, unjudged } in question.missing" :key="situation" class="caution">
            {{ isOfSystem ? t.study.faults.missing[situation] : texts.studies.answers.missing(situation, unjudged) }}
          </p>
          <p v-if="!isOfSystem">
            <button type="button" class="action" @click="question.addMissing()">{{ t.study.addMissing }}</button>
          </p>
        </div>
        <template v-if="question.added.length > 0">
          <p class="soft">{{ t.study.added }}</p>
          <p v-for="entry in question.added" :key="entry" class="mono small selectable">{{ entry }}</p>
        </template>
        <p v-if="plan && !isOfSystem">{{ texts.grammar.sentences(brokenText(planned)) }}</p>
        <template v-if="expectations.length > 0">
          <h3 class="soft">{{ t.study.expectations }}</h3>
          <ul class="expectations" tabindex="0" :aria-label="t.study.expectations">
            <li v-for="(one, i) in expectations" :key="i">{{ one }}</li>
          </ul>
        </template>
      </div>
    </PanelBox>
  </div>
</template>

<style scoped>
.varied {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: var(--gap-2) 0;
}

.varied label {
  grid-column: 1;
}

.configurations {
  white-space: pre-line;
}

.expectations {
  display: grid;
  gap: var(--gap-1);
  max-height: 200px;
  overflow-y: auto;
}

input[type='number'] {
  width: 68px;
}

input[type='radio'] {
  accent-color: var(--accent);
}
</style>
