<!-- The open, accepted and gone weaknesses of a system with one choice of settings. -->
<script setup lang="ts">
import { computed } from 'vue'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import type { KnownWeakness, WeaknessList } from '@shared/checkup/history/history'
import { localTime } from '@shared/result/words/numbers'
import { checkup } from '../../stores/checkup'
import CheckAgain from '../checkup/CheckAgain.vue'

/** `hasSiblings`: the system was also checked with other settings */
const props = defineProps<{ list: WeaknessList; hasSiblings: boolean }>()

const say = texts.recheck.list
const open = computed(() => props.list.weaknesses.filter(({ state }) => state === 'open').map(({ id }) => id))

function stateOf({ state, weakness }: KnownWeakness): string {
  const word = say.states[state]
  return weakness.confirmed ? word : texts.grammar.noted(word, texts.checkupReport.weakness.unconfirmed)
}

const toneOf = ({ state }: KnownWeakness): string =>
  state === 'open' ? 'tone-bad' : state === 'gone' ? 'tone-good' : 'soft'

const timesOf = ({ first_seen, last_seen }: KnownWeakness): string =>
  texts.grammar.lines([
    texts.grammar.labelled(say.first, localTime(first_seen.started)),
    texts.grammar.labelled(say.last, localTime(last_seen.started)),
  ])
</script>

<template>
  <p v-if="list.set.length > 0" class="soft small mono">{{ list.set.join(', ') }}</p>
  <p v-else-if="hasSiblings" class="soft small">{{ say.usualSettings }}</p>
  <ul>
    <li v-for="one in list.weaknesses" :key="one.id">
      <p class="in-row gap-2">
        <strong class="small grow" :class="toneOf(one)">{{ stateOf(one) }}</strong>
        <CheckAgain v-if="one.state === 'open'" :of="list" :ids="[one.id]" is-small />
      </p>
      <button
        type="button"
        class="title"
        :title="timesOf(one)"
        @click="checkup.open((one.ended ?? one.last_seen).checkup)"
      >
        {{ translated(one.weakness.title) }}
      </button>
    </li>
  </ul>
  <CheckAgain v-if="open.length > 1" :of="list" :ids="open" />
</template>

<style scoped>
li {
  padding: 0 var(--gap-2) var(--gap-2) 0;
}

.title {
  text-align: left;
}

.title:hover {
  text-decoration: underline;
}
</style>
