<!-- What the trainee believes: up to two causes, where they are, and a sentence. -->
<script setup lang="ts">
import { words } from '@shared/languages'
import { causes } from '@shared/run/diagnosis'
import { t } from '../../i18n'
import { type Answer, drills } from '../../stores/drills'

defineProps<{ nodes: readonly string[] }>()

function toggle(answer: Answer['causes'][number], node: string): void {
  answer.nodes = answer.nodes.includes(node) ? answer.nodes.filter((one) => one !== node) : [...answer.nodes, node]
}

/** “Nothing is wrong” excludes other causes. */
function choose(index: number): void {
  const { causes: chosen } = drills.answer
  if (index === 0 && chosen[0]!.cause === 'nothing') chosen.splice(1)
  if (index === 1 && chosen[1]!.cause === '') chosen.splice(1)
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
      <div class="flexible gap-1" role="group" :aria-label="t.drills.hypothesis.where">
        <button
          v-for="node in nodes"
          :key="node"
          type="button"
          class="choice"
          :aria-pressed="one.nodes.includes(node)"
          :disabled="['', 'nothing'].includes(one.cause)"
          @click="toggle(one, node)"
        >
          {{ node }}
        </button>
        <button
          v-if="i === 0 && drills.answer.causes.length === 1 && !['', 'nothing'].includes(one.cause)"
          type="button"
          class="link to-end"
          @click="drills.answer.causes.push({ cause: '', nodes: [] })"
        >
          {{ t.drills.hypothesis.add }}
        </button>
      </div>
    </template>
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
