<!-- Chooses a node, or the link between two nodes, on a ring of peers. The slot takes other choices. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import type { Fault } from '@shared/plan/faults'
import type { Plan } from '@shared/plan/plan'
import { placeNodes } from '@shared/result/maps/ring-geometry'
import { t } from '../../i18n'

const props = defineProps<{ target: string; fault: Fault; plan: Plan }>()
const emit = defineEmits<{ choose: [target: string] }>()

const SIZE = { width: 190, height: 150 }
const ids = computed(() => props.plan.cluster.nodes.map(({ id }) => id))
const places = computed(() => placeNodes(ids.value, SIZE))
const nodes = computed(() => ids.value.map((id) => ({ id, ...places.value.nodes.get(id)! })))
const hasLinks = computed(() => props.fault.targets === 'nodes or links')
/** the next two nodes are the ends of a link */
const isLinking = ref(false)
const from = ref<string | null>(null)

function press(id: string): void {
  if (!isLinking.value) emit('choose', id)
  else if (from.value === null) from.value = id
  else if (from.value !== id) {
    emit('choose', `"${from.value}<->${id}"`)
    startLink(false)
  }
}

function startLink(on: boolean): void {
  isLinking.value = on
  from.value = null
}

const isChosen = (id: string): boolean => props.target.split(/<->|->|,/).includes(id)
</script>

<template>
  <svg :width="SIZE.width" :height="SIZE.height" role="group" :aria-label="t.plans.targetMap">
    <template v-for="(one, i) in nodes" :key="one.id">
      <line
        v-for="other in nodes.slice(i + 1)"
        :key="other.id"
        :x1="one.x"
        :y1="one.y"
        :x2="other.x"
        :y2="other.y"
        :class="{ chosen: hasLinks && isChosen(one.id) && isChosen(other.id) }"
      />
    </template>
    <g
      v-for="node in nodes"
      :key="node.id"
      role="button"
      tabindex="0"
      :aria-label="node.id"
      :aria-pressed="isChosen(node.id)"
      :class="{ chosen: isChosen(node.id), first: from === node.id }"
      @click="press(node.id)"
      @keydown.enter.prevent="press(node.id)"
      @keydown.space.prevent="press(node.id)"
    >
      <circle :cx="node.x" :cy="node.y" :r="places.nodePx" />
      <text :x="node.x" :y="node.y + 4">{{ node.id }}</text>
    </g>
  </svg>
  <div class="flexible wrap gap-1">
    <slot />
    <button v-if="hasLinks" type="button" class="choice" :aria-pressed="isLinking" @click="startLink(!isLinking)">
      {{ t.plans.link }}
    </button>
  </div>
  <p v-if="isLinking" class="soft small">{{ from === null ? t.plans.linkFrom : t.plans.linkTo(from) }}</p>
</template>

<style scoped>
line {
  stroke: var(--line-strong);
}

line.chosen {
  stroke: var(--fault-network);
  stroke-width: 2;
}

g {
  cursor: pointer;
}

circle {
  fill: var(--raised);
  stroke: var(--line-strong);
}

g:focus-visible {
  outline: none;
}

g:focus-visible circle,
g:hover circle {
  stroke: var(--accent);
  stroke-width: 2;
}

.chosen circle {
  fill: var(--accent-fill);
}

.first circle {
  stroke: var(--accent);
  stroke-dasharray: 3 2;
  stroke-width: 2;
}

text {
  fill: var(--text);
  font-size: 11px;
  font-weight: 600;
  text-anchor: middle;
}

.chosen text {
  fill: var(--on-accent);
}
</style>
