<!-- The last lane of the timeline: says how to add faults, and shows where a dragged one will begin. -->
<script setup lang="ts">
import { computed, useTemplateRef, watchEffect } from 'vue'
import { moment } from '@shared/result/words/numbers'
import { GUTTER_PX, useTimeAxis } from '../../charts/axis'
import { t } from '../../i18n'
import { dragged, dropMs, snapped } from './newFault'

const props = defineProps<{
  /** the box in which a fault can be dropped */
  area: HTMLElement | null
  /** start of the phase for faults, before which none can begin */
  fromMs: number
  snaps: () => readonly number[]
  isEmpty: boolean
  frozen: boolean
}>()
const axis = useTimeAxis()
const plot = useTemplateRef('plot')

watchEffect(() => {
  const [box, left] = [props.area?.getBoundingClientRect(), plot.value?.getBoundingClientRect().left]
  const at = dragged.value
  if (
    !at ||
    !box ||
    left === undefined ||
    props.frozen ||
    at.clientY < box.top ||
    at.clientY > box.bottom ||
    at.clientX < box.left ||
    at.clientX > box.right
  ) {
    dropMs.value = null
    return
  }
  const msPerPx = (axis.toMs - axis.fromMs) / Math.max(1, axis.plotPx)
  const ms = snapped(axis.fromMs + (at.clientX - left) * msPerPx, props.snaps(), msPerPx)
  dropMs.value = Math.min(axis.toMs, Math.max(props.fromMs, ms))
})
const leftPx = computed(() => (dropMs.value === null ? 0 : axis.x(dropMs.value) - GUTTER_PX))
</script>

<template>
  <div class="lane" :class="{ open: dragged, empty: isEmpty }">
    <div ref="plot" class="plot" :style="{ left: `${GUTTER_PX}px`, width: `${axis.plotPx}px` }">
      <span
        v-if="dropMs !== null"
        class="new"
        :class="`family-${dragged?.fault.family}`"
        :style="{ left: `${leftPx}px` }"
        >{{ dragged?.fault.fault }} {{ moment(dropMs) }}</span
      >
      <span v-else-if="!frozen" class="hint soft small">{{ isEmpty ? t.plans.noFaults : t.plans.dropFault }}</span>
    </div>
  </div>
</template>

<style scoped>
.lane {
  position: relative;
  height: 26px;
}

.plot {
  position: absolute;
  top: 3px;
  bottom: 3px;
  border: 1px dashed transparent;
  border-radius: 3px;
  line-height: 18px;
}

.empty .plot,
.open .plot {
  border-color: var(--line-strong);
}

.open .plot {
  border-color: var(--accent);
}

.hint {
  padding-left: 8px;
}

.new {
  position: absolute;
  top: -1px;
  padding: 0 8px;
  border-left: 4px solid var(--fault);
  border-radius: 3px;
  background: color-mix(in srgb, var(--fault) 30%, var(--panel));
  font-size: var(--text-tiny);
  line-height: 20px;
  white-space: nowrap;
}
</style>
