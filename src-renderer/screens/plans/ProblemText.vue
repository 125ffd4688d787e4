<!-- A problem of the plan, below the field that it is about. -->
<script setup lang="ts">
import { translated } from '@shared/languages/translated'
import type { Problem } from '@shared/yaml/source'
import FixButtons from './FixButtons.vue'

defineProps<{ problem: Problem }>()
</script>

<template>
  <p>{{ translated(problem.message) }}<FixButtons :problem="problem" /></p>
</template>

<style scoped>
p {
  color: var(--warning);
  font-size: var(--text-small);
  line-height: 16px;
}
</style>
