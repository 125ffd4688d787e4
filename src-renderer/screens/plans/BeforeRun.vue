<!-- What a run of this plan will do, always visible. Run is off only for a reason that is stated here. -->
<script setup lang="ts">
import { has } from '@shared/plan/capabilities'
import { computed, ref, shallowRef, watch } from 'vue'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { scheduleLines } from '@shared/plan/schedule'
import { hintsOf } from '@shared/plan/validation/hints'
import type { Details } from '@shared/result/document'
import { faultsText } from '@shared/result/sections/call-by-call'
import { ruleText } from '@shared/result/words/alert-text'
import { clock, duration, moment, NONE } from '@shared/result/words/numbers'
import type { Problem } from '@shared/yaml/source'
import DetailsDialog from '../../document/DetailsDialog.vue'
import { t } from '../../i18n'
import RepeatButton from '../../parts/RepeatButton.vue'
import { descriptions } from '../../stores/descriptions'
import { call } from '../../stores/engine'
import { live } from '../../stores/live'
import { planner } from '../../stores/planner'
import { OPEN_PLAN, question } from '../../stores/question'
import { systems } from '../../stores/systems'
import FixButtons from './FixButtons.vue'
import { reason, start } from './start'

const emit = defineEmits<{ problem: [problem: Problem] }>()

const problems = computed(() => [
  ...planner.problems,
  ...(planner.isValid ? hintsOf(planner.checkedText, descriptions.value) : []),
])
const preview = computed(() => planner.valid?.preview ?? null)
/** What a plan without a load will do; null = it has a load. */
const search = computed(() => {
  const { callByCall: section, timeouts } = planner.valid?.plan ?? {}
  const [say, { screen }] = [texts.callReport.preview, texts.timeoutReport]
  if (timeouts)
    return [
      [say.requests, texts.grammar.and(timeouts.requests)],
      [screen.links, timeouts.links ? texts.grammar.and(timeouts.links) : screen.everyLink],
      [screen.longest, duration(timeouts.longestMs)],
      [say.budget, duration(timeouts.budgetMs)],
    ] as const
  if (!section) return null
  return [
    [say.requests, texts.grammar.and(section.requests)],
    [say.faults, section.faults ? faultsText(section.faults) : say.everyCall],
    [say.budget, duration(section.budget.timeMs)],
  ] as const
})
/** Services have no quorum, so their outages are not counted. */
const hasOutage = computed(() => planner.valid !== null && (has(planner.valid.plan, 'quorum') || preview.value?.worst))
const outage = computed(() => {
  const found = preview.value
  if (!found?.worst) return t.plans.preview.noOutage
  const { out, atMs, ids, isQuorumLost } = found.worst
  return isQuorumLost
    ? t.plans.preview.quorumLost(out, found.voters, moment(atMs), ids.join(', '))
    : t.plans.preview.outage(out, found.voters, moment(atMs), ids.join(', '))
})
/** The alert that fires first, as the shortest outage that it detects. */
const alerts = computed(() => {
  const known = (preview.value?.alerts ?? []).filter(({ sees_outage_ms }) => sees_outage_ms !== null)
  const first = known.toSorted((a, b) => a.sees_outage_ms! - b.sees_outage_ms!)[0]
  return first ? t.plans.preview.alert(first.severity, duration(first.sees_outage_ms)) : t.plans.preview.noAlert
})
const calls = computed(() => {
  const { schedule, cleanup } = preview.value!.schedule
  const total = (kind: 'calls' | 'undo'): number => schedule.reduce((sum, fault) => sum + fault[kind].length, 0)
  return t.plans.preview.callsText(total('calls'), total('undo'), cleanup.length)
})

/** All alerts and all calls; null = not shown. */
const details = shallowRef<Details | null>(null)
function showDetails(): void {
  const { alerts, schedule } = preview.value!
  const columns = (['rule', 'slo', 'severity', 'detects'] as const).map((name) => ({
    name: t.plans.preview.columns[name],
  }))
  const rows = alerts.map(({ rule, slo, severity, sees_outage_ms, blind }) => [
    translated(ruleText(rule)),
    slo,
    severity,
    sees_outage_ms === null
      ? t.plans.preview.blind(translated(blind ?? ''))
      : t.plans.preview.detects(duration(sees_outage_ms)),
  ])
  details.value = {
    kind: 'details',
    id: 'schedule',
    summary: [t.plans.preview.details],
    blocks: [
      ...(rows.length === 0 ? [] : [{ kind: 'table', id: 'alerts', columns, rows } as const]),
      { kind: 'code', text: scheduleLines(schedule).join('\n') },
    ],
  }
}
/** What the forecast depends on; null = there is none, because no node is out or a run is in progress. */
const simulated = computed(() =>
  planner.valid?.preview.worst && has(planner.valid.plan, 'raft') && !live.isRunning
    ? JSON.stringify([planner.valid.plan.cluster, planner.valid.plan.zones])
    : null,
)
/** has its place from the start, so that nothing moves under the pointer when it arrives */
const election = ref(NONE)
watch(
  simulated,
  async (cluster) => {
    const result = cluster && (await call('plan:forecast', { text: planner.text }))
    if (cluster !== simulated.value) return
    election.value =
      result && result.ok && result.value
        ? t.plans.preview.electionText(duration(result.value.medianMs), duration(result.value.p95Ms))
        : NONE
  },
  { immediate: true },
)
const compare = (): void => question.open({ key: OPEN_PLAN, text: systems.withWholePaths(planner.text) })
const blocked = computed(() => (planner.isValid ? reason.value : t.plans.preview.errors(planner.errors.length)))
</script>

