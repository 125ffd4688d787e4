<!-- The weight of each named request in the load, with the share that follows from it. -->
<script setup lang="ts">
import { computed } from 'vue'
import { setValue } from '@shared/yaml/edit'
import { roughShare } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import { planner } from '../../stores/planner'
import ProblemText from './ProblemText.vue'

const props = defineProps<{ mix: Readonly<Record<string, number>> }>()

const total = computed(() => Object.values(props.mix).reduce((sum, weight) => sum + weight, 0))
const problem = computed(() => planner.problems.find(({ path }) => path.startsWith('load.mix')))

/** Writes all weights, because a request that `mix` leaves out is not sent. */
function store(name: string, event: Event): void {
  const weights = Object.entries({ ...props.mix, [name]: Number((event.target as HTMLInputElement).value) })
  planner.edit((text) => setValue(text, 'load.mix', `{ ${weights.map((pair) => pair.join(': ')).join(', ')} }`))
}
</script>

<template>
  <div class="plan-fields" role="group" :aria-label="t.plans.mix">
    <h2>{{ t.plans.mix }}</h2>
    <label v-for="(weight, name) in mix" :key="name" class="plan-field">
      <span class="name soft">{{ name }}</span>
      <span class="in-row gap-2">
        <input type="number" min="0" :value="weight" :aria-label="name" @change="store(name, $event)" />
        <span class="soft">{{ roughShare(total === 0 ? null : weight / total) }}</span>
      </span>
    </label>
    <ProblemText v-if="problem" :problem="problem" />
  </div>
</template>

<style scoped>
.name {
  overflow-wrap: anywhere;
}

.plan-field input {
  width: 80px;
}
</style>
