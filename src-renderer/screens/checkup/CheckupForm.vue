<!-- Chooses the system of a check-up, its settings and its experiments. -->
<script setup lang="ts">
import { computed, watch } from 'vue'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { duration } from '@shared/result/words/numbers'
import MissingProgram from '../../parts/MissingProgram.vue'
import PanelBox from '../../parts/PanelBox.vue'
import SystemSelect from '../../parts/SystemSelect.vue'
import { checkup } from '../../stores/checkup'
import { live } from '../../stores/live'
import { systems } from '../../stores/systems'
import { startCallByCall } from '../plans/start'

const say = texts.checkups.screen

watch(() => [checkup.system, checkup.settings], checkup.foresee, { immediate: true })

const experiments = computed(() => checkup.preview?.experiments ?? [])
const chosen = computed(() => experiments.value.filter(({ id }) => !checkup.skipped.includes(id)).length)
const time = computed(() => duration(((checkup.preview?.durationMs ?? 0) * chosen.value) / experiments.value.length))

const description = computed(() => {
  const found = systems.entryOf(checkup.system)?.found
  return found && 'description' in found ? found.description : null
})
/** The experiments follow from the links, so there is nothing to choose from yet. */
const areLinksUnknown = computed(() => description.value?.compose?.isSurveyed === false)
watch(areLinksUnknown, checkup.foresee)

/** the settings of the description, with their defaults */
const example = computed(() => {
  const settings = Object.entries(description.value?.settings ?? {})
  return (
    settings.map(([name, { text }]) => `${name}=${text}`).join(', ') ||
    (description.value?.compose ? '' : 'cluster.nodes=3')
  )
})

function toggleAll(): void {
  const withFault = experiments.value.filter(({ fault }) => fault !== null)
  checkup.skipped = checkup.skipped.length > 0 ? [] : withFault.map(({ id }) => id)
}

function toggle(id: string): void {
  const { skipped } = checkup
  checkup.skipped = skipped.includes(id) ? skipped.filter((one) => one !== id) : [...skipped, id]
}
</script>

<template>
  <form class="in-column gap-3" @submit.prevent="checkup.start">
    <div class="in-row gap-3">
      <SystemSelect :system="checkup.system" @choose="checkup.choose" />
      <label class="in-row gap-2 grow">
        {{ say.settings }}
        <input v-model.lazy="checkup.settings" class="grow mono" :placeholder="example" spellcheck="false" />
      </label>
      <button
        v-if="description?.client.kind === 'named'"
        type="button"
        class="action"
        :disabled="!live.canStart"
        :title="texts.callReport.screen.hint"
        @click="startCallByCall(checkup.system, checkup.subject().set)"
      >
        {{ texts.callReport.name }}
      </button>
      <button class="action primary" :disabled="!live.canStart || (chosen < 2 && !areLinksUnknown)">
        {{ say.start }}
      </button>
    </div>
    <MissingProgram :system="checkup.system" />
    <p v-if="areLinksUnknown" class="soft" role="status">{{ texts.composeVerbs.allExperiments }}</p>
    <p v-else-if="checkup.problem" class="caution" role="alert">
      {{ translated(checkup.problem.message) }} {{ translated(checkup.problem.remedy ?? '') }}
    </p>
    <PanelBox v-if="checkup.preview && !areLinksUnknown" :title="say.experiments">
      <template #aside>
        <span class="soft" role="status">{{ say.about(chosen, time) }}</span>
        <button type="button" class="action quiet" @click="toggleAll">
          {{ checkup.skipped.length > 0 ? say.selectAll : say.selectNone }}
        </button>
      </template>
      <ul>
        <li v-for="{ id, name, fault } in experiments" :key="id">
          <label class="in-row gap-2">
            <input
              type="checkbox"
              :checked="!checkup.skipped.includes(id)"
              :disabled="fault === null"
              @change="toggle(id)"
            />
            {{ translated(name) }}
          </label>
        </li>
      </ul>
    </PanelBox>
  </form>
</template>

<style scoped>
ul {
  columns: 280px;
}

li {
  padding: 4px 0;
  break-inside: avoid;
}
</style>
