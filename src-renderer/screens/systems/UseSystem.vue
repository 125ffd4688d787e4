<!-- The actions on a system. The default slot has those that come first, and `playground` its options. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { texts } from '@shared/languages'
import { t } from '../../i18n'
import MenuBox, { type MenuItem } from '../../parts/MenuBox.vue'
import { checkup } from '../../stores/checkup'
import { live } from '../../stores/live'
import { overview } from '../../stores/overview'
import { systemPage } from '../../stores/systemPage'
import { startCallByCall, startTimeouts } from '../plans/start'
import { compare, openPlan, play, type UseSystem } from './actions'
import MeasureTimeouts from './MeasureTimeouts.vue'

const { nodes = 1, use } = defineProps<{
  use: UseSystem
  /** the size of a playground, for a system without a description */
  nodes?: number
  hasErrors?: boolean
  /** the check-up is the next step */
  isReady: boolean
}>()

const say = t.ownSystems.next
const asksForWait = ref(false)

const others = computed((): MenuItem[] => {
  const { description } = systemPage
  const isDisabled = !live.canStart
  const oneAtATime = [
    { text: texts.callReport.name, isDisabled, run: () => use(({ reference }) => startCallByCall(reference)) },
    { text: say.timeouts, isDisabled, run: () => void (asksForWait.value = true) },
  ]
  return [
    { text: say.chooseExperiments, run: () => use(({ reference }) => checkup.prepare(reference)) },
    ...(description?.client.kind === 'named' || description?.compose ? oneAtATime : []),
    { text: t.app.nav.compare, isApart: true, run: () => use(compare) },
    { text: say.plan, run: () => use(openPlan) },
  ]
})
</script>

<template>
  <div class="flexible gap-2 prose" role="group" :aria-label="say.label">
    <slot />
    <button
      type="button"
      class="action"
      :class="{ primary: isReady }"
      :disabled="hasErrors || !live.canStart || overview.progress !== null"
      :title="texts.checkups.screen.intro"
      @click="use(({ reference }) => checkup.startFor(reference))"
    >
      {{ texts.checkups.screen.start }}
    </button>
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
    <MenuBox align="end" :items="others">
      <button type="button" class="action" :disabled="hasErrors">{{ say.more }}</button>
    </MenuBox>
    <MeasureTimeouts
      v-model:open="asksForWait"
      @start="(longestMs) => use(({ reference }) => startTimeouts(reference, longestMs))"
    />
  </div>
</template>
