<!-- The top of the Live screen: whether the cluster serves, then phase, leader, availability, P99, failures, load, alerts and faults. -->
<script setup lang="ts">
import { ProgressIndicator, ProgressRoot } from 'reka-ui'
import { computed } from 'vue'
import type { LiveFrame } from '@shared/run/live'
import { grammar, words } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { alertOf } from '@shared/result/words/alert-text'
import { clock, count, duration, roughShare, share, seconds } from '@shared/result/words/numbers'
import { liveFailedShare, liveP99Text } from '@shared/result/words/times'
import { t } from '../../i18n'
import { live } from '../../stores/live'
import EndedNotice from './EndedNotice.vue'
import { currentOrNextFault } from './faults'

const props = defineProps<{ frame: LiveFrame }>()

/** A longer id of a fault gets a smaller font. */
const LARGE_LETTERS_MAX = 13

const elapsedMs = computed(() => Math.min(Math.max(0, props.frame.nowMs), props.frame.totalMs))
/** Returns why the cluster isn't serving; otherwise the current step, or how long the state has lasted. */
const explanation = computed(() => {
  const { phase, reason, step, stateForMs } = props.frame
  if (phase === 'warmup' && step !== '') return translated(step)
  return translated(reason) || (step === '' ? t.live.stateFor(seconds(stateForMs, 0)) : translated(step))
})
const progress = computed(() => (props.frame.totalMs > 0 ? elapsedMs.value / props.frame.totalMs : 0))
/** Its game master ends it, so its time limit is no plan. */
const isGameDay = computed(() => Boolean(props.frame.drill?.team))
const phase = computed(() =>
  isGameDay.value ? t.gameDay.name : props.frame.drill ? t.drills.drill : words.timeline.phases[props.frame.phase],
)
const title = computed(() => props.frame.drill?.brief.service ?? props.frame.title)
const fault = computed(() => currentOrNextFault(props.frame))
const faultName = computed(() =>
  fault.value?.isActive ? t.live.activeFaultCount(fault.value.activeCount) : t.live.nextFault,
)
const faultNote = computed(() => {
  if (!fault.value) return props.frame.faults.length > 0 ? t.live.noFault : ''
  const { isActive, inMs, forMs } = fault.value
  if (!isActive) return t.live.inTime(seconds(inMs, 0))
  return forMs === null ? '' : t.live.stateFor(seconds(forMs, 0))
})
const latencyNote = computed(() => {
  const { p99, max, latencyOverMs } = props.frame.load
  return p99 === null && max !== null ? t.live.tooFew : t.live.lastSeconds(seconds(latencyOverMs))
})
const firing = computed(() => props.frame.alerts.filter(({ resolvedMs }) => resolvedMs === null))
/** A page comes before a ticket, then the oldest alert. */
const worstAlert = computed(() => firing.value.find(({ severity }) => severity === 'page') ?? firing.value[0] ?? null)
const alertsTitle = computed(() =>
  grammar.separate(
    firing.value.map((alert) => grammar.labelled(words.timeline.severity[alert.severity], alertOf(alert))),
  ),
)
const stopText = computed(() => {
  if (live.stopRequestedAtMs === null || !live.isRunning) return t.live.stop
  return t.live.stopping(seconds(live.nowMs - live.stopRequestedAtMs, 0))
})
</script>

<template>
  <section class="strip" :data-state="frame.state" :aria-label="title">
    <EndedNotice v-if="frame.ended" :frame="frame" />
    <div v-else class="top">
      <div class="banner" :class="frame.state.toLowerCase().replace(' ', '-')">
        <p class="state" role="status">
          <strong>{{ t.live.state[frame.state] }}</strong>
          <span class="reason">{{ explanation }}</span>
        </p>
        <p class="title">{{ title }}</p>
      </div>
      <slot name="end">
        <button
          type="button"
          class="action"
          :disabled="!live.isRunning || live.isStopping"
          :title="t.live.stopHint"
          aria-keyshortcuts="Control+Shift+."
          @click="live.stop()"
        >
          <svg width="10" height="10" aria-hidden="true"><rect width="10" height="10" rx="1" fill="currentColor" /></svg
          >{{ stopText }}
        </button>
      </slot>
    </div>
    <div class="figures">
      <div class="phase">
        <p class="one-line"><strong>{{ phase }}</strong></p>
        <p v-if="isGameDay" class="clock" role="timer">{{ clock(elapsedMs) }}</p>
        <ProgressRoot v-else class="bar" :model-value="Math.round(progress * 100)" :max="100" :aria-label="phase">
          <ProgressIndicator class="done" :style="{ width: `${progress * 100}%` }" />
          <i
            v-for="part in frame.phases.slice(1)"
            :key="part.phase"
            :style="{ left: `${(part.fromMs / frame.totalMs) * 100}%` }"
          />
        </ProgressRoot>
        <p v-if="!isGameDay" class="note">
          {{
            frame.drill || frame.mayEndEarly
              ? t.drills.elapsed(clock(elapsedMs), clock(frame.totalMs))
              : t.live.elapsed(clock(elapsedMs), clock(frame.totalMs))
          }}
        </p>
      </div>
      <dl>
        <div v-if="frame.isLed" class="leader">
          <dt>{{ t.live.leader }}</dt>
          <dd>{{ frame.leader?.node ?? t.live.noLeader }}</dd>
          <dd class="note">{{ frame.leader ? t.live.term(frame.leader.term) : ' ' }}</dd>
        </div>
        <div class="availability">
          <dt>{{ t.live.availability }}</dt>
          <dd>{{ share(frame.load.availability) }}</dd>
          <dd class="note">{{ t.live.lastSecond }}</dd>
        </div>
        <div class="p99">
          <dt>{{ t.live.p99 }}</dt>
          <dd>{{ liveP99Text(frame.load) }}</dd>
          <dd class="note">{{ latencyNote }}</dd>
        </div>
        <div class="failed">
          <dt>{{ words.times.failed }}</dt>
          <dd>{{ roughShare(liveFailedShare(frame.load)) }}</dd>
          <dd class="note">
            {{ frame.load.failedP50 === null ? t.live.lastSecond : t.live.failedAfter(duration(frame.load.failedP50)) }}
          </dd>
        </div>
        <div class="in-flight">
          <dt>{{ t.live.inFlight }}</dt>
          <dd>{{ count(frame.load.inFlight) }}</dd>
          <dd class="note">
            {{ frame.load.oldestMs === null ? ' ' : t.live.oldest(seconds(frame.load.oldestMs)) }}
          </dd>
        </div>
        <div
          class="alerts"
          :class="{ firing: worstAlert }"
          :title="alertsTitle"
          :data-alerts="firing.length"
          aria-live="polite"
        >
          <dt>{{ t.live.alerts }}</dt>
          <dd>{{ worstAlert ? words.timeline.severity[worstAlert.severity] : t.live.none }}</dd>
          <dd class="note">
            {{
              worstAlert ? t.live.stateFor(seconds(Math.max(0, frame.nowMs - worstAlert.firedMs), 0)) : t.live.noAlert
            }}
          </dd>
        </div>
        <div v-if="!frame.drill" class="fault">
          <dt>{{ faultName }}</dt>
          <dd :class="{ long: fault && fault.id.length > LARGE_LETTERS_MAX }">{{ fault?.id ?? t.live.none }}</dd>
          <dd class="note">{{ faultNote }}</dd>
        </div>
      </dl>
    </div>
  </section>
</template>

<style scoped src="./strip.css"></style>
