<!-- Lists what is missing on this computer, or what would make results inaccurate, each with a remedy. -->
<script setup lang="ts">
import { translated } from '@shared/languages/translated'
import { t } from '../../i18n'
import NoticeBar from '../../parts/NoticeBar.vue'
import { doctor } from '../../stores/lists'
</script>

<template>
  <NoticeBar :title="doctor.isMissingSomething ? t.home.doctorTitle.missing : t.home.doctorTitle.busy">
    <dl class="facts">
      <template v-for="check in doctor.problems" :key="String(check.name)">
        <dt>{{ translated(check.name) }}</dt>
        <dd>
          <span class="soft">{{
            check.found === null ? t.home.doctorMissing : t.home.doctorFound(translated(check.found))
          }}</span>
          <span v-if="check.remedy" class="remedy">{{ translated(check.remedy) }}</span>
        </dd>
      </template>
    </dl>
    <template #actions>
      <button type="button" class="action" :disabled="doctor.isLoading" @click="doctor.load()">
        {{ t.home.checkAgain }}
      </button>
    </template>
  </NoticeBar>
</template>

<style scoped>
dl {
  margin-top: 4px;
}

dt {
  font-weight: 500;
}

.remedy {
  display: block;
}
</style>
