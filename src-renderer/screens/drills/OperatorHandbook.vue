<!-- The handbook of an operator: how to recognise each cause, and what to do about it. -->
<script setup lang="ts">
import { grammar, words } from '@shared/languages'
import type { Capability } from '@shared/plan/capabilities'
import { causesFor } from '@shared/run/drills/drill'
import type { Cause } from '@shared/vocabulary/diagnosis'
import type { ServiceCause } from '@shared/vocabulary/drills'
import { t } from '../../i18n'

const props = defineProps<{ capabilities: readonly Capability[] }>()

const anywhere = { nodes: [t.drills.handbook.node], links: [t.drills.handbook.link], detail: null }
/** The texts have spaces around names such as n2. Chinese words need none. */
const remedyOf = (cause: Cause): string =>
  grammar.sentences(words.remedies[cause](anywhere)).replaceAll(/(?<=\p{Script=Han}) (?=\p{Script=Han})/gu, '')
const entries = causesFor(props.capabilities).map((cause) => ({
  cause,
  name: words.diagnosis.causes[cause],
  ...(props.capabilities.includes('services')
    ? t.drills.ofServices.handbook[cause as ServiceCause]
    : { signs: t.drills.handbook.signs[cause as Cause], remedy: remedyOf(cause as Cause) }),
}))
</script>

<template>
  <dl class="facts grow small" tabindex="0" :aria-label="t.drills.looks.handbook">
    <template v-for="{ cause, name, signs, remedy } in entries" :key="cause">
      <dt>{{ name }}</dt>
      <dd>
        <p>{{ signs }}</p>
        <p class="soft">{{ remedy }}</p>
      </dd>
    </template>
  </dl>
</template>

<style scoped>
dl {
  grid-template-columns: 84px minmax(0, 1fr);
  gap: var(--gap-2) var(--gap-3);
  overflow-y: auto;
  line-height: 17px;
  user-select: text;
}

dt {
  font-weight: 600;
}
</style>
