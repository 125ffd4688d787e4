<!-- All recorded runs and studies. A row opens its result, and selected ones can be compared or deleted. -->
<script setup lang="ts">
import { computed, onMounted, ref, watch, watchEffect } from 'vue'
import { COMPARED_MAX } from '@shared/result/charts/chart'
import { everyRun, type ListEntry } from '@shared/result/runs'
import { count } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import EmptyState from '../../parts/EmptyState.vue'
import FailureNotice from '../../parts/FailureNotice.vue'
import { checkup } from '../../stores/checkup'
import { comparison } from '../../stores/comparison'
import { engine } from '../../stores/engine'
import { live } from '../../stores/live'
import { navigation } from '../../stores/navigation'
import { result } from '../../stores/result'
import { runs } from '../../stores/runs'
import { sideBySide } from '../../stores/sideBySide'
import DeleteDialog from './DeleteDialog.vue'
import RunFilters from './RunFilters.vue'
import RunTable from './RunTable.vue'

const RELOAD_MS = 2_000

const isDeleting = ref(false)
const deleted = ref<string | null>(null)

onMounted(() => {
  if (engine.status?.state === 'running') void runs.load()
})

/** Loads the key figures that the engine calculates after an update. It pauses during a run. */
watchEffect((onCleanup) => {
  if (!runs.isIncomplete || live.isRunning || engine.isGone) return
  const timer = setTimeout(() => void runs.load(), RELOAD_MS)
  onCleanup(() => clearTimeout(timer))
})

watch(() => checkup.isMeasuring || comparison.isMeasuring, runs.load)

/** A study that another process measures has no screen here, so its runs are shown. */
function open({ run, end, study }: ListEntry): void {
  if (end !== 'RUNNING') void result.open(run)
  else if (!study) navigation.go('live')
  else if (checkup.progress?.study === run) navigation.go('checkup')
  else if (comparison.progress?.study === run) navigation.go('compare')
  else runs.unfold(run, true)
}

/** Runs and repeats can be compared, or two check-ups. */
const canCompare = computed(() => {
  const chosen = runs.allSelected
  if (chosen.length < 2 || chosen.length > COMPARED_MAX || chosen.some(({ end }) => end === 'RUNNING')) return false
  const areCheckups = chosen.length === 2 && chosen.every(({ study }) => study?.kind === 'checkup')
  return areCheckups || chosen.every(({ study }) => !study)
})
const canDelete = computed(() => runs.selected.length > 0 && !engine.isGone)
const selection = computed(() => {
  const [all, shown] = [runs.allSelected.length, runs.selected.length]
  if (all === 0) return deleted.value ?? t.runs.selectHint(COMPARED_MAX)
  return [
    t.runs.selected(count(all)),
    ...(shown < all ? [t.runs.hidden(count(all - shown))] : []),
    ...(canCompare.value ? [] : [t.runs.selectHint(COMPARED_MAX)]),
  ].join(' · ')
})
</script>

<template>
  <div class="listing runs">
    <header>
      <h1>{{ t.runs.title }}</h1>
      <p class="soft one-line" role="status">
        {{
          runs.found.length === runs.runs.length
            ? t.runs.count(count(runs.runs.length))
            : t.runs.found(count(runs.found.length), count(runs.runs.length))
        }}
      </p>
    </header>
    <RunFilters v-if="runs.runs.length > 0" />
    <FailureNotice v-if="runs.failure && !engine.isGone" :failure="runs.failure">
      <button type="button" class="action" @click="runs.load()">{{ t.app.retry }}</button>
    </FailureNotice>
    <EmptyState v-if="runs.isKnown && runs.runs.length === 0" :title="t.runs.empty" :text="t.runs.emptyText">
      <button type="button" class="action primary" @click="navigation.go('plans')">{{ t.app.choosePlan }}</button>
    </EmptyState>
    <EmptyState v-else-if="runs.isKnown && runs.found.length === 0" :title="t.runs.nothing">
      <button type="button" class="action" @click="runs.filter = { ...everyRun }">{{ t.runs.showAll }}</button>
    </EmptyState>
    <RunTable v-else-if="runs.runs.length > 0" @open="open" @delete="isDeleting = canDelete" />
    <footer v-if="runs.runs.length > 0" class="in-row gap-2 rigid">
      <span class="grow soft" role="status">{{ selection }}</span>
      <button
        type="button"
        class="action"
        :disabled="!canCompare"
        @click="sideBySide.open(runs.allSelected.map(({ run }) => run))"
      >
        {{ t.runs.compare }}
      </button>
      <button type="button" class="action" :disabled="!canDelete" @click="isDeleting = true">
        {{ t.runs.delete }}…
      </button>
    </footer>
    <DeleteDialog v-model:open="isDeleting" @deleted="deleted = $event" />
  </div>
</template>

<style scoped>
.runs {
  overflow: hidden;
}
</style>
