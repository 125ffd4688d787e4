<!-- Title and hypothesis of the plan, with which its results begin. -->
<script setup lang="ts">
import { computed, ref, useTemplateRef, watch } from 'vue'
import { has } from '@shared/plan/capabilities'
import { asYaml, removeValue, setBelow, setValue } from '@shared/plan/editing/edit'
import { t } from '../../i18n'
import { planner } from '../../stores/planner'

const written = computed(() => ({
  title: planner.outline?.plan?.title ?? '',
  hypothesis: planner.outline?.plan?.hypothesis ?? '',
}))
const title = ref('')
const hypothesis = ref('')
watch(written, (now) => ([title.value, hypothesis.value] = [now.title, now.hypothesis]), { immediate: true })

/** A plan needs a title, so an empty one is not stored. */
function storeTitle(): void {
  const typed = title.value.trim()
  if (typed === written.value.title) return
  if (typed === '' || !planner.edit((text) => setValue(text, 'title', asYaml(typed)))) title.value = written.value.title
}

function storeHypothesis(): void {
  const typed = hypothesis.value.trim()
  if (typed === written.value.hypothesis) return
  const isStored = planner.edit((text) =>
    typed === '' ? removeValue(text, 'hypothesis') : setBelow(text, 'hypothesis', asYaml(typed), 'title'),
  )
  if (!isStored) hypothesis.value = written.value.hypothesis
}

const field = useTemplateRef('field')
defineExpose({ focus: () => field.value?.select() })

const hint = computed(() =>
  planner.valid && !has(planner.valid.plan, 'leader') ? t.plans.hypothesisWithoutLeader : t.plans.hypothesisHint,
)
</script>

<template>
  <div class="names in-column grow">
    <input
      ref="field"
      v-model="title"
      class="title"
      type="text"
      maxlength="200"
      :aria-label="t.plans.planTitle"
      @change="storeTitle"
    />
    <input
      v-model="hypothesis"
      class="hypothesis"
      type="text"
      maxlength="1000"
      :aria-label="t.plans.hypothesis"
      :placeholder="hint"
      :title="hypothesis"
      @change="storeHypothesis"
    />
  </div>
</template>

<style scoped>
.names {
  gap: 2px;
}

/* They look like text until they are used. */
input:not(:hover, :focus) {
  border-color: transparent;
  background: none;
}

.title {
  font-size: 18px !important;
  font-weight: 600 !important;
}
</style>
