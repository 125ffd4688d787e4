<!-- The role of a node as a shape with its own outline, colour and letter. -->
<script setup lang="ts">
import type { LiveFrame } from '@shared/run/live'

type State = LiveFrame['nodes'][number]['state']
withDefaults(defineProps<{ state: State; r: number; letterY?: number }>(), { letterY: 3.5 })

/** Smaller shapes have a thinner outline, so that the letter stays readable. */
const SMALL_PX = 12
const LETTERS: Record<State, string> = {
  leader: 'L',
  follower: 'F',
  candidate: 'C',
  learner: 'N',
  running: 'R',
  starting: '…',
  paused: '‖',
  down: '✕',
  'stale-leader': 'L',
}
</script>

<template>
  <g :class="[state, { small: r < SMALL_PX }]">
    <rect
      v-if="state === 'learner'"
      class="body"
      :x="-r + 1"
      :y="-r + 1"
      :width="2 * r - 2"
      :height="2 * r - 2"
      rx="3"
    />
    <circle v-else class="body" :r="r" />
    <circle v-if="state === 'paused'" class="hatched" :r="r" />
    <text :y="letterY">{{ LETTERS[state] }}</text>
  </g>
</template>

<style scoped>
.body {
  fill: var(--panel);
  stroke-width: 2;
}

text {
  fill: var(--text);
  font-size: 11px;
  font-weight: 700;
  text-anchor: middle;
}

.paused text {
  stroke: var(--panel);
  stroke-width: 3px;
  paint-order: stroke;
}

.starting text,
.down text {
  fill: var(--text-soft);
}

.leader .body {
  fill: color-mix(in srgb, var(--role-leader) 30%, var(--panel));
  stroke: var(--role-leader);
  stroke-width: 4;
}

.small .body {
  stroke-width: 2;
}

.follower .body,
.running .body {
  fill: color-mix(in srgb, var(--role-follower) 14%, var(--panel));
  stroke: var(--role-follower);
}

.candidate .body {
  fill: color-mix(in srgb, var(--role-candidate) 18%, var(--panel));
  stroke: var(--role-candidate);
  stroke-width: 3;
  stroke-dasharray: 6 4;
}

.learner .body {
  stroke: var(--role-learner);
}

.paused .body {
  stroke: var(--role-paused);
}

.hatched {
  fill: url('#hatch-paused');
  opacity: 0.5;
}

.starting .body,
.down .body {
  fill: none;
  stroke: var(--role-down);
  stroke-dasharray: 3 3;
}

.stale-leader .body {
  stroke: var(--role-leader);
  stroke-dasharray: 2 3;
}
</style>
