<!--
  The faults of the plan as bars. Bars can be dragged, resized, and moved with the keyboard: arrows by 100 ms, with Shift by 1 s, with
  Ctrl the end. Repeated and random faults show where they will be, and are changed in their entry.
-->
<script setup lang="ts">
import { computed, nextTick, ref, useTemplateRef } from 'vue'
import type { FaultBar } from '@shared/plan/editing/preview'
import { movedFault } from '@shared/plan/editing/timeline-edit'
import { moment } from '@shared/result/words/numbers'
import { GUTTER_PX } from '../../charts/axis'
import TimeStack from '../../charts/TimeStack.vue'
import { t } from '../../i18n'
import { descriptions } from '../../stores/descriptions'
import { planner } from '../../stores/planner'
import DropLane from './DropLane.vue'
import { textPx } from './labels'
import PlanLane from './PlanLane.vue'

const preview = computed(() => planner.valid?.preview ?? null)

/** One lane for each timeline entry, with all its repetitions. `content` tells whether a lane has to be drawn again. */
const lanes = computed(() => {
  const phases = JSON.stringify(preview.value?.phases)
  const entries = new Map<string, FaultBar[]>()
  for (const bar of preview.value?.bars ?? []) {
    if (!entries.has(bar.entry)) entries.set(bar.entry, [])
    entries.get(bar.entry)!.push(bar)
  }
  return [...entries].map(([entry, bars]) => ({ entry, bars, content: JSON.stringify(bars) + phases }))
})

const WIDER_PX_MAX = 160
/** Long names get more room than the gutter of the time axis has. */
const widerPx = computed(() => {
  const longestPx = Math.max(0, ...lanes.value.map(({ entry }) => textPx(entry, '--text-small', 600)))
  return Math.min(WIDER_PX_MAX, Math.max(0, longestPx + 10 - GUTTER_PX))
})

/** Times that a dragged bar snaps to: borders of phases, and ends of other bars. */
const snaps = (): number[] => [
  ...(preview.value?.phases ?? []).flatMap(({ fromMs, toMs }) => [fromMs, toMs]),
  ...(preview.value?.bars ?? []).flatMap(({ fromMs, toMs }) => [fromMs, toMs]),
]
const announced = ref('')

function place(bar: FaultBar, fromMs: number, toMs: number): void {
  const phase = preview.value?.phases.find((one) => one.phase === bar.phase)
  if (!phase || bar.path === null) return
  if (planner.edit(...movedFault(bar, fromMs, toMs, phase, descriptions.value)))
    announced.value = t.plans.moved(bar.id, moment(fromMs), moment(toMs))
}

const list = useTemplateRef('list')
const area = useTemplateRef('area')
const faultsFromMs = computed(() => preview.value?.phases.find(({ phase }) => phase === 'faults')?.fromMs ?? 0)

/** Removes a fault and moves the focus to the next one, or to the list if there is none. */
async function remove(bar: FaultBar): Promise<void> {
  const index = lanes.value.findIndex(({ entry }) => entry === bar.entry)
  if (bar.path === null || !planner.removeFault(bar.path, bar.entry)) return
  announced.value = t.plans.removed(bar.id)
  await nextTick()
  const next = lanes.value[Math.min(index, lanes.value.length - 1)]
  const focused = next
    ? list.value?.querySelector<HTMLElement>(`[data-fault="${CSS.escape(next.bars[0]!.id)}"]`)
    : list.value
  focused?.focus()
}
</script>

<template>
  <div
    v-if="preview"
    ref="area"
    class="lanes"
    :class="{ stale: !planner.isValid }"
    :style="{ '--wider': `${widerPx}px` }"
  >
    <TimeStack :from-ms="0" :to-ms="preview.durationMs">
      <div class="phases" aria-hidden="true">
        <PlanLane :title="t.plans.phases" :phases="preview.phases" :is-open="preview.expectedMs !== null" />
      </div>
      <div ref="list" class="faults" role="list" tabindex="-1" :aria-label="t.plans.faults">
        <PlanLane
          v-for="{ entry, bars, content } in lanes"
          :key="entry"
          v-memo="[content, planner.selected === entry, planner.isValid]"
          role="listitem"
          :title="entry"
          :bars="bars"
          :phases="preview.phases"
          :snaps="snaps"
          :selected="planner.selected === entry"
          :frozen="!planner.isValid"
          @select="planner.selected = entry"
          @place="place"
          @remove="remove"
        />
      </div>
      <DropLane
        v-if="planner.selected === null"
        :area="area"
        :from-ms="faultsFromMs"
        :snaps="snaps"
        :is-empty="lanes.length === 0"
        :frozen="!planner.isValid"
      />
    </TimeStack>
    <p class="visually-hidden" role="status">{{ announced }}</p>
    <p v-if="!planner.isValid" class="ahead">{{ t.plans.ahead }}</p>
  </div>
  <p v-else class="soft empty">{{ t.plans.neverValid }}</p>
</template>

<style scoped>
.lanes {
  position: relative;
  padding-left: var(--wider);
}

.faults {
  max-height: 240px;
  margin-left: calc(0px - var(--wider));
  padding-left: var(--wider);
  overflow-y: auto;
}

.stale :deep(.stack) {
  filter: grayscale(1); /* paler colours would be hard to read */
}

.empty {
  padding: var(--gap-3) 0;
}

.ahead {
  position: absolute;
  top: 0;
  right: 0;
  padding: 0 8px;
  border-radius: 4px;
  background: var(--warning-ground);
  color: var(--warning);
  font-weight: 600;
}
</style>
