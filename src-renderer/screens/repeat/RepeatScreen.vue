<!-- The result of a repeat: how often the plan held, and its runs. -->
<script setup lang="ts">
import { computed } from 'vue'
import { repeatFormatNames } from '@shared/result/formats'
import { describeRepeat } from '@shared/result/studies/repeat'
import DocumentView from '../../document/DocumentView.vue'
import { t } from '../../i18n'
import EmptyState from '../../parts/EmptyState.vue'
import FailureNotice from '../../parts/FailureNotice.vue'
import RunLabels from '../../parts/RunLabels.vue'
import SaveMenu from '../../parts/SaveMenu.vue'
import { navigation } from '../../stores/navigation'
import { repeat } from '../../stores/repeat'
import { runs } from '../../stores/runs'

const document = computed(() => (repeat.model === null ? null : describeRepeat(repeat.model)))
const entry = computed(() => runs.runs.find(({ run }) => run === repeat.model?.result.repeat))
</script>

<template>
  <div>
    <DocumentView v-if="document" class="result" :document="document">
      <template #labels><RunLabels v-if="entry" :run="entry" /></template>
      <template #actions><SaveMenu :formats="repeatFormatNames" @save="repeat.save" /></template>
    </DocumentView>
    <FailureNotice v-else-if="repeat.failure" :failure="repeat.failure"
      ><button type="button" class="action" @click="navigation.go('runs')">
        {{ t.result.back }}
      </button></FailureNotice
    >
    <EmptyState v-else-if="!repeat.isLoading" :title="t.repeat.empty"
      ><button type="button" class="action" @click="navigation.go('runs')">{{ t.result.back }}</button></EmptyState
    >
  </div>
</template>

<style scoped>
.result {
  height: 100%;
}
</style>
