<!-- The runs and studies that wait for their turn or are beginning, each with its Cancel button. -->
<script setup lang="ts">
import { computed } from 'vue'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { t } from '../i18n'
import { queue } from '../stores/queue'
import NoticeBar from './NoticeBar.vue'

const { steps } = texts.studies.progress
const shown = computed(() => queue.entries.filter(({ isShown, progress }) => isShown || progress !== null))
</script>

<template>
  <NoticeBar v-if="shown.length > 0" :title="t.app.queue.title" tone="plain">
    <ol>
      <li v-for="{ id, key, title, waiting, progress, isCanceled } in shown" :key="id" class="in-row gap-3">
        <strong class="cut-off">{{ title }}</strong>
        <span class="grow soft" :class="{ 'cut-off': progress }">{{
          isCanceled ? steps.stopping : translated(progress ?? waiting ?? steps.starting)
        }}</span>
        <button
          type="button"
          class="action rigid"
          :disabled="isCanceled"
          :aria-label="t.app.queue.cancelOne(title)"
          @click="queue.cancel(key)"
        >
          {{ t.app.queue.cancel }}
        </button>
      </li>
    </ol>
  </NoticeBar>
</template>

<style scoped>
ol {
  max-height: 140px;
  margin: 0;
  padding: 0;
  overflow-y: auto;
}

li {
  padding: 2px;
}

strong {
  max-width: 40%;
  font-weight: 500;
}
</style>
