<!-- One weakness: what was seen, its picture, the log line and the remedy. It can be checked again, or accepted. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { grammar, texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { symptomOf } from '@shared/checkup/document/entries'
import { evidenceOf } from '@shared/checkup/document/evidence'
import { weaknessFacts } from '@shared/checkup/overview/details'
import type { Entry } from '@shared/checkup/overview/entries'
import { localTime } from '@shared/result/words/numbers'
import BlockView from '../../../document/BlockView.vue'
import TextView from '../../../document/TextView.vue'
import { t } from '../../../i18n'
import { checkup } from '../../../stores/checkup'
import { loaded } from '../../../stores/engine'
import { overview } from '../../../stores/overview'
import { ownSystems } from '../../../stores/ownSystems'
import { result } from '../../../stores/result'
import CheckAgain from '../../checkup/CheckAgain.vue'
import AcceptForm from './AcceptForm.vue'

const props = defineProps<{ entry: Exclude<Entry, { kind: 'question' }> }>()

const say = t.overview.weakness
const known = computed(() => (props.entry.kind === 'known' ? props.entry.known : null))
const weakness = computed(() => (props.entry.kind === 'known' ? props.entry.known.weakness : props.entry.weakness))
const isStanding = computed(() => props.entry.state === 'open' || props.entry.state === 'accepted')
const isAccepting = ref(false)

const { value: model, failure } = loaded('run:result', () => weakness.value && { run: weakness.value.run })
const { value: source } = loaded('checkup:result', () => known.value && { checkup: known.value.last_seen.checkup })
const { value: newest } = loaded('checkup:result', () =>
  overview.shown?.last ? { checkup: overview.shown.last } : null,
)

const evidence = computed(() => (weakness.value && model.value ? evidenceOf(weakness.value, model.value) : []))

/** What the last look at it has shown; null = nobody has asked. */
const answer = computed(() => {
  const { id, ended, state } = known.value ?? {}
  if (overview.progress?.result.subject.again?.some((one) => one.weakness === id))
    return { text: say.checking, tone: 'open' }
  if (ended) {
    const text = say.answer(t.overview.states[props.entry.state], localTime(ended.started))
    return { text, sentence: translated(ended.sentence), tone: state === 'gone' ? 'good' : 'open' }
  }
  const asked = newest.value?.earlier?.find((one) => one.id === id && one.is_asked)
  if (!asked) return null
  const text = say.answer(texts.recheck.answers[asked.answer], localTime(newest.value!.started))
  if (asked.answer === 'still-there') return { text, tone: 'bad' }
  return {
    text,
    sentence: grammar.sentences([asked.sentence, ...(newest.value!.invalid ?? [])].map(translated)),
    tone: 'open',
  }
})
</script>

<template>
  <header class="flexible wrap">
    <h2 class="grow">{{ translated(entry.title) }}</h2>
    <div v-if="known && isStanding" class="flexible gap-2 rigid">
      <template v-if="ownSystems.file">
        <button
          v-if="entry.state === 'accepted'"
          type="button"
          class="action"
          :disabled="!ownSystems.isValid"
          @click="overview.accept(known, null)"
        >
          {{ say.reopen }}
        </button>
        <button
          v-else
          type="button"
          class="action"
          :disabled="!ownSystems.isValid"
          :aria-expanded="isAccepting"
          @click="isAccepting = !isAccepting"
        >
          {{ say.accept }}
        </button>
      </template>
      <CheckAgain v-if="!overview.progress" class="primary" :of="overview.shown!" :ids="[known.id]" />
    </div>
    <p v-if="weakness" class="about flexible wrap soft small">
      <TextView v-if="isStanding || !known" :text="symptomOf(weakness)" />
      <span v-if="known">{{ say.seen(localTime(known.last_seen.started)) }}</span>
      <button v-if="model" type="button" class="link" @click="result.open(weakness.run)">{{ say.openRun }}</button>
    </p>
  </header>
  <AcceptForm v-if="isAccepting && entry.state === 'open'" :known="known!" @done="isAccepting = false" />
  <p v-if="answer" class="answer" :class="`tone-${answer.tone}`" role="status">
    <strong>{{ answer.text }}</strong> <span>{{ answer.sentence }}</span>
    <button v-if="known?.ended" type="button" class="link" @click="checkup.open(known.ended.checkup)">
      {{ t.overview.checkup.open }}
    </button>
  </p>
  <p v-if="weakness?.accepted !== undefined" class="selectable">
    {{ grammar.labelled(t.overview.states.accepted, weakness.accepted) }}
  </p>
  <template v-if="weakness">
    <h3 v-if="known?.ended">{{ say.before }}</h3>
    <p class="prose selectable" :class="{ soft: known?.ended }">{{ translated(weakness.sentence) }}</p>
    <BlockView v-for="(block, i) in evidence" :key="i" :block="block" />
    <p v-if="failure?.code === 'not-found'" class="soft small">{{ say.noRun }}</p>
    <BlockView :block="weaknessFacts(weakness, known ? source : (overview.progress?.result ?? null))" />
  </template>
  <p v-else class="soft">{{ say.pending }}</p>
</template>

<style scoped>
header,
.about {
  column-gap: var(--gap-3);
}

.about {
  width: 100%;
}

.answer {
  padding: 6px 12px;
  border-radius: var(--radius);
  background: var(--ground-of-tone);
}

.answer span {
  margin-right: var(--gap-2);
  color: var(--text);
}
</style>
