<!-- What the trainee believes: the causes, where they are, and a sentence. -->
<script setup lang="ts">
import { computed } from 'vue'
import type { LiveFrame } from '@shared/run/live'
import { words } from '@shared/languages'
import { linkNames } from '@shared/plan/topology/services'
import { linkTitle } from '@shared/result/charts/link-charts'
import { CAUSES_MAX, causesFor } from '@shared/run/drills/drill'
import { t } from '../../i18n'
import { type TraineeInput, drills } from '../../stores/drills'

const props = defineProps<{ frame: LiveFrame | null }>()

const causes = computed(() => causesFor(props.frame?.capabilities ?? []))
/** Only a game master can bring about more than two causes. */
const most = computed(() => (props.frame?.drill?.team ? CAUSES_MAX : 2))
/** Services have too many places for a button each, so lists offer them. */
const lists = computed(() => {
  const services = props.frame?.services ?? []
  const { ofServices } = t.drills
  return [
    { name: ofServices.services, places: services.map(({ name }) => name) },
    { name: ofServices.replicas, places: services.flatMap(({ nodes }) => (nodes.length > 1 ? nodes : [])) },
    { name: ofServices.links, places: linkNames({ services }) },
  ].filter(({ places }) => places.length > 0)
})
const buttonsOf = (answer: TraineeInput['causes'][number]): string[] =>
  lists.value.length > 0 ? answer.nodes : (props.frame?.nodes.map(({ id }) => id) ?? [])

function addPlace(answer: TraineeInput['causes'][number], event: Event): void {
  const select = event.target as HTMLSelectElement
  if (!answer.nodes.includes(select.value)) toggle(answer, select.value)
  select.value = ''
}

function toggle(answer: TraineeInput['causes'][number], node: string): void {
  answer.nodes = answer.nodes.includes(node) ? answer.nodes.filter((one) => one !== node) : [...answer.nodes, node]
}

/** “Nothing is wrong” excludes other causes. */
function choose(index: number): void {
  const { causes: chosen } = drills.answer
  if (index === 0 && chosen[0]!.cause === 'nothing') chosen.splice(1)
  if (index > 0 && chosen[index]!.cause === '') chosen.splice(index, 1)
}
</script>

<template>
  <div class="in-column gap-1">
    <template v-for="(one, i) in drills.answer.causes" :key="i">
      <select
        v-model="one.cause"
        :aria-label="i === 0 ? t.drills.hypothesis.what : t.drills.hypothesis.second"
        @change="choose(i)"
      >
        <option value="">{{ i === 0 ? t.drills.hypothesis.choose : t.drills.hypothesis.nothingElse }}</option>
        <option v-if="i === 0" value="nothing">{{ t.drills.hypothesis.nothing }}</option>
        <option v-for="cause in causes" :key="cause" :value="cause">{{ words.diagnosis.causes[cause] }}</option>
      </select>
      <div class="flexible wrap gap-1" role="group" :aria-label="t.drills.hypothesis.where">
        <select
          v-if="lists.length > 0"
          class="places"
          :aria-label="t.drills.ofServices.where"
          :disabled="['', 'nothing'].includes(one.cause)"
          @change="addPlace(one, $event)"
        >
          <option value="">{{ t.drills.ofServices.where }}</option>
          <optgroup v-for="{ name, places } in lists" :key="name" :label="name">
            <option v-for="place in places" :key="place" :value="place">{{ linkTitle(place) }}</option>
          </optgroup>
        </select>
        <button
          v-for="node in buttonsOf(one)"
          :key="node"
          type="button"
          class="choice"
          :aria-pressed="one.nodes.includes(node)"
          :disabled="['', 'nothing'].includes(one.cause)"
          @click="toggle(one, node)"
        >
          {{ linkTitle(node) }}
        </button>
        <button
          v-if="i === drills.answer.causes.length - 1 && i + 1 < most && !['', 'nothing'].includes(one.cause)"
          type="button"
          class="link to-end"
          @click="drills.answer.causes.push({ cause: '', nodes: [] })"
        >
          {{ t.drills.hypothesis.add }}
        </button>
      </div>
    </template>
    <p v-if="drills.answer.causes.length > 1" class="soft small">{{ t.drills.hypothesis.hedging }}</p>
    <div class="flexible gap-1">
      <input
        v-model="drills.answer.text"
        class="grow"
        type="text"
        maxlength="500"
        :placeholder="t.drills.hypothesis.why"
        :aria-label="t.drills.hypothesis.why"
        @keydown.enter="drills.record()"
      />
      <slot />
    </div>
  </div>
</template>

<style scoped>
.places {
  width: 88px;
}
</style>
