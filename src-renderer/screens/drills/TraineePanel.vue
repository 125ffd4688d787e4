<!-- The trainee's part of a drill: messages, the incident, a hypothesis, actions, and hints or the parts of a team. The first line says what to do next. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { LiveFrame } from '@shared/run/live'
import { translated } from '@shared/languages/translated'
import { alertOf } from '@shared/result/words/alert-text'
import { clock } from '@shared/result/words/numbers'
import { HINT_POINTS } from '@shared/run/drills/drill'
import { t } from '../../i18n'
import { drills } from '../../stores/drills'
import ActionButtons from './ActionButtons.vue'
import HypothesisForm from './HypothesisForm.vue'
import SeverityMenu from './SeverityMenu.vue'
import TeamTabs from './TeamTabs.vue'

const NEW_MS = 15_000

const props = defineProps<{ frame: LiveFrame | null; isPreparing: boolean }>()
defineEmits<{ finish: [] }>()

const drill = computed(() => props.frame?.drill ?? null)
/** null = one person plays */
const team = computed(() => drill.value?.team ?? null)
const isLearning = computed(() => drill.value?.isReady === false && drill.value.declaredMs === null)
const guide = computed(() => {
  if (drill.value?.over) return t.drills.guide.over[drill.value.over]
  if (props.isPreparing) return t.drills.guide.starting
  if (isLearning.value) return team.value ? t.gameDay.learn : t.drills.guide.learn
  if (drill.value?.declaredMs === null) return inbox.value.length === 0 ? t.drills.guide.watch : t.drills.guide.judge
  return drills.isRecorded ? t.drills.guide.act : t.drills.guide.explain
})

/** Hints, messages and pages, the newest first. A resolved page stays, because it belongs to what happened. */
const inbox = computed(() => {
  const { nowMs = 0, alerts = [] } = props.frame ?? {}
  const { hints = [], messages = [] } = drill.value ?? {}
  const said = [
    ...messages,
    ...hints.map(({ atMs, text }, i) => ({ atMs, from: t.drills.hintFrom(i + 1), text: translated(text) })),
  ]
  const pages = alerts
    .filter(({ severity }) => severity === 'page')
    .map((page) => ({ atMs: page.firedMs, from: t.drills.page, text: alertOf(page), resolvedMs: page.resolvedMs }))
  return [...said.map((one) => ({ ...one, resolvedMs: null })), ...pages]
    .toSorted((a, b) => b.atMs - a.atMs)
    .map(({ atMs, from, text, resolvedMs }) => ({
      key: `${atMs} ${from} ${text}`,
      from,
      text,
      time: clock(atMs),
      resolvedMs,
      isNew: nowMs - atMs < NEW_MS,
    }))
})

const isOff = computed(() => props.isPreparing || drills.isFinishing)
</script>

<template>
  <section class="trainee panel in-column gap-2" :class="{ shared: team }" :aria-label="t.drills.drill">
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
      <button
        v-else-if="isLearning && !isPreparing"
        type="button"
        class="action primary"
        @click="drills.move({ kind: 'ready' })"
      >
        {{ t.drills.ready }}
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
    <div class="incident in-row gap-2">
      <p v-if="drill && drill.declaredMs !== null" class="declared grow">
        ✓ {{ t.drills.declared(clock(drill.declaredMs)) }}
      </p>
      <button
        v-else
        type="button"
        class="action declare grow"
        :class="{ primary: !isLearning }"
        :disabled="isOff"
        @click="drills.move({ kind: 'declare' })"
      >
        {{ t.drills.declare }}
      </button>
      <SeverityMenu v-if="team && !isLearning" :severity="team.severity" :is-off="isOff" />
    </div>

    <TeamTabs :frame="frame" :is-off="isOff">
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

      <ActionButtons :frame="frame" :is-off="isOff" />
    </TeamTabs>

    <footer v-if="!team" class="in-row">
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

.trainee > :deep(*) {
  flex: none;
}

.guide {
  min-height: 40px;
  font-weight: 500;
}

section.trainee > .inbox {
  flex: 1 1 60px;
  min-height: 44px;
  overflow-y: auto;
  padding: 4px 6px;
  border-radius: 4px;
  background: var(--ground);
  line-height: 18px;
}

/* A team reads these from a distance. */
section.shared > :is(.guide, .inbox, .incident) {
  font-size: 14px;
  line-height: 20px;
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

footer {
  justify-content: space-between;
}

footer button {
  height: 22px;
  padding: 0;
}
</style>
