<!-- One row per node: role, term, lag and faults. In large clusters, which have no map, one column per node shows the links. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { LiveFrame } from '@shared/run/live'
import { words } from '@shared/languages'
import { linkMark } from '@shared/result/maps/ring-geometry'
import { count } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import FamilyGlyph from '../../parts/FamilyGlyph.vue'
import MenuBox, { type MenuItem } from '../../parts/MenuBox.vue'
import { faultsAt, faultsOnLinks, faultTitle } from './faults'
import NodeShape from './NodeShape.vue'
import { type MapPlace, usePlaceMenu } from './placeMenu'

const props = defineProps<{
  frame: LiveFrame
  hasLinks: boolean
  /** what can be done to a node or a link; absent = the map has the menus */
  menuOf?: (at: MapPlace) => readonly MenuItem[]
}>()

const { menu, close, choosing } = usePlaceMenu((at) => props.menuOf?.(at) ?? [])
const noButton: Record<string, unknown> = {}

/** what the system reports */
const has = computed(() => ({
  term: props.frame.nodes.some(({ term }) => term !== null),
  lag: props.frame.nodes.some(({ lag }) => lag !== null),
}))
const reasons = computed(() => faultsOnLinks(props.frame.faults))
const rows = computed(() =>
  props.frame.nodes.map((node) => {
    const glyphsMax = props.hasLinks ? 1 : 2
    const faults = faultsAt(props.frame.faults, node.id)
    const links = props.frame.nodes.map(({ id }) => {
      const link = props.frame.links.find(({ from, to }) => from === node.id && to === id)
      const reason = reasons.value.get(`${node.id}-${id}`)
      if (!link) return { id, state: 'self', text: '', title: '', button: noButton }
      const title = `${node.id} → ${id}${reason ? `: ${reason}` : ''}`
      return {
        id,
        state: link.state,
        text: linkMark(link) || '·',
        title,
        button: choosing({ from: node.id, to: id }, title),
      }
    })
    const isUp = !['down', 'starting'].includes(node.state)
    const role =
      node.state === 'starting'
        ? t.live.startingNode
        : props.frame.ended && node.state === 'down'
          ? t.live.stoppedNode
          : words.timeline.states[node.state]
    return {
      node,
      button: choosing({ node: node.id }, node.id),
      links,
      role,
      isUp,
      faults: faults.slice(0, glyphsMax),
      more: faults.slice(glyphsMax),
    }
  }),
)
</script>

<template>
  <table class="compact rigid" :class="{ matrix: hasLinks }">
    <thead>
      <tr>
        <th class="node" scope="col">{{ t.live.node }}</th>
        <th v-if="!hasLinks" scope="col">{{ t.live.roleHead }}</th>
        <th v-if="has.term" class="figure" scope="col">{{ t.live.termHead }}</th>
        <th v-if="has.lag" class="figure" scope="col" :title="t.live.lagHint">{{ t.live.lagHead }}</th>
        <th v-if="!frame.drill" class="faults" scope="col">{{ hasLinks ? '' : t.live.faultsHead }}</th>
        <template v-if="hasLinks"
          ><th v-for="{ node } in rows" :key="node.id" class="link" scope="col" :title="t.live.linkTo(node.id)">
            {{ node.id }}
          </th></template
        >
      </tr>
    </thead>
    <tbody>
      <tr
        v-for="{ node, button, links, role, isUp, faults, more } in rows"
        :key="node.id"
        :class="node.state"
        :data-node="node.id"
        :data-state="node.state"
      >
        <th class="node" scope="row" :title="`${node.id}${node.zone === null ? '' : ` · ${node.zone}`}: ${role}`">
          <svg width="18" height="18" viewBox="-9 -9 18 18" role="img" :aria-label="role">
            <NodeShape :state="node.state" :r="7" />
          </svg>
          {{ node.id }}<span v-if="node.zone !== null" class="zone">{{ node.zone }}</span>
          <button v-if="button.role" type="button" v-bind="button" />
        </th>
        <td v-if="!hasLinks" class="role">{{ role }}</td>
        <td v-if="has.term" class="figure">{{ isUp ? node.term : '–' }}</td>
        <td v-if="has.lag" class="figure">{{ isUp ? count(node.lag) : '–' }}</td>
        <td v-if="!frame.drill" class="faults">
          <span
            v-for="fault in faults"
            :key="fault.id"
            role="img"
            :title="faultTitle(fault)"
            :aria-label="faultTitle(fault)"
            :class="`family-${fault.family}`"
            ><FamilyGlyph :family="fault.family"
          /></span>
          <span v-if="more.length > 0" :title="more.map(faultTitle).join('\n')">+{{ more.length }}</span>
        </td>
        <template v-if="hasLinks"
          ><td
            v-for="link in links"
            :key="link.id"
            class="link"
            :class="link.state"
            :title="link.title"
            :data-link="`${node.id}-${link.id}`"
            :data-state="link.state"
          >
            {{ link.text }}<button v-if="link.button.role" type="button" v-bind="link.button" /></td
        ></template>
      </tr>
    </tbody>
  </table>
  <MenuBox v-if="menu" :open="true" :title="menu.title" :items="menu.items" @update:open="close"
    ><span aria-hidden="true" :style="menu.style"
  /></MenuBox>
</template>

<style scoped>
tbody th,
tbody td {
  height: 20px;
  line-height: 19px;
}

tbody tr {
  border-top: 1px solid var(--line);
}

tbody .node {
  font-weight: 600;
}

.node {
  width: 34%;
}

svg {
  margin-right: 2px;
  vertical-align: -4px;
}

.zone {
  margin-left: 6px;
  color: var(--text-soft);
  font-weight: 400;
}

/* A button covers its cell and has no text, so that the table looks the same with and without menus. */
tbody .node,
tbody .link {
  position: relative;
}

button {
  position: absolute;
  inset: 0;
}

button:hover,
button:focus-visible {
  outline: 2px solid var(--accent);
  outline-offset: -2px;
}

.figure {
  width: 44px;
  padding-right: 8px;
  text-align: right;
}

.faults {
  width: 52px;
}

.faults span {
  margin-right: 3px;
}

.faults svg {
  margin: 0;
  vertical-align: middle;
}

.down td,
.starting td {
  color: var(--text-soft);
}

/* As high as the map of a smaller cluster. */
.matrix {
  height: 46%;
}

.matrix .node {
  width: auto;
}

.matrix .figure {
  width: 36px;
  padding-right: 4px;
}

.matrix .faults {
  width: 46px;
  padding: 0 0 0 4px;
}

.link {
  width: 5.2%;
  padding: 0;
  font-size: 10px;
  text-align: center;
  white-space: nowrap;
}

td.link {
  border-left: 1px solid var(--line);
}

td.ok {
  color: var(--text-soft);
}

td.self {
  background: var(--raised);
}

td.cut,
td.slow,
td.touched {
  background: color-mix(in srgb, var(--fault-network) 25%, var(--panel));
  color: var(--text);
  font-weight: 500;
}

td.slow {
  font-size: 9px;
}
</style>
