<!-- The tags and the note of a run on one line, with a button that edits them. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { RunSummary } from '@shared/run/run-summary'
import { t } from '../i18n'
import { runs } from '../stores/runs'

const props = defineProps<{ run: RunSummary }>()
const label = computed(() => (props.run.note || props.run.tags.length > 0 ? t.runs.change : t.runs.add))
</script>

<template>
  <span class="labels in-row gap-2 small">
    <span v-for="tag in run.tags" :key="tag" class="tag rigid cut-off">{{ tag }}</span>
    <span v-if="run.note" class="note cut-off soft" :title="run.note">{{ run.note }}</span>
    <button type="button" class="link rigid" :aria-label="`${label}: ${run.title}`" @click.stop="runs.edited = run">
      {{ label }}
    </button>
  </span>
</template>

<style scoped>
.labels {
  min-width: 0;
  line-height: 16px;
}

.tag {
  max-width: 160px;
  padding: 0 6px;
  border-radius: 8px;
  box-shadow: inset 0 0 0 1px var(--line-strong);
}
</style>
