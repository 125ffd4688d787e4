<!-- Stands beside a number of a fault, and opens the search for the value at which the plan stops holding. -->
<script setup lang="ts">
import type { Field } from '@shared/yaml/field'
import { t } from '../../i18n'
import { planner } from '../../stores/planner'
import { OPEN_PLAN, question } from '../../stores/question'
import { rangeAround } from '../../stores/questionForm'
import { systems } from '../../stores/systems'

/** `fault`: the id of its entry */
const props = defineProps<{ fault: string; name: string; field: Field<unknown>; value: unknown }>()

function search(): void {
  const { fault, name, field, value } = props
  const text = systems.withWholePaths(planner.text)
  const index = planner.valid!.plan.timeline.findIndex(({ id }) => id === fault)
  const between = rangeAround(text, `timeline[${index}].${name}`, field, typeof value === 'number' ? value : 0)
  question.search({ key: OPEN_PLAN, text }, `timeline.${fault}.${name}`, between)
}
</script>

<template>
  <button v-if="field.min !== undefined" type="button" class="link small" :disabled="!planner.isValid" @click="search">
    {{ t.study.find }}
  </button>
</template>

<style scoped>
button {
  grid-column: 2;
  justify-self: end;
  min-height: 24px;
}
</style>
