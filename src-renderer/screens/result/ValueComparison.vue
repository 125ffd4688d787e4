<!-- Starts the comparison of values for the timeout of a link, from a run that has measured it. -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { grammar, texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { assumedLatencyMs, comparableCall, valuesToCompare } from '@shared/plan/timeout-values'
import { rangeText, reasonsFor } from '@shared/result/timeouts/advice'
import { rangeOfSetting } from '@shared/timeouts/range'
import type { Timeouts } from '@shared/timeouts/timeouts'
import { formatDuration, parseDuration } from '@shared/yaml/units'
import { onWindowFocus } from '../../parts/focus'
import PanelBox from '../../parts/PanelBox.vue'
import { comparison } from '../../stores/comparison'
import { loadable } from '../../stores/engine'
import { live } from '../../stores/live'
import { navigation } from '../../stores/navigation'

/** With `link`, the form is about that link only, and has no frame. The slot `remedy` follows the remedy of a refusal. */
const props = defineProps<{ run: string; timeouts: Timeouts; link?: string }>()
const say = texts.timeoutValues.form

const links = props.timeouts.links.map((one) => one.link)
const chosen = ref(links.find((one) => 'setting' in comparableCall(props.timeouts, one)) ?? links[0]!)
const link = computed(() => props.link ?? chosen.value)
const [latency, values] = [ref(''), ref('')]
const stated = computed(() => props.timeouts.advice?.latencies_ms ?? {})
watch(
  link,
  (now) => {
    latency.value = Object.hasOwn(stated.value, now) ? formatDuration(stated.value[now]!) : ''
    values.value = ''
  },
  { immediate: true },
)

const { value: outlook, failure: refusal, isLoading, load } = loadable('comparison:outlook')
const look = (): Promise<void> => load({ run: props.run, link: link.value })
watch([() => props.run, link], look, { immediate: true })
// The user follows the advice in an editor, and then comes back.
onWindowFocus(look)

const timesIn = (typed: string) =>
  typed
    .split(/[,，]/)
    .filter((one) => one.trim() !== '')
    .map((one) => parseDuration(one.trim()))
const msIn = (typed: string): number[] => timesIn(typed).flatMap((one) => (one.ok ? one.value : []))
const problemIn = (typed: string) => timesIn(typed).find((one) => !one.ok)?.message

const assumedMs = computed(() => assumedLatencyMs(props.timeouts, link.value))
const typedMs = computed(() => msIn(latency.value)[0] || null)
const latenciesMs = computed(() => ({ ...stated.value, [link.value]: typedMs.value ?? assumedMs.value }))
/** null = the setting is not known yet */
const known = computed(() => {
  const call = comparableCall(props.timeouts, link.value)
  if ('refused' in call || outlook.value?.first) return null
  const basis = { ...props.timeouts.advice!, latencies_ms: latenciesMs.value }
  const range = rangeOfSetting(props.timeouts, call.setting, basis)
  return { range, proposed: valuesToCompare(call.setting, range) }
})
const problem = computed(() => problemIn(latency.value) ?? problemIn(values.value))
const isStarting = ref(false)

const explanation = computed(() => {
  if (refusal.value) return [refusal.value.message, refusal.value.remedy ?? ''].map(translated)
  if (problem.value) return [translated(problem.value)]
  const first = outlook.value?.first
  if (first && isStarting.value) return [say.measuring]
  const range = known.value?.range
  return [
    ...(first ? [translated(first)] : []),
    ...(typedMs.value === null ? [say.assumed(assumedMs.value)] : []),
    ...(range && typedMs.value ? [texts.timeoutValues.document.range(rangeText(range)), ...reasonsFor(range)] : []),
  ]
})

async function start(): Promise<void> {
  const { screen } = navigation
  isStarting.value = true
  const hasBegun = await comparison.startValues({
    run: props.run,
    link: link.value,
    latenciesMs: latenciesMs.value,
    isLatencyAssumed: typedMs.value === null,
    valuesMs: msIn(values.value),
  })
  isStarting.value = false
  if (hasBegun && navigation.screen === screen) navigation.go('compare', navigation.current)
}
</script>

<template>
  <component :is="props.link ? 'div' : PanelBox" v-bind="props.link ? {} : { title: say.title }">
    <form class="in-column gap-2" @submit.prevent="start">
      <div v-if="!props.link || !refusal" class="fields">
        <label v-if="!props.link">
          {{ say.link }}
          <select v-model="chosen">
            <option v-for="one in links" :key="one">{{ one }}</option>
          </select>
        </label>
        <template v-if="!refusal">
          <label>
            {{ say.latency }}
            <input
              v-model="latency"
              class="latency mono"
              :placeholder="formatDuration(assumedMs)"
              spellcheck="false"
              :aria-invalid="problemIn(latency) !== undefined"
            />
          </label>
          <label>
            {{ say.values }}
            <input
              v-model="values"
              class="values mono"
              :placeholder="known?.proposed.map(formatDuration).join(', ') ?? say.proposed"
              spellcheck="false"
              :aria-invalid="problemIn(values) !== undefined"
            />
          </label>
          <button
            type="submit"
            class="action primary"
            :disabled="(isLoading && !outlook) || isStarting || !!problem || !live.canStart"
          >
            {{ say.start }}
          </button>
        </template>
      </div>
      <p class="soft" aria-live="polite">{{ grammar.sentences(explanation) }}</p>
    </form>
    <slot v-if="refusal?.remedy" name="remedy" />
  </component>
</template>

<style scoped>
.fields {
  display: flex;
  flex-wrap: wrap;
  align-items: end;
  gap: var(--gap-2);
}

label {
  display: grid;
  gap: var(--gap-1);
}

.latency {
  width: 136px;
}

.values {
  width: 176px;
}
</style>
