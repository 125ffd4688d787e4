<!-- Title and hypothesis of the plan, with which its results begin. -->
<script setup lang="ts">
import { computed, ref, useTemplateRef, watch } from 'vue'
import { has } from '@shared/plan/capabilities'
import { asYaml, removeValue, setBelow, setValue } from '@shared/yaml/edit'
import { t } from '../../i18n'
import { planner } from '../../stores/planner'

const written = computed(() => ({
  title: planner.outline?.plan?.title ?? '',
  hypothesis: planner.outline?.plan?.hypothesis ?? '',
}))
const title = ref('')
const hypothesis = ref('')
// The plan is also checked again while somebody types, which must not replace the typed text.
watch(
  () => written.value.title,
  (now) => (title.value = now),
  { immediate: true },
)
watch(
  () => written.value.hypothesis,
  (now) => (hypothesis.value = now),
  { immediate: true },
)

const inOneLine = (text: string): string => text.trim().replaceAll(/\s*\n\s*/g, ' ')

/** A plan needs a title, so an empty one is not stored. */
function storeTitle(): void {
  const typed = inOneLine(title.value)
  if (typed === written.value.title) return
  if (typed === '' || !planner.edit((text) => setValue(text, 'title', asYaml(typed)))) title.value = written.value.title
}

function storeHypothesis(): void {
  const typed = inOneLine(hypothesis.value)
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
    <textarea
      ref="field"
      v-model="title"
      class="title"
      maxlength="200"
      :aria-label="t.plans.planTitle"
      @change="storeTitle"
      @keydown.enter.prevent="$event.isComposing || storeTitle()"
    />
    <textarea
      v-model="hypothesis"
      class="hypothesis"
      maxlength="1000"
      :aria-label="t.plans.hypothesis"
      :placeholder="hint"
      @change="storeHypothesis"
      @keydown.enter.prevent="$event.isComposing || storeHypothesis()"
    />
  </div>
</template>

<style scoped>
.names {
  gap: 2px;
}

/* Long texts wrap, up to three lines. */
textarea {
  height: auto;
  max-height: calc(3lh + 6px);
  padding-block: 2px;
  field-sizing: content;
  resize: none;
}

/* They look like text until they are used. */
textarea:not(:hover, :focus) {
  border-color: transparent;
  background: none;
}

.title {
  font-size: 18px !important;
  font-weight: 600 !important;
}
</style>
