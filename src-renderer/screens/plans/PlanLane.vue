<!-- One lane of the planner: the phases, or the bars of one timeline entry. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { grammar, texts, words } from '@shared/languages'
import type { FaultBar, PlanPreview } from '@shared/plan/editing/preview'
import { duration, moment } from '@shared/result/words/numbers'
import { GUTTER_PX, useTimeAxis } from '../../charts/axis'
import { t } from '../../i18n'
import FamilyGlyph from '../../parts/FamilyGlyph.vue'
import { textPx } from './labels'
import { snapped, STEP_MS } from './newFault'

const props = defineProps<{
  title: string
  bars?: readonly FaultBar[]
  phases: PlanPreview['phases']
  /** the last phase ends when the system has recovered */
  isOpen?: boolean
  /** returns the times that a dragged bar snaps to */
  snaps?: () => readonly number[]
  selected?: boolean
  /** the text has errors, so bars can't be changed */
  frozen?: boolean
}>()
const emit = defineEmits<{
  select: []
  place: [bar: FaultBar, fromMs: number, toMs: number]
  remove: [bar: FaultBar]
}>()
const axis = useTimeAxis()

const SHORTEST_MS = 100

type Grip = 'bar' | 'start' | 'end'
interface Drag {
  id: string
  grip: Grip
  pressedMs: number
  fromMs: number
  toMs: number
}
const drag = ref<Drag | null>(null)

const msPerPx = computed(() => (axis.toMs - axis.fromMs) / Math.max(1, axis.plotPx))
const left = (ms: number): string => `${axis.x(ms) - GUTTER_PX}px`
const width = (fromMs: number, toMs: number): string => `${Math.max(4, axis.x(toMs) - axis.x(fromMs))}px`
const shown = computed(() =>
  (props.bars ?? []).map((bar) => ({
    bar,
    ...(drag.value?.id === bar.id ? drag.value : { fromMs: bar.fromMs, toMs: bar.toMs }),
  })),
)

function phaseName({ phase, fromMs, toMs }: PlanPreview['phases'][number]): string {
  const name = words.timeline.phases[phase]
  return props.isOpen && phase === 'recovery'
    ? grammar.noted(name, texts.recovering.atMost(duration(toMs - fromMs)))
    : name
}

/** The glyph, the border and the padding of a bar. */
const BAR_CHROME_PX = 30
const GAP_PX = 6
const spanPx = (fromMs: number, toMs: number): number => axis.x(toMs) - axis.x(fromMs)
const textOf = (bar: FaultBar): string => `${[bar.fault, bar.size].join(' ').trim()} · ${bar.target}`
const fitsInside = (bar: FaultBar, fromMs: number, toMs: number): boolean =>
  textPx(textOf(bar), '--text-tiny') + BAR_CHROME_PX <= spanPx(fromMs, toMs)

/** The label of bars that are too short for it: after them, or before them if only that side has room. */
const outside = computed(() => {
  const [first, last] = [shown.value[0], shown.value.at(-1)]
  if (!first || !last || shown.value.every(({ bar, fromMs, toMs }) => fitsInside(bar, fromMs, toMs))) return null
  const text = [...new Set(shown.value.map(({ bar }) => textOf(bar)))].join(', ')
  const [beforePx, afterPx] = [spanPx(axis.fromMs, first.fromMs) - GAP_PX, spanPx(last.toMs, axis.toMs) - GAP_PX]
  const isAfter = afterPx >= Math.min(beforePx, textPx(text, '--text-tiny'))
  const [side, roomPx] = isAfter ? ['left', afterPx] : ['right', beforePx]
  return { text, style: { [side]: `${axis.plotPx - roomPx}px`, maxWidth: `${Math.max(0, roomPx)}px` } }
})

function barLabel(bar: FaultBar, fromMs: number, toMs: number): string {
  if (bar.when !== null) return t.plans.barWhen(bar.fault, bar.target, bar.when)
  return t.plans.bar(bar.fault, bar.target, moment(fromMs), duration(toMs - fromMs))
}

