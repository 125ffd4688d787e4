<!-- What can be done with the open description. Each button saves it first. -->
<script setup lang="ts">
import { computed } from 'vue'
import { texts } from '@shared/languages'
import { firstPlan } from '@shared/plan/templates/first-plan'
import type { Description } from '@shared/system/description'
import { unusedLinksIn } from '@shared/system/trial'
import { t } from '../../i18n'
import { checkup } from '../../stores/checkup'
import { live } from '../../stores/live'
import { navigation } from '../../stores/navigation'
import { ownSystems } from '../../stores/ownSystems'
import { planner } from '../../stores/planner'
import { systems } from '../../stores/systems'
import { trial } from '../../stores/trial'
import { startCallByCall } from '../plans/start'

const say = t.ownSystems.next

const canStart = computed(() => ownSystems.isValid && live.canStart)
/** After a good trial, the plan is the next step. */
const hasWorked = computed(() => trial.state?.end === 'works' && !trial.isOutdated)

async function use(action: (path: string, description: Description) => Promise<unknown>): Promise<void> {
  const saved = await ownSystems.settle()
  if (saved) await action(saved.path, saved.description)
}

async function play(system: string): Promise<void> {
  // A description has its own number of nodes, so any valid number will do.
  if (await live.start({ playground: { nodes: 1, system } })) navigation.go('live')
}

async function plan(path: string, description: Description): Promise<void> {
  const title = say.planTitle(description.name)
  const unused = hasWorked.value ? unusedLinksIn(trial.state!.steps) : []
  planner.openCopy(title, firstPlan(description, path, title, unused))
  await systems.read(path)
  navigation.go('plans')
}
</script>

<template>
  <div class="flexible gap-2" role="group" :aria-label="say.label">
    <button type="button" class="action" :disabled="!canStart" @click="use(play)">{{ say.playground }}</button>
    <button type="button" class="action" :disabled="!canStart" @click="use(checkup.startFor)">{{ say.checkup }}</button>
    <button
      type="button"
      class="action"
      :disabled="!canStart"
      :title="texts.callReport.screen.hint"
      @click="use((path) => startCallByCall(path))"
    >
      {{ texts.callReport.name }}
    </button>
    <button
      type="button"
      class="action"
      :class="{ primary: hasWorked }"
      :disabled="!ownSystems.isValid"
      @click="use(plan)"
    >
      {{ say.plan }}
    </button>
  </div>
</template>
