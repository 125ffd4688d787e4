<!-- One service of the map: its name, its replicas if it has several, and a badge if faults act on it. -->
<script setup lang="ts">
import { REPLICA_PX } from '@shared/result/maps/call-geometry'
import type { ShownBox } from '@shared/result/maps/service-map'
import type { MapPlace } from './placeMenu'

defineProps<{
  box: ShownBox
  titleOf: (name: string, shown: Pick<ShownBox, 'state' | 'faults'>) => string
  button: (at: MapPlace, name: string) => Record<string, unknown>
}>()
</script>

<template>
  <g :class="['service', box.state]" :data-service="box.name" :data-state="box.state">
    <g class="whole">
      <title>{{ titleOf(box.name, box) }}</title>
      <rect
        class="body"
        v-bind="{ x: box.x, y: box.y, width: box.width, height: box.height, ...button({ node: box.name }, box.name) }"
        rx="6"
      />
      <text v-for="{ text, x, y } in box.lines" :key="y" class="name" :x="x" :y="y">{{ text }}</text>
    </g>
    <g
      v-for="replica in box.replicas"
      :key="replica.id"
      :class="['replica', replica.state, replica.faults[0] && `hit family-${replica.faults[0].family}`]"
      :data-map-node="replica.id"
      :transform="`translate(${replica.x} ${replica.y})`"
    >
      <title>{{ titleOf(replica.id, replica) }}</title>
      <circle :r="REPLICA_PX" v-bind="button({ node: replica.id }, replica.id)" />
      <text y="3.5">{{ replica.sign }}</text>
    </g>
    <g v-if="box.sign" :class="['replica sign', box.state]" :transform="`translate(${box.x + 2} ${box.y - 1})`">
      <circle :r="REPLICA_PX" />
      <text y="3.5">{{ box.sign }}</text>
    </g>
    <g
      v-if="box.faults[0]"
      :class="`badge family-${box.faults[0].family}`"
      :transform="`translate(${box.x + box.width - 10} ${box.y - 9})`"
    >
      <rect width="16" height="16" rx="3" />
      <text v-if="box.faults.length > 1" x="8" y="12">{{ box.faults.length }}</text>
      <use v-else :href="`#glyph-${box.faults[0].family}`" transform="translate(3 3) scale(0.85)" />
    </g>
  </g>
</template>

<style scoped>
text {
  fill: var(--text);
  font-size: 11px;
  font-weight: 700;
  text-anchor: middle;
  pointer-events: none;
}

.name {
  font-size: 12px;
  font-weight: 600;
}

.body,
circle {
  fill: color-mix(in srgb, var(--role) 14%, var(--panel));
  stroke: var(--role);
  stroke-width: 1.5;
}

.service,
.replica {
  --role: var(--role-follower);
}

.leader,
.stale-leader {
  --role: var(--role-leader);
}

.leader circle {
  fill: color-mix(in srgb, var(--role) 35%, var(--panel));
  stroke-width: 3;
}

.candidate {
  --role: var(--role-candidate);
}

.paused {
  --role: var(--role-paused);
}

.down,
.starting {
  --role: var(--role-down);
}

.replica.hit {
  --role: var(--fault);
}

.hit circle {
  stroke-width: 2.5;
}

:is(.down, .starting) > .whole .body,
.replica:is(.down, .starting, .stale-leader) circle {
  fill: var(--panel);
  stroke-dasharray: 3 3;
}

[role='button'] {
  cursor: pointer;
  outline: none;
}

.service [role='button']:is(:hover, :focus-visible) {
  stroke: var(--accent);
  stroke-width: 3;
}

.service [aria-pressed='true'] {
  fill: var(--accent-fill);
  stroke: var(--accent);
}

[aria-pressed='true'] + text {
  fill: var(--on-accent);
}

.sign,
.badge {
  pointer-events: none;
}

.badge rect {
  fill: var(--fault);
}

.badge text {
  fill: var(--on-fault);
  font-size: 11px;
}

.badge use {
  fill: none;
  stroke: var(--on-fault);
  stroke-width: 1.6;
  stroke-linecap: round;
  stroke-linejoin: round;
}
</style>
