<!-- One section of the list of all that a description runs. -->
<script setup lang="ts">
import type { Disclosure } from '@shared/descriptions/disclosure'
import { translated } from '@shared/languages/translated'
import { t } from '../i18n'

defineProps<{ part: Disclosure[number] }>()
</script>

<template>
  <section>
    <h2>{{ t.systems.trust.sections[part.section] }}</h2>
    <div v-for="(item, index) in part.items" :key="index" class="item">
      <code><b>{{ item.name }}:</b> {{ item.text }}</code>
      <span v-if="item.note" class="soft"> ({{ translated(item.note) }})</span>
      <pre v-if="item.lines">{{ item.lines.join('\n') }}</pre>
    </div>
  </section>
</template>

<style scoped>
.item {
  margin-top: var(--gap-1);
  padding-left: var(--gap-3);
}

pre {
  margin-top: var(--gap-1);
  padding-left: var(--gap-3);
  border-left: 2px solid var(--line-strong);
}
</style>
