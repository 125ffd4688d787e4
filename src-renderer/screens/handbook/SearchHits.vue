<!-- The sections that a search has found, each with an excerpt. -->
<script setup lang="ts">
import type { Hit } from '../../handbook/search'
import { t } from '../../i18n'
import { handbook } from '../../stores/handbook'
import { folderName } from './folders'

defineProps<{ hits: Hit[] }>()
</script>

<template>
  <p v-if="hits.length === 0" class="soft" role="status">{{ t.handbook.nothing }}</p>
  <ol v-else :aria-label="t.handbook.hits">
    <li v-for="hit in hits" :key="`${hit.name}#${hit.anchor}`">
      <button type="button" class="in-column" @click="handbook.open(hit.name, hit.anchor)">
        <span class="soft small">{{ folderName(hit.folder) }}{{ hit.heading === null ? '' : ` › ${hit.title}` }}</span>
        <strong>{{ hit.heading ?? hit.title }}</strong>
        <span class="prose">
          <component :is="isFound ? 'mark' : 'span'" v-for="({ text, isFound }, i) in hit.excerpt" :key="i">{{
            text
          }}</component>
        </span>
      </button>
    </li>
  </ol>
</template>

<style scoped>
ol {
  margin: calc(-1 * var(--gap-2));
}

button {
  width: 100%;
  padding: var(--gap-2);
  border-radius: var(--radius);
  overflow-wrap: anywhere;
}

button:hover {
  background: var(--raised);
}

strong {
  color: var(--accent);
  font-size: 14px;
  font-weight: 600;
}

mark {
  background: var(--selected);
  color: inherit;
  font-weight: 600;
}
</style>
