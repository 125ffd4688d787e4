<!-- One configuration of an incident, with a button that runs it and the verdict of its last run. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { ScenarioEntry } from '@shared/api/contract'
import { grammar, words } from '@shared/languages'
import { headlineOf, invalidText } from '@shared/result/outcome'
import { clock, localTime } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import VerdictBadge from '../../parts/VerdictBadge.vue'
import { isAsExpected } from '../../stores/lists'
import { live } from '../../stores/live'
import { navigation } from '../../stores/navigation'
import { planner } from '../../stores/planner'
import { result } from '../../stores/result'

const props = defineProps<{ configuration: ScenarioEntry['configurations'][number]; title: string }>()

const outcome = computed(() => {
  const { last } = props.configuration
  if (!last) return t.scenarios.never
  const when = t.scenarios.last(localTime(last.started))
  const isExpected = isAsExpected(props.configuration)
  if (last.invalid.length > 0) return `${invalidText(last)} ${when}`
  return isExpected === null
    ? when
    : grammar.clauses([when, isExpected ? t.scenarios.asExpected : t.scenarios.notAsExpected])
})
const which = computed(() => t.scenarios.which[props.configuration.which])

async function run(): Promise<void> {
  if (await live.start(props.configuration.plan)) navigation.go('live')
}

function edit(): void {
  planner.openExample(`${props.title} (${which.value.toLowerCase()})`, props.configuration.text)
  navigation.go('plans')
}

function open(): void {
  const { last } = props.configuration
  if (!last) return
  if (last.end === 'RUNNING') navigation.go('live')
  else void result.open(last.run)
}
</script>

<template>
  <section :aria-label="which" :data-configuration="configuration.which">
    <div class="head in-row gap-3">
      <strong>{{ which }}</strong>
      <span class="grow">{{ configuration.what }}</span>
      <span class="soft small">{{ clock(configuration.durationMs) }}</span>
      <button
        type="button"
        class="action"
        :disabled="!live.canStart"
        :aria-label="t.scenarios.runNamed(which.toLowerCase(), title)"
        @click="run()"
      >
        {{ t.scenarios.run }}
      </button>
    </div>
    <p class="soft small last in-row gap-2">
      <VerdictBadge v-if="configuration.last?.verdict" :run="configuration.last" />
      {{ outcome }} ·
      {{ t.scenarios.wanted(words.headlines[headlineOf({ verdict: configuration.wanted, valid: true })]) }}
      <button v-if="configuration.last" type="button" class="action quiet inline" @click="open()">
        {{ t.scenarios.open }}
      </button>
    </p>
    <details>
      <summary class="small">{{ t.scenarios.plan }}</summary>
      <button type="button" class="action" @click="edit()">{{ t.scenarios.edit }}</button>
      <pre tabindex="0">{{ configuration.text }}</pre>
    </details>
  </section>
</template>

<style scoped>
section {
  padding: var(--gap-2) 0;
}

.head strong {
  width: 40px;
}

.last {
  padding-left: 52px;
}

details {
  padding-left: 52px;
}

summary {
  color: var(--accent);
  cursor: pointer;
}

pre {
  max-height: 320px;
  overflow: auto;
  line-height: 18px;
}
</style>
