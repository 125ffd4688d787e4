<!-- Shows a failed request: what happened, then what to do. -->
<script setup lang="ts">
import type { Failure } from '@shared/api/contract'
import { translated } from '@shared/languages/translated'
import { t } from '../i18n'
import NoticeBar from './NoticeBar.vue'

defineProps<{ failure: Failure; title?: string }>()
</script>

<template>
  <NoticeBar :title="title ?? (failure.code === 'busy' ? t.app.failure.busy : t.app.failure.title)">
    <p>{{ translated(failure.message) }}</p>
    <p v-if="failure.remedy" class="soft">{{ translated(failure.remedy) }}</p>
    <template #actions><slot /></template>
  </NoticeBar>
</template>
