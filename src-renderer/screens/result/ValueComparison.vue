<!-- Starts the comparison of values for the timeout of a link, from the result that has measured it. -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { grammar, texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { comparableCall, valuesToCompare } from '@shared/plan/timeout-values'
import { rangeText, reasonsFor } from '@shared/result/timeouts/advice'
import { rangeOfSetting } from '@shared/timeouts/range'
import type { Timeouts } from '@shared/timeouts/timeouts'
import { formatDuration, parseDuration } from '@shared/yaml/units'
import PanelBox from '../../parts/PanelBox.vue'
import { comparison } from '../../stores/comparison'
import { live } from '../../stores/live'
import { navigation } from '../../stores/navigation'

/** With `link`, the form is about that link only, and has no frame. */
const props = defineProps<{ run: string; timeouts: Timeouts; link?: string }>()
const say = texts.timeoutValues.form

const links = props.timeouts.links.map((one) => one.link)
const chosen = ref(links.find((one) => 'setting' in comparableCall(props.timeouts, one)) ?? links[0]!)
const link = computed(() => props.link ?? chosen.value)
const [latency, values] = [ref(''), ref('')]
const stated = props.timeouts.advice?.latencies_ms ?? {}
watch(
  link,
  (now) => {
    latency.value = Object.hasOwn(stated, now) ? formatDuration(stated[now]!) : ''
    values.value = ''
  },
  { immediate: true },
)

const timesIn = (typed: string) =>
  typed
    .split(/[,，]/)
    .filter((one) => one.trim() !== '')
    .map((one) => parseDuration(one.trim()))
const msIn = (typed: string): number[] => timesIn(typed).flatMap((one) => (one.ok ? one.value : []))
const problemIn = (typed: string) => timesIn(typed).find((one) => !one.ok)?.message

const call = computed(() => comparableCall(props.timeouts, link.value))
const latencyMs = computed(() => msIn(latency.value)[0] || null)
const latenciesMs = computed(() => ({ ...stated, ...(latencyMs.value && { [link.value]: latencyMs.value }) }))
const range = computed(() =>
  'refused' in call.value
    ? null
    : rangeOfSetting(props.timeouts, call.value.setting, {
        ...props.timeouts.advice!,
        latencies_ms: latenciesMs.value,
      }),
)
const proposed = computed(() =>
  'setting' in call.value && latencyMs.value ? valuesToCompare(call.value.setting, range.value!) : [],
)
const problem = computed(() => problemIn(latency.value) ?? problemIn(values.value))
const explanation = computed(() => {
  if ('refused' in call.value) return [call.value.refused, call.value.remedy ?? ''].map(translated)
  if (problem.value) return [translated(problem.value)]
  if (latencyMs.value === null) return [say.latencyHint]
  return [texts.timeoutValues.document.range(rangeText(range.value!)), ...reasonsFor(range.value!)]
})

async function start(): Promise<void> {
  const wanted = { run: props.run, link: link.value, latenciesMs: latenciesMs.value, valuesMs: msIn(values.value) }
  if (await comparison.startValues(wanted)) navigation.go('compare')
}
</script>

<template>
  <component :is="props.link ? 'div' : PanelBox" v-bind="props.link ? {} : { title: say.title }">
    <form class="fields" @submit.prevent="start">
      <label v-if="!props.link" class="in-row gap-2">
        {{ say.link }}
        <select v-model="chosen">
          <option v-for="one in links" :key="one">{{ one }}</option>
        </select>
      </label>
      <label class="in-row gap-2">
        {{ say.latency }}
        <input
          v-model="latency"
          class="latency mono"
          placeholder="P99"
          spellcheck="false"
          :disabled="!range"
          :aria-invalid="problemIn(latency) !== undefined"
        />
      </label>
      <label class="in-row gap-2">
        {{ say.values }}
        <input
          v-model="values"
          class="mono"
          :placeholder="proposed.map(formatDuration).join(', ')"
          spellcheck="false"
          :disabled="!range"
          :aria-invalid="problemIn(values) !== undefined"
        />
      </label>
      <button type="submit" class="action primary" :disabled="!range || !latencyMs || !!problem || !live.canStart">
        {{ say.start }}
      </button>
    </form>
    <p class="soft" aria-live="polite">{{ grammar.sentences(explanation) }}</p>
  </component>
</template>

<style scoped>
.fields {
  display: flex;
  flex-wrap: wrap;
  gap: var(--gap-2) var(--gap-4);
  margin-bottom: var(--gap-2);
}

.latency {
  width: 90px;
}
</style>
