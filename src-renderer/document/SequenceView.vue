<!-- A sequence diagram of the calls of one request. -->
<script setup lang="ts">
import type { Sequence } from '@shared/result/charts/sequence'
import { sequenceHtml } from '@shared/result/charts/sequence-drawing'

defineProps<{ sequence: Sequence }>()
</script>

<template>
  <!-- The function escapes all texts. -->
  <div class="calls" v-html="sequenceHtml(sequence).text" />
</template>

<style scoped>
.calls {
  max-width: 1200px;
  overflow-x: auto;
  line-height: 22px;
  user-select: text;
}

:deep(table) {
  width: 100%;
  border-collapse: collapse;
}

:deep(caption) {
  padding-bottom: 4px;
  font-weight: 600;
  text-align: left;
}

:deep(th),
:deep(td) {
  padding: 0 6px;
  text-align: left;
  vertical-align: top;
}

:deep(th) {
  font-size: var(--text-small);
  font-weight: 600;
}

:deep(code) {
  overflow-wrap: anywhere;
}

:deep(svg) {
  display: block;
  fill: currentColor;
}

:deep(.at) {
  width: 1%;
  color: var(--text-soft);
  text-align: right;
  white-space: nowrap;
}

:deep(.lanes) {
  position: relative;
  width: 1%;
}

:deep(.lanes svg) {
  position: absolute;
  top: 0;
  width: calc(100% - 12px);
  height: 100%;
}

:deep(.broken) {
  background: var(--not-held-ground);
  color: var(--not-held);
  font-weight: 600;
}

:deep(.heading) {
  background: var(--raised);
  font-weight: 600;
}

:deep(.folded) {
  color: var(--text-soft);
}
</style>
