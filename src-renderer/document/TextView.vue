<!-- Text of a document, with links to faults and moments. -->
<script setup lang="ts">
import { computed } from 'vue'
import { type Inline, plain, type RichText } from '@shared/result/document'
import { localTime } from '@shared/result/words/numbers'
import { t } from '../i18n'
import { useLinks } from './links'

const props = defineProps<{ text: RichText }>()
const links = useLinks()
const parts = computed<readonly Inline[]>(() =>
  typeof props.text === 'string' || !('length' in props.text) ? [props.text] : props.text,
)
</script>

<template>
  <template v-for="(part, i) in parts" :key="i">
    <template v-if="typeof part === 'string'">{{ part }}</template>
    <template v-else-if="part.kind === 'time'">{{ localTime(part.iso) }}</template>
    <button
      v-else-if="part.kind === 'fault' && links.fault"
      type="button"
      class="link one-line"
      :aria-label="t.result.openFault(part.id)"
      @click="links.fault(part.id)"
    >
      {{ part.id }}
    </button>
    <button
      v-else-if="part.kind === 'run' && links.run"
      type="button"
      class="link one-line mono"
      @click="links.run(part.id)"
    >
      {{ part.id }}
    </button>
    <button
      v-else-if="part.kind === 'moment' && links.moment"
      type="button"
      class="link one-line"
      :aria-label="t.result.showMoment(plain(part))"
      @click="links.moment(part.atMs)"
    >
      {{ plain(part) }}
    </button>
    <code v-else-if="part.kind === 'code'">{{ part.text }}</code>
    <strong v-else-if="part.kind === 'strong'">{{ part.text }}</strong>
    <span v-else-if="part.kind === 'note'" class="soft">{{ part.text }}</span>
    <span v-else-if="part.kind === 'tone'" :class="`tone-${part.tone}`">{{ part.text }}</span>
    <template v-else>{{ plain(part) }}</template>
  </template>
</template>

<style scoped>
[class^='tone-'] {
  white-space: nowrap;
}

code {
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}

strong {
  font-weight: 600;
}
</style>
