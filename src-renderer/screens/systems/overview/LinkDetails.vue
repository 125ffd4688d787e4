<!-- One link: its weaknesses, its calls and their waterfall. Its timeout can be compared, and it can be broken. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { callerOf } from '@shared/call-by-call/settings'
import { callsTable, linkWaterfalls } from '@shared/checkup/overview/details'
import type { Entry } from '@shared/checkup/overview/entries'
import { localTime } from '@shared/result/words/numbers'
import BlockView from '../../../document/BlockView.vue'
import { t } from '../../../i18n'
import MenuBox from '../../../parts/MenuBox.vue'
import { loaded } from '../../../stores/engine'
import { live } from '../../../stores/live'
import { overview } from '../../../stores/overview'
import { ownSystems } from '../../../stores/ownSystems'
import { result } from '../../../stores/result'
import { systemPage } from '../../../stores/systemPage'
import { placeLabel } from '../../live/placeMenu'
import ValueComparison from '../../result/ValueComparison.vue'
import { startWithValues } from '../../plans/start'
import type { UseSystem } from '../actions'
import EditServices from '../EditServices.vue'
import { breakingPlan, actionsOnLink } from './breaking'
import EntryButton from './EntryButton.vue'

const props = defineProps<{ link: string; entries: readonly Entry[]; use: UseSystem }>()

const say = t.overview.link
const isComparing = ref(false)
const measured = computed(() => overview.shown?.links.find(({ link }) => link === props.link))
const { value: model } = loaded('run:result', () => (measured.value ? { run: measured.value.run } : null))
const timeouts = computed(() => model.value?.report.timeouts)

const faults = computed(() =>
  actionsOnLink(props.link, systemPage.description!).map((fault) => ({
    text: t.live.actions[fault.label],
    run() {
      const set = overview.shown?.set ?? []
      props.use(({ reference, description }) =>
        startWithValues(breakingPlan(reference, description!, props.link, fault), reference, set),
      )
    },
  })),
)
</script>

<template>
  <header class="flexible gap-3">
    <div class="grow">
      <h2>{{ placeLabel(link) }}</h2>
      <p v-if="measured" class="flexible gap-3 soft small">
        {{ say.measured(localTime(measured.started)) }}
        <button type="button" class="link one-line" @click="result.open(measured.run)">
          {{ t.overview.weakness.openRun }}
        </button>
      </p>
    </div>
    <div class="flexible gap-2 rigid">
      <button
        v-if="timeouts"
        type="button"
        class="action"
        :aria-expanded="isComparing"
        @click="isComparing = !isComparing"
      >
        {{ say.compare }}
      </button>
      <MenuBox align="end" :items="faults">
        <button type="button" class="action" :disabled="!live.canStart">{{ say.break }}</button>
      </MenuBox>
    </div>
  </header>
  <ValueComparison
    v-if="isComparing && timeouts"
    :key="`${measured!.run} ${ownSystems.file?.version}`"
    :run="measured!.run"
    :timeouts="timeouts"
    :link="link"
  >
    <template v-if="ownSystems.file" #remedy>
      <div class="remedy"><EditServices :first="callerOf(link)" /></div>
    </template>
  </ValueComparison>
  <ul v-if="entries.length > 0">
    <li v-for="entry in entries" :key="entry.key"><EntryButton :entry="entry" /></li>
  </ul>
  <BlockView v-if="measured" :block="callsTable(measured)" />
  <p v-else class="soft">{{ say.notMeasured }}</p>
  <BlockView v-for="(block, i) in timeouts ? linkWaterfalls(link, timeouts) : []" :key="i" :block="block" />
</template>

<style scoped>
.remedy {
  margin-top: var(--gap-2);
}
</style>
