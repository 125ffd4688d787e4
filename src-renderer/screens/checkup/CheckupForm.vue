<!-- Chooses the system of a check-up, its settings and its experiments. -->
<script setup lang="ts">
import { computed, watch } from 'vue'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { roughTime } from '@shared/checkup/document/checkup'
import MissingProgram from '../../parts/MissingProgram.vue'
import PanelBox from '../../parts/PanelBox.vue'
import SystemSelect from '../../parts/SystemSelect.vue'
import { checkup } from '../../stores/checkup'
import { live } from '../../stores/live'
import { systems } from '../../stores/systems'
import { startCallByCall } from '../plans/start'

const CONTROL_ID = 'no-fault'

const say = texts.checkups.screen
const { options } = texts.checkupReport

watch(() => [checkup.system, checkup.settings], checkup.foresee, { immediate: true })

const experiments = computed(() => checkup.preview?.experiments ?? [])
const hasFault = computed(() => experiments.value.some(({ id, fault }) => fault && !checkup.skipped.includes(id)))
/** The first experiment always runs, and the run without a fault comes before any fault under load. */
const isRequired = (id: string): boolean => id === experiments.value[0]?.id || (id === CONTROL_ID && hasFault.value)
const isChosen = (id: string): boolean => isRequired(id) || !checkup.skipped.includes(id)
const chosen = computed(() => experiments.value.filter(({ id }) => isChosen(id)).length)
const hasExperiment = computed(() => experiments.value.some(({ id }) => id !== CONTROL_ID && isChosen(id)))
const time = computed(() => {
  const expectedMs = ((checkup.preview?.expectedMs ?? 0) * chosen.value) / experiments.value.length
  return roughTime(Math.min(expectedMs, checkup.budgetMs ?? Infinity))
})

const description = computed(() => systems.descriptionOf(checkup.system))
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
  checkup.skipped = checkup.skipped.length > 0 ? [] : experiments.value.slice(1).map(({ id }) => id)
}

function toggle(id: string): void {
  const { skipped } = checkup
  checkup.skipped = skipped.includes(id) ? skipped.filter((one) => one !== id) : [...skipped, id]
}
</script>

<template>
  <form class="in-column gap-3" @submit.prevent="checkup.start">
    <div class="in-row gap-3 wrap">
      <SystemSelect :system="checkup.system" @choose="checkup.choose" />
      <label class="settings in-row gap-2 grow">
        {{ say.settings }}
        <input v-model.lazy="checkup.settings" class="grow mono" :placeholder="example" spellcheck="false" />
      </label>
      <label class="in-row gap-2 rigid">
        {{ options.budgetField }}
        <input
          v-model.lazy="checkup.budget"
          class="budget mono"
          :placeholder="options.noBudget"
          :title="options.budgetHint"
          spellcheck="false"
        />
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
      <button
        class="action primary"
        :disabled="!live.canStart || checkup.budgetMs === null || (!hasExperiment && !areLinksUnknown)"
      >
        {{ say.start }}
      </button>
    </div>
    <MissingProgram :system="checkup.system" />
    <p v-if="checkup.budgetMs === null" class="caution" role="alert">{{ options.notBudget(checkup.budget) }}</p>
    <p v-if="areLinksUnknown" class="soft" role="status">{{ texts.composeVerbs.allExperiments }}</p>
    <p v-else-if="checkup.problem" class="caution" role="alert">
      {{ translated(checkup.problem.message) }} {{ translated(checkup.problem.remedy ?? '') }}
    </p>
    <PanelBox v-if="checkup.preview && !areLinksUnknown" :title="say.experiments">
      <template #aside>
        <span class="soft" role="status">{{ say.about(chosen, time) }}</span>
        <button v-if="!checkup.usual" type="button" class="action quiet" @click="checkup.listAll">
          {{ say.listAll }}
        </button>
        <button type="button" class="action quiet" @click="toggleAll">
          {{ checkup.skipped.length > 0 ? say.selectAll : say.selectNone }}
        </button>
      </template>
      <p class="soft small">{{ options.order }}</p>
      <ul>
        <li v-for="{ id, name } in experiments" :key="id">
          <label class="in-row gap-2">
            <input type="checkbox" :checked="isChosen(id)" :disabled="isRequired(id)" @change="toggle(id)" />
            {{ translated(name) }}
          </label>
        </li>
      </ul>
    </PanelBox>
  </form>
</template>

<style scoped>
.settings {
  min-width: 360px;
}

.budget {
  width: 72px;
}

ul {
  columns: 280px;
}

li {
  padding: 4px 0;
  break-inside: avoid;
}
</style>
