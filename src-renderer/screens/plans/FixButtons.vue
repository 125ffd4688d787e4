<!-- A button for each correction that a problem suggests. -->
<script setup lang="ts">
import { computed } from 'vue'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { fixesOf } from '@shared/plan/editing/fix'
import type { Problem } from '@shared/yaml/source'
import { t } from '../../i18n'
import { planner } from '../../stores/planner'

const props = defineProps<{ problem: Problem }>()
/** None while the text has changed since the check, because positions in it may have moved. */
const fixes = computed(() => (planner.text === planner.checkedText ? fixesOf(planner.checkedText, props.problem) : []))
</script>

<template>
  <span>
    <button
      v-for="{ value, edit } in fixes"
      :key="String(value)"
      type="button"
      class="link"
      :title="problem.addsTo && translated(value)"
      @click="planner.edit(() => ({ edit }))"
    >
      {{ problem.addsTo ? texts.intent.add : t.plans.use(translated(value)) }}
    </button>
  </span>
</template>

<style scoped>
/* The choices stay in one line if they can. */
span {
  display: inline-block;
}

button {
  margin-left: var(--gap-2);
}
</style>
