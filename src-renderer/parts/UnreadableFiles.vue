<!-- Lists files that could not be read, each with the reason. Shows nothing if there are none. -->
<script setup lang="ts">
import type { UnreadableFile } from '@shared/api/contract'
import { translated } from '@shared/languages/translated'
import { t } from '../i18n'
import NoticeBar from './NoticeBar.vue'

defineProps<{ files: readonly UnreadableFile[]; isLoading: boolean }>()
defineEmits<{ reload: [] }>()
</script>

<template>
  <NoticeBar v-if="files.length > 0" :title="t.app.unreadable.title(files.length)">
    <dl>
      <template v-for="{ file, reason } in files" :key="file">
        <dt class="mono">{{ file }}</dt>
        <dd>{{ translated(reason) }}</dd>
      </template>
    </dl>
    <p class="soft">{{ t.app.unreadable.remedy(files.length) }}</p>
    <template #actions>
      <button type="button" class="action" :disabled="isLoading" @click="$emit('reload')">
        {{ t.app.unreadable.reload }}
      </button>
    </template>
  </NoticeBar>
</template>

<style scoped>
dd {
  margin-bottom: 4px;
  white-space: pre-line;
}
</style>
