<!-- How one's own time to declare an incident develops, one dot for each drill. -->
<script setup lang="ts">
import { computed } from 'vue'
import { duration, localTime } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import type { PlayedDrill } from '../../stores/drills'

const SHOWN_MAX = 30
const SIZE = { width: 260, height: 44 }
const DOT_PX = 3.5

const props = defineProps<{ attempts: readonly PlayedDrill[] }>()

const declared = computed(() =>
  props.attempts
    .flatMap(({ run, started, declaredMs }) => (declaredMs === null ? [] : [{ run, started, declaredMs }]))
    .slice(0, SHOWN_MAX)
    .toReversed(),
)
const slowestMs = computed(() => Math.max(...declared.value.map(({ declaredMs }) => declaredMs)))
const dots = computed(() =>
  declared.value.map(({ run, started, declaredMs }, i) => ({
    run,
    x: DOT_PX + (i / (declared.value.length - 1)) * (SIZE.width - 2 * DOT_PX),
    y: SIZE.height - DOT_PX - (declaredMs / slowestMs.value) * (SIZE.height - 2 * DOT_PX),
    title: `${localTime(started)}: ${duration(declaredMs)}`,
  })),
)
const summary = computed(() =>
  t.drills.trendSummary(
    duration(declared.value.at(-1)?.declaredMs),
    duration(Math.min(...declared.value.map(({ declaredMs }) => declaredMs))),
  ),
)
</script>

<template>
  <figure v-if="declared.length > 1" class="rigid">
    <figcaption>
      <strong>{{ t.drills.trend }}</strong> <span class="soft small">{{ t.drills.trendCaption }}</span>
    </figcaption>
    <div class="flexible gap-2">
      <p class="scale in-column soft small"><span>{{ duration(slowestMs) }}</span><span>0 s</span></p>
      <svg :width="SIZE.width" :height="SIZE.height" role="img" :aria-label="summary">
        <path :d="`M0 0.5H${SIZE.width}M0 ${SIZE.height - 0.5}H${SIZE.width}`" />
        <polyline :points="dots.map(({ x, y }) => `${x},${y}`).join(' ')" />
        <circle v-for="dot in dots" :key="dot.run" :cx="dot.x" :cy="dot.y" :r="DOT_PX">
          <title>{{ dot.title }}</title>
        </circle>
      </svg>
    </div>
  </figure>
</template>

<style scoped>
div {
  margin-top: 4px;
}

.scale {
  justify-content: space-between;
  width: 56px;
  line-height: 12px;
  text-align: right;
}

path {
  stroke: var(--grid);
}

polyline {
  fill: none;
  stroke: var(--line-strong);
}

circle {
  fill: var(--accent);
}
</style>
