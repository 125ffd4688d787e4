<!-- Shown when the engine stops or has ended unexpectedly: the cause, the log, and a button that restarts it. -->
<script setup lang="ts">
import { computed } from 'vue'
import { t } from '../i18n'
import { engine } from '../stores/engine'
import NoticeBar from './NoticeBar.vue'

const cause = computed(() => {
  const status = engine.status
  if (!status?.pid) return t.app.engine.goneStart
  if (status.signal) return t.app.engine.goneSignal(status.pid, status.signal)
  return t.app.engine.goneCode(status.pid, status.code)
})
</script>

<template>
  <NoticeBar v-if="engine.isStopping" :title="t.app.engine.closing" tone="plain">
    <p class="soft">{{ t.app.engine.closingWhat }}</p>
  </NoticeBar>
  <NoticeBar v-else-if="engine.isGone && engine.status" :title="t.app.engine.goneTitle">
    <p>{{ cause }} {{ t.app.engine.goneWhat }}</p>
    <pre v-if="engine.status.lastLines.length > 0">{{ engine.status.lastLines.slice(-4).join('\n') }}</pre>
    <p class="soft small">{{ t.app.engine.log(engine.status.logPath) }}</p>
    <template #actions>
      <button type="button" class="action primary" :disabled="engine.isRestarting" @click="engine.restart()">
        {{ engine.isRestarting ? t.app.engine.restarting : t.app.engine.restart }}
      </button>
    </template>
  </NoticeBar>
</template>

<style scoped>
pre {
  margin: 4px 0;
  white-space: pre-wrap;
}
</style>
