<!-- Chooses what Compare starts from: the crash of an idle leader, or any plan. -->
<script setup lang="ts">
import { computed, onMounted, shallowRef, watchEffect } from 'vue'
import { translated } from '@shared/languages/translated'
import { t } from '../../i18n'
import { loadable } from '../../stores/engine'
import { library } from '../../stores/library'
import { examples } from '../../stores/lists'
import { planner } from '../../stores/planner'
import { type ChosenPlan, OF_SYSTEM, OPEN_PLAN, ownKey, question, readOwnPlan } from '../../stores/question'
import { systems } from '../../stores/systems'

interface Choice {
  key: string
  title: string
  /** null = it can't be read, and the notice says why */
  read(): Promise<string | null> | string | null
}

const { value: comparisons, load } = loadable('comparisons:examples')
onMounted(() => Promise.all([load({}), library.load()]))

const shipped = ({ id, title, text }: { id: string; title: string; text: string }): Choice => ({
  key: `example:${id}`,
  title: translated(title),
  read: () => text,
})

/** It stays in the list when the user looks at another plan. */
const ofSystem = shallowRef<ChosenPlan | null>(null)
watchEffect(() => {
  if (question.plan?.key === OF_SYSTEM) ofSystem.value = question.plan
})

const groups = computed((): Record<keyof typeof t.study.groups, Choice[]> => ({
  system: ofSystem.value ? [{ key: OF_SYSTEM, title: ofSystem.value.title!, read: () => null }] : [],
  open:
    planner.isOpen || question.plan?.key === OPEN_PLAN
      ? [
          {
            key: OPEN_PLAN,
            title: planner.valid?.plan.title ?? planner.name,
            read: () => systems.withWholePaths(planner.text),
          },
        ]
      : [],
  own: library.plans.flatMap(({ id, title }) =>
    title === null ? [] : [{ key: ownKey(id), title, read: () => readOwnPlan(id) }],
  ),
  comparisons: (comparisons.value ?? []).map(shipped),
  examples: examples.plans.map(shipped),
}))

async function choose(event: Event): Promise<void> {
  const { value: key } = event.target as HTMLSelectElement
  if (key === OF_SYSTEM) return question.startFrom(ofSystem.value)
  const choice = Object.values(groups.value)
    .flat()
    .find((one) => one.key === key)
  const text = await choice?.read()
  question.startFrom(choice && text ? { key, title: choice.title, text } : null)
}
</script>

<template>
  <label class="in-row gap-2 one-line">
    {{ t.study.from }}
    <select :value="question.plan?.key ?? ''" @change="choose">
      <option value="">{{ t.study.leaderCrash }}</option>
      <template v-for="(choices, group) in groups" :key="group">
        <optgroup v-if="choices.length > 0" :label="t.study.groups[group]">
          <option v-for="one in choices" :key="one.key" :value="one.key">{{ one.title }}</option>
        </optgroup>
      </template>
    </select>
  </label>
</template>

<style scoped>
select {
  min-width: 0;
}
</style>
