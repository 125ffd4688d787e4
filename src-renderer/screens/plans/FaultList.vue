<!-- Every fault that the system can have, found by what people call it. A click or Enter adds one after the last, and a drag adds it where it is dropped on the timeline. -->
<script setup lang="ts">
import { computed, nextTick, onBeforeUnmount, ref, useTemplateRef } from 'vue'
import { translated } from '@shared/languages/translated'
import { has } from '@shared/plan/capabilities'
import type { CatalogueFault } from '@shared/plan/faults/catalogue'
import { searchFaults } from '@shared/plan/faults/search'
import { t } from '../../i18n'
import FamilyGlyph from '../../parts/FamilyGlyph.vue'
import { navigation } from '../../stores/navigation'
import { planner } from '../../stores/planner'
import { dragged, dropMs } from './newFault'

const search = ref('')
const hint = computed(() =>
  planner.valid && !has(planner.valid.plan, 'leader') ? t.plans.searchWithoutLeader : t.plans.searchFaults,
)
const found = computed(() => {
  const { faults, target } = searchFaults(search.value)
  return { faults: faults.filter(({ fault }) => planner.offers.has(fault)), target }
})

/** Adds a fault, and moves the focus to its bar, where the arrow keys move it. */
async function add(fault: CatalogueFault | undefined, atMs?: number): Promise<void> {
  const id = fault && planner.addFault({ fault, target: found.value.target, ...(atMs === undefined ? {} : { atMs }) })
  if (!id) return
  await nextTick()
  document.querySelector<HTMLElement>(`[data-fault="${CSS.escape(id)}"]`)?.focus()
}

const DRAG_PX_MIN = 5
let pressed: { fault: CatalogueFault; x: number; y: number } | null = null
/** the click that ends a drag doesn't add a second fault */
let wasDragged = false

function press(event: PointerEvent, fault: CatalogueFault): void {
  if (event.button !== 0) return
  wasDragged = false
  pressed = { fault, x: event.clientX, y: event.clientY }
  ;(event.currentTarget as HTMLElement).setPointerCapture(event.pointerId)
}

function move({ clientX, clientY }: PointerEvent): void {
  if (!pressed || (!dragged.value && Math.hypot(clientX - pressed.x, clientY - pressed.y) < DRAG_PX_MIN)) return
  wasDragged = true
  dragged.value = { fault: pressed.fault, clientX, clientY }
}

function release(): void {
  const [fault, atMs] = [dragged.value?.fault, dropMs.value]
  cancel()
  if (fault && atMs !== null) void add(fault, atMs)
}

function cancel(): void {
  pressed = null
  dragged.value = null
}

function pressKey(event: KeyboardEvent): void {
  if (event.key !== 'Escape' || !dragged.value) return
  cancel()
  event.stopPropagation()
}
window.addEventListener('keydown', pressKey, true)
onBeforeUnmount(() => {
  cancel()
  window.removeEventListener('keydown', pressKey, true)
})

const field = useTemplateRef('field')
defineExpose({ focus: () => field.value?.focus() })
</script>

<template>
  <div class="in-column gap-2">
    <input
      ref="field"
      v-model="search"
      type="search"
      :placeholder="hint"
      :aria-label="hint"
      @keydown.enter.prevent="add(found.faults[0])"
    />
    <p class="catalogue small">
      <button type="button" class="link" @click="navigation.go('faults')">{{ t.app.nav.faults }}</button>
    </p>
    <ul :aria-label="t.plans.allFaults">
      <li v-for="fault in found.faults" :key="fault.fault">
        <button
          type="button"
          @click="wasDragged || add(fault)"
          @pointerdown="press($event, fault)"
          @pointermove="move"
          @pointerup="release"
          @pointercancel="cancel"
        >
          <FamilyGlyph :family="fault.family" :size="16" />
          <b>{{ fault.fault }}</b>
          <span class="soft">{{ translated(fault.help) }}</span>
        </button>
      </li>
      <li v-if="found.faults.length === 0" class="soft">{{ t.plans.noFaultFound(search) }}</li>
    </ul>
    <p
      v-if="dragged && dropMs === null"
      class="ghost"
      aria-hidden="true"
      :style="{ left: `${dragged.clientX + 12}px`, top: `${dragged.clientY + 8}px` }"
    >
      {{ dragged.fault.fault }}
    </p>
  </div>
</template>

<style scoped>
.catalogue {
  margin: -4px 0;
  text-align: right;
}

li button {
  display: grid;
  grid-template-columns: 18px 120px minmax(0, 1fr);
  align-items: baseline;
  gap: var(--gap-2);
  width: 100%;
  padding: 3px 6px;
  border-radius: 4px;
  color: var(--text);
  line-height: 18px;
  touch-action: none;
  cursor: grab;
}

li button:hover,
li button:focus-visible {
  background: var(--raised);
}

.ghost {
  position: fixed;
  z-index: 3;
  padding: 0 8px;
  border: 1px solid var(--line-strong);
  border-radius: 4px;
  background: var(--raised);
  font-weight: 600;
  pointer-events: none;
}
</style>
