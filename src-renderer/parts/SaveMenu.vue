<!-- Saves a report in one of its formats. -->
<script setup lang="ts" generic="F extends ReportFormat">
import { type ReportFormat, reportFormats } from '@shared/result/formats'
import { t } from '../i18n'
import { engine } from '../stores/engine'
import { notice } from '../stores/notice'
import MenuBox from './MenuBox.vue'

defineProps<{ formats: readonly F[] }>()
const emit = defineEmits<{ save: [format: F] }>()
</script>

<template>
  <MenuBox
    align="end"
    :items="formats.map((format) => ({ text: reportFormats[format].name, run: () => emit('save', format) }))"
  >
    <button type="button" class="action" :disabled="notice.isSaving || engine.isGone">
      {{ notice.isSaving ? t.result.saving : t.result.save }}
    </button>
  </MenuBox>
</template>
