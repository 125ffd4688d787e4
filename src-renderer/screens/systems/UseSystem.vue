<!-- The actions on a system. The default slot has those that come first, and `playground` its options. -->
<script setup lang="ts">
import { texts } from '@shared/languages'
import type { Description } from '@shared/descriptions/description'
import { t } from '../../i18n'
import { checkup } from '../../stores/checkup'
import { live } from '../../stores/live'
import { startCallByCall, startTimeouts } from '../plans/start'
import { compare, openPlan, play, type UsedSystem } from './actions'
import MeasureTimeouts from './MeasureTimeouts.vue'

const { nodes = 1 } = defineProps<{
  description: Description | null
  /** performs an action, once the system is ready for it */
  use: (action: (system: UsedSystem) => unknown) => void
  /** the size of a playground, for a system without a description */
  nodes?: number
  hasErrors?: boolean
  /** the check-up is the next step */
  isReady: boolean
}>()

const say = t.ownSystems.next
</script>

<template>
  <div class="flexible wrap gap-2 prose" role="group" :aria-label="say.label">
    <slot />
    <button
      type="button"
      class="action"
      :disabled="hasErrors || !live.canStart"
      :title="say.playgroundHint"
      @click="use((system) => play(system, nodes))"
    >
      {{ say.playground }}
    </button>
    <slot name="playground" />
    <button
      type="button"
      class="action"
      :class="{ primary: isReady }"
      :disabled="hasErrors"
      :title="texts.checkups.screen.intro"
      @click="use(({ reference }) => checkup.prepare(reference))"
    >
      {{ t.app.nav.checkup }}
    </button>
    <template v-if="description?.client.kind === 'named' || description?.compose">
      <button
        type="button"
        class="action"
        :disabled="hasErrors || !live.canStart"
        :title="texts.callReport.screen.hint"
        @click="use(({ reference }) => startCallByCall(reference))"
      >
        {{ texts.callReport.name }}
      </button>
      <MeasureTimeouts
        :disabled="hasErrors || !live.canStart"
        @start="(longestMs) => use(({ reference }) => startTimeouts(reference, longestMs))"
      />
    </template>
    <button type="button" class="action" :disabled="hasErrors" :title="t.study.intro" @click="use(compare)">
      {{ t.app.nav.compare }}
    </button>
    <button type="button" class="action" :disabled="hasErrors" @click="use(openPlan)">{{ say.plan }}</button>
  </div>
</template>
