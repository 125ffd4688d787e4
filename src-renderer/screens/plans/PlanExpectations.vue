<!-- The expectations in one line below the hypothesis, because they alone decide whether it holds. -->
<script setup lang="ts">
import { computed } from 'vue'
import { texts } from '@shared/languages'
import { plannedFaultsOf } from '@shared/plan/faults/planned'
import { expectationLabel } from '@shared/result/outcome'
import { t } from '../../i18n'
import { planner } from '../../stores/planner'

const emit = defineEmits<{ edit: [] }>()

const SHOWN_MAX = 6
const say = texts.intent
const expectations = computed(() => planner.valid?.plan.expect ?? [])
const faults = computed(() => (planner.valid ? plannedFaultsOf(planner.valid.plan) : []))
const shown = computed(() =>
  expectations.value
    .slice(0, SHOWN_MAX)
    .map(({ metric, is, slo, check = null, fault, during, phase, op, group, link }) => {
      const scope = Object.entries({ slo, check, fault, during, phase, op, group, link }).filter(
        ([, value]) => value !== null,
      )
      return { name: expectationLabel({ metric, ...Object.fromEntries(scope) }, faults.value), is }
    }),
)
</script>

<template>
  <div class="expectations in-row wrap gap-1 rigid small">
    <span class="soft">{{ shown.length === 0 ? say.none : say.holdsIf }}</span>
    <span v-for="({ name, is }, i) in shown" :key="i" class="expectation">{{ name }} <b>{{ is }}</b></span>
    <span v-if="expectations.length > SHOWN_MAX" class="soft">{{
      t.plans.preview.more(expectations.length - SHOWN_MAX)
    }}</span>
    <button type="button" class="link" :aria-label="say.editLabel" @click="emit('edit')">{{ say.edit }}</button>
  </div>
</template>

<style scoped>
.expectations {
  padding-left: 9px; /* as the text of the fields above */
}

.expectation {
  padding: 0 6px;
  border-radius: 4px;
  background: var(--raised);
  line-height: 18px;
}
</style>
