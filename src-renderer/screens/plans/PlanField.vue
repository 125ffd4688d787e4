<!-- One value of the plan as a form field. Label, help, options and default come from the code that reads plans. -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { translated } from '@shared/languages/translated'
import { asYaml, type EditResult, removeValue, valueAt } from '@shared/yaml/edit'
import { setTyped, understood } from '@shared/plan/editing/typed'
import type { ValueHelp } from '@shared/yaml/source'
import { t } from '../../i18n'
import { descriptions } from '../../stores/descriptions'
import { planner } from '../../stores/planner'
import ProblemText from './ProblemText.vue'

/** `also` returns further edits that a new value needs. */
const props = defineProps<{
  path: string
  label: string
  field: ValueHelp | undefined
  suggestions?: readonly string[]
  also?: (value: string) => ((text: string) => EditResult)[]
}>()
/** the plan with the text of this field as it is understood; null = nothing new is typed */
const emit = defineEmits<{ typing: [plan: string | null] }>()

/** A range has no default as text. */
const EXAMPLES: Readonly<Record<string, string>> = { 'cluster.raft.electionTimeout': '[150ms, 300ms]' }

/** Quotes are only needed in the text. */
const written = computed(() => (valueAt(planner.checkedText, props.path) ?? '').replace(/^"([^"\\]*)"$/, '$1'))
const typed = ref('')
watch(written, (value) => (typed.value = value), { immediate: true })
const initial = computed(() => {
  const { field } = props
  return field?.initial === undefined || field.initial === null ? '' : field.format(field.initial as never)
})
const options = computed(() => props.field?.options ?? (props.field?.kind === 'flag' ? ['true', 'false'] : null))
const problem = computed(() => planner.problems.find(({ path }) => path === props.path))
const meant = computed(() =>
  options.value || typed.value.trim() === '' || typed.value === written.value
    ? null
    : understood(planner.checkedText, props.path, typed.value.trim(), descriptions.value),
)
watch(meant, (now) => emit('typing', now?.text ?? null))
const id = computed(() => `field-${props.path.replace(/[^\w]/g, '-')}`)

function store(): void {
  const value = typed.value.trim()
  if (value === written.value) return
  const edits =
    value === ''
      ? [(text: string) => removeValue(text, props.path)]
      : [
          (text: string) => setTyped(text, props.path, value, descriptions.value),
          ...(props.also?.(asYaml(value)) ?? []),
        ]
  if (!planner.edit(...edits)) typed.value = written.value
}
</script>

<template>
  <div class="plan-field" :class="{ stacked: field?.kind === 'map' }">
    <label class="soft" :for="id" :title="translated(field?.help ?? '')">{{ label }}</label>
    <select v-if="options" :id="id" v-model="typed" :aria-describedby="problem && `${id}-problem`" @change="store">
      <option value="">{{ initial === '' ? '' : t.plans.default(initial) }}</option>
      <option v-for="option in options" :key="option" :value="option">{{ option }}</option>
    </select>
    <span v-else class="typed">
      <input
        :id="id"
        v-model="typed"
        type="text"
        spellcheck="false"
        :placeholder="initial || translated(field?.help ?? '') || EXAMPLES[path]"
        :list="suggestions && `${id}-list`"
        :aria-invalid="problem?.severity === 'error'"
        :aria-describedby="problem && `${id}-problem`"
        @change="store"
        @keydown.enter="store"
      />
      <output v-if="meant && meant.value !== typed.trim()">= {{ meant.value }}</output>
    </span>
    <datalist v-if="suggestions" :id="`${id}-list`">
      <option v-for="one in suggestions" :key="one" :value="one" />
    </datalist>
    <slot />
    <ProblemText v-if="problem" :id="`${id}-problem`" class="problem" :problem="problem" />
  </div>
</template>

<style scoped>
label {
  overflow-wrap: anywhere;
}

.problem {
  grid-column: 2;
}

/* A map needs the whole width. */
.stacked > * {
  grid-column: 1 / -1;
}

.typed {
  position: relative;
  min-width: 0;
}

.typed input {
  width: 100%;
}

/* what was understood, in the field */
output {
  position: absolute;
  top: 3px;
  right: 8px;
  background: var(--ground);
  color: var(--text-soft);
}
</style>