function press(event: PointerEvent, bar: FaultBar, grip: Grip): void {
  emit('select')
  if (event.button !== 0 || props.frozen || !(grip === 'bar' ? bar.canMove : bar.canResize)) return
  ;(event.currentTarget as HTMLElement).setPointerCapture(event.pointerId)
  drag.value = { id: bar.id, grip, pressedMs: event.clientX * msPerPx.value, fromMs: bar.fromMs, toMs: bar.toMs }
}

function move(event: PointerEvent, bar: FaultBar): void {
  if (drag.value?.id !== bar.id) return
  const byMs = event.clientX * msPerPx.value - drag.value.pressedMs
  Object.assign(drag.value, placed(bar, drag.value.grip, byMs, event.altKey))
}

/**
 * Returns the bar after a move by `byMs`: not before its phase, in steps of 100 ms, and at a neighbouring border if one
 * is near. It may end after its phase, which then gets longer.
 */
function placed(bar: FaultBar, grip: Grip, byMs: number, isFree = false): { fromMs: number; toMs: number } {
  const phase = props.phases.find((one) => one.phase === bar.phase)!
  const lengthMs = bar.toMs - bar.fromMs
  const place = (ms: number): number =>
    isFree
      ? Math.round(ms)
      : snapped(
          ms,
          (props.snaps?.() ?? []).filter((at) => at !== bar.fromMs && at !== bar.toMs),
          msPerPx.value,
        )
  const within = (ms: number, least: number, most: number): number => Math.min(most, Math.max(least, ms))
  if (grip === 'start')
    return { fromMs: within(place(bar.fromMs + byMs), phase.fromMs, bar.toMs - SHORTEST_MS), toMs: bar.toMs }
  if (grip === 'end')
    return { fromMs: bar.fromMs, toMs: within(place(bar.toMs + byMs), bar.fromMs + SHORTEST_MS, axis.toMs) }
  if (!bar.canResize)
    return { fromMs: within(place(bar.fromMs + byMs), phase.fromMs, phase.toMs - SHORTEST_MS), toMs: bar.toMs } // it lasts until the run ends
  const fromMs = within(place(bar.fromMs + byMs), phase.fromMs, Math.max(phase.fromMs, axis.toMs - lengthMs))
  return { fromMs, toMs: fromMs + lengthMs }
}

function release(bar: FaultBar): void {
  const done = drag.value
  drag.value = null
  if (done && (done.fromMs !== bar.fromMs || done.toMs !== bar.toMs)) emit('place', bar, done.fromMs, done.toMs)
}

function pressKey(event: KeyboardEvent, bar: FaultBar, grip: Grip): void {
  const steps: Record<string, number> = { ArrowLeft: -1, ArrowRight: 1, PageDown: -50, PageUp: 50 }
  const step = steps[event.key]
  if (event.key === 'Escape' && drag.value) drag.value = null
  else if (event.key === 'Enter' || event.key === ' ') emit('select')
  else if (event.key === 'Delete' || event.key === 'Backspace') {
    if (!props.frozen) emit('remove', bar)
  } else if (step !== undefined && !props.frozen) {
    const moved = event.ctrlKey && grip === 'bar' ? 'end' : grip
    if (!(moved === 'bar' ? bar.canMove : bar.canResize)) return
    const { fromMs, toMs } = placed(bar, moved, step * STEP_MS * (event.shiftKey ? 10 : 1), true)
    emit('place', bar, fromMs, toMs)
  } else return
  event.preventDefault()
  event.stopPropagation()
}
</script>

