<!-- The steps before a run starts, each with the time it took. -->
<script setup lang="ts">
import { computed } from 'vue'
import { translated } from '@shared/languages/translated'
import { seconds } from '@shared/result/words/numbers'
import { live } from '../../stores/live'

const steps = computed(() => live.history.steps)
</script>

<template>
  <ol class="divided">
    <li
      v-for="step in steps"
      :key="step.startedAtMs"
      class="flexible gap-2 soft"
      :class="{ current: step.tookMs === null }"
    >
      <span class="sign" aria-hidden="true">{{ step.tookMs === null ? '›' : '✓' }}</span>
      <span class="grow">{{ translated(step.text) }}</span>
      <span class="soft">{{ seconds(step.tookMs ?? live.nowMs - step.startedAtMs) }}</span>
    </li>
  </ol>
</template>

<style scoped>
li {
  padding: 4px 0;
}

.current {
  color: var(--text);
  font-weight: 500;
}

.sign {
  width: 14px;
  text-align: center;
}
</style>