<template>
  <section class="before panel rigid" :aria-label="t.plans.preview.title">
    <dl v-if="search" class="flexible wrap">
      <div v-for="[name, value] in search" :key="name" class="flexible gap-2">
        <dt class="soft">{{ name }}</dt>
        <dd>{{ value }}</dd>
      </div>
    </dl>
    <dl v-else-if="preview" class="flexible wrap">
      <div class="flexible gap-2">
        <dt class="soft">{{ t.plans.preview.duration }}</dt>
        <dd>
          {{
            preview.expectedMs === null ? clock(preview.durationMs) : texts.recovering.atMost(clock(preview.durationMs))
          }}
          <span v-if="preview.warmUpDelayMsMax > 0" class="soft">{{
            texts.warming.plusDelay(preview.warmUpDelayMsMax)
          }}</span>
        </dd>
      </div>
      <div v-if="hasOutage" class="flexible gap-2">
        <dt class="soft one-line">{{ t.plans.preview.worst }}</dt>
        <dd :class="{ lost: preview.worst?.isQuorumLost }">{{ outage }}</dd>
      </div>
      <div v-if="simulated" class="flexible gap-2" :title="t.plans.preview.electionHelp">
        <dt class="soft">{{ t.plans.preview.election }}</dt>
        <dd>{{ election }}</dd>
      </div>
      <div class="flexible gap-2">
        <dt class="soft">{{ t.plans.preview.alerts }}</dt>
        <dd>{{ alerts }}</dd>
      </div>
      <div class="flexible gap-2">
        <dt class="soft">{{ t.plans.preview.calls }}</dt>
        <dd>{{ calls }} <button type="button" class="link" @click="showDetails">{{ t.plans.preview.show }}</button></dd>
      </div>
    </dl>
    <ul v-if="problems.length > 0" class="problems">
      <li v-for="(problem, i) in problems.slice(0, 3)" :key="i">
        <button type="button" :class="problem.severity" @click="emit('problem', problem)">
          {{ t.plans.preview.line(problem.line) }} {{ translated(problem.message) }}
        </button>
        <FixButtons :problem="problem" />
      </li>
      <li v-if="problems.length > 3" class="soft">
        {{ t.plans.preview.more(problems.length - 3) }}
      </li>
    </ul>
    <div class="run">
      <RepeatButton
        v-if="preview"
        :text="planner.text"
        :duration-ms="preview.expectedMs ?? preview.durationMs"
        :disabled="blocked !== null || live.isStarting"
      />
      <button v-if="!search" type="button" class="action compare" :disabled="!planner.isValid" @click="compare">
        {{ t.app.nav.compare }}
      </button>
      <button
        type="button"
        class="action primary"
        :disabled="blocked !== null || live.isStarting"
        aria-keyshortcuts="Control+Enter"
        @click="start(planner.text)"
      >
        {{ live.isStarting ? t.home.starting : t.home.run }}
      </button>
      <p v-if="blocked" class="soft small">{{ blocked }}</p>
    </div>
    <DetailsDialog v-model="details" />
  </section>
</template>

<style scoped>
.before {
  display: grid;
  grid-template-columns: minmax(0, 1fr) auto;
  gap: var(--gap-2) var(--gap-4);
  padding: var(--gap-2) var(--gap-4);
}

dl {
  align-content: center;
  gap: 0 var(--gap-6);
}

.lost {
  color: var(--warning);
}

.run {
  grid-row: 1;
  grid-column: 2;
  text-align: right;
}

.compare {
  margin-right: var(--gap-2);
}

.problems {
  grid-column: 1 / -1;
}

.problems .error::before {
  content: '✕ ';
  color: var(--warning);
  font-weight: 600;
}

.problems .warning::before {
  content: '! ';
  color: var(--text-soft);
  font-weight: 600;
}
</style>
