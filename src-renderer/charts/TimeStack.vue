<!-- Lanes and charts on one time axis with one cursor. Hovering moves the cursor, a click pins it, dragging zooms. -->
<script setup lang="ts">
import { computed, provide, reactive, ref, watchEffect } from 'vue'
import { timeLabel, timeTicks } from '@shared/result/charts/chart'
import { GUTTER_PX, RIGHT_PX, TIME_AXIS_KEY, useSizePx } from './axis'

const props = defineProps<{
  fromMs: number
  toMs: number
  cursorMs?: number | null
  /** reacts to pointer and keyboard; the text is the name of the cursor for screen readers */
  interactive?: string
  /** writes the times on the axis; absent = in seconds, and in minutes from two on */
  label?: ((ms: number) => string) | undefined
}>()
const emit = defineEmits<{
  hover: [ms: number | null]
  pin: [ms: number]
  move: [ms: number]
  zoom: [fromMs: number, toMs: number]
}>()

const DRAG_PX_MIN = 6
const root = ref<HTMLElement>()
const size = useSizePx(root)
const plotPx = computed(() => Math.max(0, size.value.width - GUTTER_PX - RIGHT_PX))
const ticks = computed(() => timeTicks(props.fromMs, props.toMs, plotPx.value))
const drag = ref<{ fromPx: number; toPx: number } | null>(null)

function x(ms: number): number {
  return GUTTER_PX + ((ms - props.fromMs) / (props.toMs - props.fromMs)) * plotPx.value
}

const axis = reactive({ fromMs: 0, toMs: 1, plotPx: 0, x })
watchEffect(() => Object.assign(axis, { fromMs: props.fromMs, toMs: props.toMs, plotPx: plotPx.value }))
provide(TIME_AXIS_KEY, axis)

const cursorPx = computed(() => {
  const ms = props.cursorMs
  return ms === null || ms === undefined || ms < props.fromMs || ms > props.toMs ? null : x(ms)
})

/** Returns the pointer's position in px from the left edge; null outside the plot. */
function plotAt(event: PointerEvent): number | null {
  const left = root.value?.getBoundingClientRect().left ?? 0
  const px = event.clientX - left
  return px >= GUTTER_PX && px <= GUTTER_PX + plotPx.value ? px : null
}

function msAt(px: number): number {
  return props.fromMs + ((px - GUTTER_PX) / plotPx.value) * (props.toMs - props.fromMs)
}

function move(event: PointerEvent): void {
  if (!props.interactive) return
  const px = plotAt(event)
  if (drag.value && px !== null) drag.value = { ...drag.value, toPx: px }
  emit('hover', px === null ? null : msAt(px))
}

function press(event: PointerEvent): void {
  const px = props.interactive && event.button === 0 ? plotAt(event) : null
  if (px === null) return
  drag.value = { fromPx: px, toPx: px }
  root.value?.setPointerCapture(event.pointerId)
}

function release(): void {
  if (!drag.value) return
  const [low, high] = [drag.value.fromPx, drag.value.toPx].sort((a, b) => a - b) as [number, number]
  drag.value = null
  if (high - low < DRAG_PX_MIN) emit('pin', msAt(low))
  else emit('zoom', msAt(low), msAt(high))
}

/** The time axis is the control for people without a pointer. */
const slider = computed(() => {
  const atMs = props.cursorMs ?? props.fromMs
  const value = {
    'aria-valuemin': props.fromMs,
    'aria-valuemax': props.toMs,
    'aria-valuenow': atMs,
    'aria-valuetext': timeLabel(atMs),
  }
  return props.interactive
    ? { role: 'slider', tabindex: 0, 'aria-label': props.interactive, ...value }
    : { 'aria-hidden': true }
})

/** Steps from one end of the axis to the other. */
const STEPS = 200
const ZOOM_FACTOR = 2

/** Arrow keys move the cursor, with Shift ten times as far. Plus and minus zoom around it. */
function pressKey(event: KeyboardEvent): void {
  const { fromMs, toMs } = props
  const atMs = props.cursorMs ?? fromMs
  const stepMs = ((toMs - fromMs) / STEPS) * (event.shiftKey ? 10 : 1)
  const within = (ms: number): number => Math.min(toMs, Math.max(fromMs, ms))
  const zoomed = (factor: number): void => emit('zoom', atMs - (atMs - fromMs) * factor, atMs + (toMs - atMs) * factor)
  const actions: Record<string, () => void> = {
    ArrowLeft: () => emit('move', within(atMs - stepMs)),
    ArrowRight: () => emit('move', within(atMs + stepMs)),
    Home: () => emit('move', fromMs),
    End: () => emit('move', toMs),
    '+': () => zoomed(1 / ZOOM_FACTOR),
    '-': () => zoomed(ZOOM_FACTOR),
  }
  const action = actions[event.key]
  if (action === undefined) return
  event.preventDefault()
  action()
}
</script>

<template>
  <div
    ref="root"
    class="stack in-column"
    :class="{ interactive }"
    @pointermove="move"
    @pointerdown="press"
    @pointerup="release"
    @pointercancel="drag = null"
    @pointerleave="emit('hover', null)"
  >
    <slot v-if="plotPx > 0" />
    <div class="axis" v-bind="slider" @keydown="interactive && pressKey($event)">
      <span v-for="tick in ticks" :key="tick" class="tick" :style="{ left: `${x(tick)}px` }">{{
        (label ?? timeLabel)(tick)
      }}</span>
    </div>
    <div v-if="cursorPx !== null" class="cursor" :style="{ left: `${cursorPx}px` }" />
    <div
      v-if="drag"
      class="brush"
      :style="{ left: `${Math.min(drag.fromPx, drag.toPx)}px`, width: `${Math.abs(drag.toPx - drag.fromPx)}px` }"
    />
  </div>
</template>

<style scoped>
.stack {
  position: relative;
  min-height: 0;
  user-select: none;
}

.interactive {
  cursor: crosshair;
}

.axis {
  position: relative;
  flex: none;
  height: 20px;
  overflow: hidden;
}

.tick {
  position: absolute;
  top: 2px;
  transform: translateX(-50%);
  color: var(--text-soft);
  font-size: var(--text-tiny);
  line-height: 16px;
  white-space: nowrap;
}

.cursor,
.brush {
  position: absolute;
  top: 0;
  bottom: 20px;
  pointer-events: none;
}

.cursor {
  width: 1px;
  background: var(--text-soft);
}

.brush {
  background: var(--accent);
  opacity: 0.18;
}
</style>