<template>
  <div class="lane" :class="{ selected }">
    <span class="name cut-off soft small" :title="title">{{ title }}</span>
    <div class="plot" :style="{ left: `${GUTTER_PX}px`, width: `${axis.plotPx}px` }">
      <template v-if="!bars">
        <span
          v-for="phase in phases"
          :key="phase.phase"
          :class="['phase', { open: isOpen && phase.phase === 'recovery' }]"
          :style="{ left: left(phase.fromMs), width: width(phase.fromMs, phase.toMs) }"
          :title="phaseName(phase)"
          >{{
            textPx(phaseName(phase), '--text-tiny') + 10 <= spanPx(phase.fromMs, phase.toMs) ? phaseName(phase) : ''
          }}</span
        >
      </template>
      <div
        v-for="{ bar, fromMs, toMs } in shown"
        :key="bar.id"
        :class="['bar', `family-${bar.family}`, { fixed: !bar.canMove, waiting: bar.when }]"
        :style="{ left: left(fromMs), width: width(fromMs, toMs) }"
        :data-fault="bar.id"
        role="group"
        tabindex="0"
        :aria-label="barLabel(bar, fromMs, toMs)"
        :title="barLabel(bar, fromMs, toMs)"
        @pointerdown.stop="press($event, bar, 'bar')"
        @pointermove="move($event, bar)"
        @pointerup="release(bar)"
        @pointercancel="drag = null"
        @keydown="pressKey($event, bar, 'bar')"
      >
        <FamilyGlyph v-if="spanPx(fromMs, toMs) >= 24" class="rigid" :family="bar.family" :size="12" />
        <span v-if="fitsInside(bar, fromMs, toMs)" class="label">{{ textOf(bar) }}</span>
        <span
          v-for="grip in bar.canResize ? (['start', 'end'] as const) : []"
          :key="grip"
          :class="['grip', grip]"
          role="slider"
          tabindex="0"
          :aria-label="t.plans[grip](bar.id)"
          :aria-valuenow="grip === 'start' ? fromMs : toMs"
          :aria-valuemin="grip === 'start' ? 0 : fromMs"
          :aria-valuemax="axis.toMs"
          :aria-valuetext="moment(grip === 'start' ? fromMs : toMs)"
          @pointerdown.stop="press($event, bar, grip)"
          @pointermove="move($event, bar)"
          @pointerup="release(bar)"
          @keydown="pressKey($event, bar, grip)"
        />
        <output v-if="drag?.id === bar.id" class="value">{{ moment(fromMs) }} – {{ moment(toMs) }}</output>
      </div>
      <span v-if="outside" class="label outside cut-off" :style="outside.style" aria-hidden="true">{{
        outside.text
      }}</span>
    </div>
  </div>
</template>

<style scoped>
.lane {
  position: relative;
  height: 26px;
}

.name {
  position: absolute;
  left: calc(0px - var(--wider));
  width: calc(144px + var(--wider));
  line-height: 26px;
}

.selected .name {
  color: var(--text);
  font-weight: 600;
}

.plot {
  position: absolute;
  top: 0;
  bottom: 0;
}

.phase,
.bar {
  position: absolute;
  top: 3px;
  display: flex;
  align-items: center;
  gap: 4px;
  height: 20px;
  padding: 0 4px;
  overflow: hidden;
  border-radius: 3px;
  font-size: var(--text-tiny);
  white-space: nowrap;
}

.phase {
  display: block;
  line-height: 20px;
  border-left: 2px solid var(--ground);
  background: var(--raised);
  color: var(--text-soft);
}

.bar {
  overflow: visible;
  border-left: 4px solid var(--fault);
  background: color-mix(in srgb, var(--fault) 30%, var(--panel));
  color: var(--text);
  cursor: grab;
  touch-action: none;
}

.outside {
  position: absolute;
  font-size: var(--text-tiny);
  line-height: 26px;
}

.open {
  mask-image: linear-gradient(to right, black 60%, transparent);
}

.bar:active {
  cursor: grabbing;
}

.selected .bar {
  outline: 2px solid var(--text);
  outline-offset: 1px;
}

.fixed {
  cursor: pointer;
  opacity: 0.75;
}

.waiting {
  border: 1px dashed var(--fault);
}

.grip {
  position: absolute;
  top: 0;
  bottom: 0;
  width: 7px;
  cursor: ew-resize;
}

.start {
  left: -2px;
}

.end {
  right: -2px;
}

.value {
  position: absolute;
  bottom: 100%;
  left: 0;
  z-index: 1;
  padding: 0 6px;
  border: 1px solid var(--line-strong);
  border-radius: 4px;
  background: var(--raised);
  color: var(--text);
  line-height: 18px;
}
</style>
