<!-- What a run came to, as a sign, a word and a colour. Nothing else in the window is red. -->
<script setup lang="ts">
import { computed } from 'vue'
import { outcomeOf } from '@shared/result/runs'
import { t } from '../i18n'

const props = defineProps<{ run: Parameters<typeof outcomeOf>[0] }>()
const outcome = computed(() => outcomeOf(props.run))
</script>

<template>
  <span v-if="outcome" class="badge" :class="`tone-${outcome.tone}`">
    <span v-if="outcome.sign" aria-hidden="true">{{ outcome.sign }}</span
    ><span class="cut-off">{{ outcome.text }}</span>
  </span>
  <span v-else class="soft">{{ t.runs.notJudged }}</span>
</template>

<style scoped>
.badge {
  display: inline-flex;
  align-items: center;
  gap: 6px;
  max-width: 100%;
  height: 20px;
  padding: 0 8px;
  border-radius: 4px;
  background: var(--ground-of-tone);
  font-size: var(--text-tiny);
  font-weight: 700;
  letter-spacing: 0.03em;
  white-space: nowrap;
}
</style>
