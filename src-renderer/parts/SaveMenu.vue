<!-- Saves a report in one of its formats. -->
<script setup lang="ts" generic="F extends ReportFormat">
import { filmWords } from '@shared/languages'
import { type ReportFormat, reportFormats } from '@shared/result/formats'
import { t } from '../i18n'
import { engine } from '../stores/engine'
import { notice } from '../stores/notice'
import MenuBox from './MenuBox.vue'

defineProps<{ formats: readonly F[] }>()
const emit = defineEmits<{ save: [format: F] }>()
const nameOf = (format: F): string => (format === 'film' ? filmWords.film : reportFormats[format].name)
</script>

<template>
  <MenuBox align="end" :items="formats.map((format) => ({ text: nameOf(format), run: () => emit('save', format) }))">
    <button type="button" class="action" :disabled="notice.isSaving || engine.isGone">
      {{ notice.isSaving ? t.result.saving : t.result.save }}
    </button>
  </MenuBox>
</template>
