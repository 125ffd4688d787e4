<!-- The events of the run, newest first. -->
<script setup lang="ts">
import { computed } from 'vue'
import { clock, seconds } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import PanelBox from '../../parts/PanelBox.vue'
import { live } from '../../stores/live'

const SHOWN_MAX = 200
const lines = computed(() => live.history.log.slice(-SHOWN_MAX).reverse())
/** A drill has one way to write times: that of its clock. */
const timeOf = (atMs: number): string => (live.isDrill ? clock(atMs) : seconds(atMs, 2))
</script>

<template>
  <PanelBox :title="t.live.log" fill class="log rigid">
    <ol v-if="lines.length > 0" class="grow selectable small" tabindex="0" :aria-label="t.live.log">
      <li v-for="line in lines" :key="line.key" class="flexible gap-2">
        <span class="time rigid soft">{{ line.atMs < 0 ? '' : timeOf(line.atMs) }}</span>
        <span class="source mono rigid soft">{{ line.source }}</span>
        <span class="grow">{{ line.text }}</span>
      </li>
    </ol>
    <p v-else class="soft">{{ t.live.logEmpty }}</p>
  </PanelBox>
</template>

<style scoped>
.log {
  height: max(96px, 22%);
}

.log :deep(header) {
  margin-bottom: 2px;
}

ol {
  overflow-y: auto;
  line-height: 16px;
}

.time {
  width: 52px;
  text-align: right;
}

.source {
  width: 72px;
  overflow-wrap: anywhere;
}
</style>
