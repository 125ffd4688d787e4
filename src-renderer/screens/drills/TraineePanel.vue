<!-- The trainee's part of a drill: messages, the incident, a hypothesis, actions and hints. The first line says what to do next. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { LiveFrame } from '@shared/api/live'
import { drillWords, grammar } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import type { DrillAction } from '@shared/plan/templates/drill'
import { alertOf } from '@shared/result/words/alert-text'
import { clock } from '@shared/result/words/numbers'
import { HINT_POINTS } from '@shared/run/drills/drill'
import { t } from '../../i18n'
import MenuBox from '../../parts/MenuBox.vue'
import { drills } from '../../stores/drills'
import { actionsOn, helpOf } from './actions'
import HypothesisForm from './HypothesisForm.vue'

const NEW_MS = 15_000

const props = defineProps<{ frame: LiveFrame | null; isPreparing: boolean }>()
defineEmits<{ finish: [] }>()

const drill = computed(() => props.frame?.drill ?? null)
const nodes = computed(() => props.frame?.nodes.map(({ id }) => id) ?? [])
const guide = computed(() => {
  if (drill.value?.over) return t.drills.guide.over[drill.value.over]
  if (props.isPreparing) return t.drills.guide.starting
  if (drill.value?.declaredMs === null) return inbox.value.length === 0 ? t.drills.guide.watch : t.drills.guide.judge
  return drills.isRecorded ? t.drills.guide.act : t.drills.guide.explain
})

/**
 * Hints first, then messages and pages, the newest first. A resolved page stays, because it belongs to what happened.
 */
const inbox = computed(() => {
  const { nowMs = 0, alerts = [] } = props.frame ?? {}
  const hints = (drill.value?.hints ?? []).map((text, i) => ({
    key: `hint-${i}`,
    from: t.drills.hintFrom(i + 1),
    text: translated(text),
    time: '',
    resolvedMs: null,
    isNew: false,
  }))
  const pages = alerts
    .filter(({ severity }) => severity === 'page')
    .map((page) => ({ atMs: page.firedMs, from: t.drills.page, text: alertOf(page), resolvedMs: page.resolvedMs }))
  const messages = [
    ...(drill.value?.messages ?? []).map((message) => ({ ...message, resolvedMs: null })),
    ...pages,
  ].toSorted((a, b) => b.atMs - a.atMs)
  return [
    ...hints.toReversed(),
    ...messages.map(({ atMs, from, text, resolvedMs }) => ({
      key: `${atMs} ${from} ${text}`,
      from,
      text,
      time: clock(atMs),
      resolvedMs,
      isNew: nowMs - atMs < NEW_MS,
    })),
  ]
})

/** Those in effect first, then the newest ones. */
const performed = computed(() =>
  (drill.value?.actions ?? []).toReversed().toSorted((a, b) => Number(b.state === 'on') - Number(a.state === 'on')),
)
const isOff = computed(() => props.isPreparing || drills.isFinishing)

const actionLabel = (action: DrillAction, node: string): string =>
  node === '' ? drillWords.actions[action] : grammar.labelled(drillWords.actions[action], node)
const act = (action: DrillAction, node: string): void => void drills.move({ kind: 'act', action, node })
</script>

<template>
  <section class="trainee panel in-column gap-2" :aria-label="t.drills.drill">
    <p class="guide in-row gap-2" role="status">
      <span class="grow">{{ guide }}</span>
      <button
        v-if="drill?.over"
        type="button"
        class="action primary"
        :disabled="drills.isFinishing"
        @click="$emit('finish')"
      >
        {{ t.drills.final.finish }}
      </button>
    </p>
    <ol class="inbox selectable" tabindex="0" :aria-label="t.drills.inbox" aria-live="polite">
      <li v-if="inbox.length === 0" class="soft">
        {{ isPreparing && drill ? drill.brief.brief : t.drills.inboxEmpty }}
      </li>
      <li
        v-for="message in inbox"
        :key="message.key"
        :class="{ new: message.isNew, soft: message.resolvedMs !== null }"
      >
        <strong>{{ message.from }}</strong> <span class="soft">{{ message.time }}</span> {{ message.text }}
        <span v-if="message.resolvedMs !== null" class="resolved one-line"
          >✓ {{ t.drills.resolved(clock(message.resolvedMs)) }}</span
        >
      </li>
    </ol>
    <p v-if="drill && drill.declaredMs !== null" class="declared">✓ {{ t.drills.declared(clock(drill.declaredMs)) }}</p>
    <button
      v-else
      type="button"
      class="action primary declare"
      :disabled="isOff"
      @click="drills.move({ kind: 'declare' })"
    >
      {{ t.drills.declare }}
    </button>

    <div>
      <h2>{{ t.drills.hypothesis.title }}</h2>
      <HypothesisForm :frame="frame">
        <button
          type="button"
          class="action"
          :disabled="isOff || drills.hypothesis === null || drills.isRecorded"
          @click="drills.record()"
        >
          {{ drills.isRecorded ? t.drills.hypothesis.saved : t.drills.hypothesis.save }}
        </button>
      </HypothesisForm>
    </div>

    <div>
      <h2>{{ t.drills.act }}</h2>
      <div class="actions flexible wrap gap-1">
        <MenuBox
          v-for="action in actionsOn('node', frame?.capabilities)"
          :key="action"
          align="start"
          :items="nodes.map((node) => ({ text: node, run: () => act(action, node) }))"
        >
          <button type="button" class="action" :disabled="isOff" :title="helpOf(action, drill?.brief)">
            {{ drillWords.actions[action] }}
          </button>
        </MenuBox>
        <button
          v-for="action in actionsOn('service', frame?.capabilities)"
          :key="action"
          type="button"
          class="action"
          :disabled="isOff"
          :title="helpOf(action, drill?.brief)"
          @click="act(action, '')"
        >
          {{ drillWords.actions[action] }}
        </button>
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

    <footer class="in-row">
      <button
        type="button"
        class="action quiet"
        :disabled="isOff || drill?.hintsLeft === 0 || drill?.declaredMs == null"
        @click="drills.move({ kind: 'hint' })"
      >
        {{ t.drills.hint(HINT_POINTS) }}
      </button>
      <span class="soft small">{{ t.drills.hintsLeft(drill?.hintsLeft ?? 3) }}</span>
    </footer>
  </section>
</template>

<style scoped>
.trainee {
  min-height: 0;
  padding: var(--gap-3);
}

.trainee > * {
  flex: none;
}

.guide {
  min-height: 40px;
  font-weight: 500;
}

.trainee > .inbox {
  flex: 1 1 60px;
  min-height: 44px;
  overflow-y: auto;
  padding: 4px 6px;
  border-radius: 4px;
  background: var(--ground);
  line-height: 18px;
}

.inbox li {
  margin-bottom: 4px;
  padding-left: 6px;
  border-left: 2px solid transparent;
}

.inbox .new {
  border-left-color: var(--accent);
}

.resolved {
  font-weight: 600;
}

.declare {
  height: 34px;
  font-size: 14px;
}

.declared {
  font-weight: 600;
}

h2 {
  margin-bottom: 4px;
}

.actions button {
  height: 26px;
  padding: 0 8px;
  font-size: var(--text-small);
}

.performed {
  max-height: 54px;
  margin-top: 4px;
  overflow-y: auto;
  line-height: 18px;
}

footer {
  justify-content: space-between;
}

footer button {
  height: 22px;
  padding: 0;
}
</style>
