<!-- For each request, its inner waits inside the outer ones. -->
<script setup lang="ts">
import { texts } from '@shared/languages'
import type { Waterfall } from '@shared/result/charts/waterfall'
import { waterfallsHtml } from '@shared/result/charts/waterfall-drawing'

defineProps<{ waterfalls: readonly Waterfall[] }>()
</script>

<template>
  <figure class="waits in-column gap-2">
    <!-- The function escapes all texts. -->
    <div v-html="waterfallsHtml(waterfalls).text" />
    <figcaption class="soft small">{{ texts.timeoutReport.waterfall.caption }}</figcaption>
  </figure>
</template>

<style scoped>
.waits {
  max-width: 1200px;
  user-select: text;
}

:deep(table) {
  width: 100%;
  border-collapse: collapse;
  line-height: 22px;
}

:deep(tbody) {
  border-top: 1px solid var(--line);
}

:deep(th),
:deep(td) {
  padding: 0 12px 0 0;
  text-align: left;
  vertical-align: top;
}

:deep(th) {
  font-weight: 600;
}

:deep(thead th),
:deep(small),
:deep(code) {
  color: var(--text-soft);
  font-size: var(--text-small);
}

:deep(tbody th),
:deep(.call) {
  overflow-wrap: anywhere;
}

:deep(.call) {
  width: 29%;
}

:deep(td:last-child) {
  width: 22%;
  padding-right: 0;
}

:deep(.call div) {
  display: flex;
}

:deep(.call [aria-hidden]) {
  color: var(--text-soft);
  white-space: pre;
}

:deep(.call ~ td span),
:deep(code),
:deep(small) {
  display: inline-block;
}

:deep(.bars) {
  position: relative;
  width: 25%;
  min-width: 160px;
}

:deep(.bars > svg) {
  position: absolute;
  top: 0;
  width: calc(100% - 24px);
  height: 100%;
  overflow: visible;
}

:deep(text) {
  fill: var(--text-soft);
  font-size: var(--text-tiny);
}

:deep(.outlasts) {
  color: var(--not-held);
  font-weight: 600;
}
</style>
