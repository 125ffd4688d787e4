<!-- The verdict of a system's last check-up and what it has left out, or else what to do first. -->
<script setup lang="ts">
import { computed } from 'vue'
import { grammar } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { verdictOf } from '@shared/checkup/document/weaknesses'
import { localTime } from '@shared/result/words/numbers'
import BlockView from '../../../document/BlockView.vue'
import { t } from '../../../i18n'
import { loaded } from '../../../stores/engine'
import { overview } from '../../../stores/overview'
import { systemPage } from '../../../stores/systemPage'

const say = t.overview.checkup

const { value: last } = loaded('checkup:result', () => {
  const id = overview.shown?.lastWhole
  return id && !overview.progress ? { checkup: id } : null
})
const goneSince = computed(() => (last.value ? overview.goneSince(last.value) : 0))
const gaps = computed(() => [...(last.value?.blind_spots ?? []), ...(last.value?.not_examined ?? [])])
const sentences = computed(() => [...new Set(gaps.value.map(({ sentence }) => translated(sentence)))])
</script>

<template>
  <template v-if="last">
    <h2>{{ grammar.labelled(say.last, localTime(last.started)) }}</h2>
    <BlockView :block="verdictOf(last, { isBrief: true })" />
    <p v-if="goneSince > 0">{{ say.goneSince(goneSince) }}</p>
    <p v-for="(why, i) in last.invalid" :key="i" class="caution">{{ translated(why) }}</p>
    <template v-if="sentences.length > 0">
      <h3>{{ say.notExamined }}</h3>
      <BlockView :block="{ kind: 'list', items: sentences }" />
    </template>
  </template>
  <template v-else-if="overview.progress || !overview.shown?.lastWhole">
    <p class="prose">{{ say.what }}</p>
    <p v-if="!overview.progress && systemPage.needsRequests" class="prose">{{ say.recordFirst }}</p>
    <p class="soft prose">{{ t.overview.legend }}</p>
  </template>
</template>
