<!-- What a trainee can do, and the actions so far. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { LiveFrame } from '@shared/run/live'
import { drillWords, grammar } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { actionsFor, drillActions, subjectsOf } from '@shared/plan/templates/drill-actions'
import { NO_CONTROLS } from '@shared/plan/templates/drill-controls'
import type { DrillAction } from '@shared/vocabulary/drills'
import { t } from '../../i18n'
import MenuBox from '../../parts/MenuBox.vue'
import { drills } from '../../stores/drills'
import { helpOfAction } from './actions'

const props = defineProps<{ frame: LiveFrame | null; isOff: boolean }>()

const drill = computed(() => props.frame?.drill ?? null)

/** These need more than a name, so they are performed in the tab Changes. */
const isInTab = (action: DrillAction): boolean => ['change', 'setting'].includes(drillActions[action].on)

const buttons = computed(() => {
  const nodes = props.frame?.nodes.map(({ id }) => id) ?? []
  return actionsFor(props.frame?.capabilities ?? []).map((action) => {
    const subjects = isInTab(action) ? null : subjectsOf(action, nodes, drill.value?.controls ?? NO_CONTROLS)
    return {
      action,
      items: subjects?.map((subject) => ({
        text: subject,
        isDisabled: drills.isActing(action, subject),
        run: () => void drills.act(action, subject),
      })),
    }
  })
})

function press(action: DrillAction): void {
  if (isInTab(action)) drills.view = 'changes'
  else void drills.act(action, '')
}

/** Those in effect first, then the newest ones. */
const performed = computed(() =>
  (drill.value?.actions ?? []).toReversed().toSorted((a, b) => Number(b.state === 'on') - Number(a.state === 'on')),
)

const actionLabel = (action: DrillAction, node: string): string =>
  node === '' ? drillWords.actions[action] : grammar.labelled(drillWords.actions[action], node)
</script>

<template>
  <div>
    <h2>{{ t.drills.act }}</h2>
    <div class="actions flexible wrap gap-1">
      <template v-for="{ action, items } in buttons" :key="action">
        <MenuBox v-if="items" align="start" :items="items">
          <button
            type="button"
            class="action"
            :disabled="isOff || items.length === 0"
            :title="helpOfAction(action, drill?.brief)"
          >
            {{ drillWords.actions[action] }}
          </button>
        </MenuBox>
        <button
          v-else
          type="button"
          class="action"
          :disabled="isOff"
          :aria-disabled="drills.isActing(action, '')"
          :title="helpOfAction(action, drill?.brief)"
          @click="press(action)"
        >
          {{ drillWords.actions[action] }}
        </button>
      </template>
    </div>
    <ul v-if="performed.length > 0" class="performed small" tabindex="0" :aria-label="t.drills.performed">
      <li
        v-for="{ id, action, node, state, reason } in performed"
        :key="id"
        class="flexible gap-2"
        :title="translated(reason)"
        :data-action="action"
        :data-state="state"
      >
        <span class="rigid one-line">{{ actionLabel(action, node) }}</span>
        <button
          v-if="state === 'on'"
          type="button"
          class="action inline"
          :disabled="isOff"
          :aria-label="t.drills.endAction(actionLabel(action, node))"
          @click="drills.move({ kind: 'end-action', id })"
        >
          {{ t.drills.end }}
        </button>
        <span class="cut-off soft">{{ translated(reason) || t.drills.actionStates[state] }}</span>
      </li>
    </ul>
  </div>
</template>

<style scoped>
h2 {
  margin-bottom: 4px;
}

.actions button {
  height: 26px;
  padding: 0 8px;
  font-size: var(--text-small);
}

/* Unlike a disabled button, it keeps the keyboard’s focus. */
.actions [aria-disabled='true'] {
  border-color: var(--accent);
  color: var(--accent);
  cursor: default;
}

.performed {
  max-height: 54px;
  margin-top: 4px;
  overflow-y: auto;
  line-height: 18px;
}
</style>
