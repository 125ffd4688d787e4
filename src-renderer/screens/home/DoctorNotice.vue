<!-- One problem of this computer: what was found, and what to do. -->
<script setup lang="ts">
import { translated } from '@shared/languages/translated'
import { t } from '../../i18n'
import NoticeBar from '../../parts/NoticeBar.vue'
import { doctor } from '../../stores/lists'

defineProps<{ check: (typeof doctor.problems)[number] }>()
</script>

<template>
  <NoticeBar :title="translated(check.problem ?? check.name)">
    <p v-if="check.found !== null" class="soft">{{ t.home.doctorFound(translated(check.found)) }}</p>
    <p v-if="check.remedy">{{ translated(check.remedy) }}</p>
    <template #actions>
      <button type="button" class="action" :disabled="doctor.isLoading" @click="doctor.load()">
        {{ t.home.checkAgain }}
      </button>
    </template>
  </NoticeBar>
</template>
