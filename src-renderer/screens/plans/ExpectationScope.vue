<!-- Which requests and which time an expectation is about, and what its metric means. -->
<script setup lang="ts">
import { has, countedLinks } from '@shared/plan/capabilities'
import { computed } from 'vue'
import { words } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { removeValue, setValue, valueAt } from '@shared/yaml/edit'
import { type Scope, scopeAt, scopesOf, setScope } from '@shared/plan/editing/scope'
import { metrics } from '@shared/plan/expectations/metrics'
import type { Metric } from '@shared/plan/plan'
import { duration } from '@shared/result/words/numbers'
import { timeLimitOf } from '@shared/run/figures/slo'
import { t } from '../../i18n'
import { planner } from '../../stores/planner'

const props = defineProps<{ path: string; metric: string }>()

const meaning = computed(() => metrics[props.metric as Metric])
const scopes = computed(() => scopesOf(props.metric, planner.valid?.plan.timeline.map(({ id }) => id) ?? []))
const scope = computed({
  get: () => JSON.stringify(scopeAt(planner.checkedText, props.path)),
  set: (chosen) => planner.edit(...setScope(props.path, JSON.parse(chosen) as Scope)),
})
const valueOf = (key: string) =>
  computed({
    get: () => valueAt(planner.checkedText, `${props.path}.${key}`)?.replace(/^["']|["']$/g, '') ?? '',
    set: (chosen) =>
      planner.edit((text) =>
        chosen === '' ? removeValue(text, `${props.path}.${key}`) : setValue(text, `${props.path}.${key}`, chosen),
      ),
  })
const [op, link] = [valueOf('op'), valueOf('link')]
const links = computed(() => (planner.valid ? countedLinks(planner.valid.plan.cluster) : []))

const named = computed(() => {
  const plan = planner.valid?.plan
  return plan && has(plan, 'named-requests') ? plan.workload.requests.map(({ name }) => name) : []
})
const kinds = computed(() => (['read', 'write'] as const).filter((kind) => !named.value.includes(kind)))

function scopeLabel(one: Scope): string {
  if (one.kind === 'run')
    return meaning.value?.narrowedBy.includes('phase') ? t.plans.scope.run : t.plans.scope.allFaults
  if (one.kind === 'phase') return t.plans.scope.phase(words.timeline.phases[one.phase])
  return meaning.value?.narrowedBy.includes('phase') ? t.plans.scope[one.kind](one.fault) : t.plans.scope.of(one.fault)
}

/** The first objective decides which requests are good. */
const good = computed(() => {
  const withinMs = (planner.valid && timeLimitOf(planner.valid.plan)) ?? null
  return meaning.value?.isAboutGood && withinMs !== null ? t.plans.good(duration(withinMs)) : ''
})
</script>

<template>
  <div v-if="scopes.length > 1" class="scopes flexible wrap gap-1">
    <select v-if="meaning?.narrowedBy.includes('link')" v-model="link" :aria-label="t.plans.countedLink">
      <option v-for="one in links" :key="one">{{ one }}</option>
    </select>
    <select v-if="meaning?.narrowedBy.includes('op')" v-model="op" :aria-label="t.plans.requests">
      <option value="">{{ t.plans.ops.all }}</option>
      <option v-for="one in kinds" :key="one" :value="one">{{ t.plans.ops[one] }}</option>
      <option v-for="one in named" :key="one" :value="one">{{ one }}</option>
    </select>
    <select v-model="scope" :aria-label="t.plans.time">
      <option v-for="one in scopes" :key="JSON.stringify(one)" :value="JSON.stringify(one)">
        {{ scopeLabel(one) }}
      </option>
    </select>
  </div>
  <p class="soft small">{{ translated(meaning?.help ?? '') }}{{ good }}</p>
</template>

<style scoped>
select {
  max-width: 100%;
}

.scopes,
p {
  flex-basis: 100%;
  min-width: 0;
  line-height: 16px;
}
</style>
