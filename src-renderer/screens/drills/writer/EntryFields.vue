<!-- A hidden fault, or a step of the remedy: its target, its time and its parameters. -->
<script setup lang="ts">
import { computed } from 'vue'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import type { FormEntry } from '@shared/plan/editing/drill-form'
import { catalogue } from '@shared/plan/faults/catalogue'
import { linkNames } from '@shared/plan/topology/services'
import { writer } from '../../../stores/drillWriter'
import FormField from './FormField.vue'

const props = defineProps<{ path: string; name: string }>()
const entry = defineModel<FormEntry>({ required: true })
defineEmits<{ remove: [] }>()

const say = texts.training.writer
const fault = computed(() => catalogue().find((one) => one.fault === entry.value['fault']))
const targets = computed(() => {
  if (!writer.plan || fault.value?.targets === 'groups') return ['all']
  const { nodes, services } = writer.plan.cluster
  const roles = services.flatMap(({ name, isLed }) => name || (isLed ? ['leader', 'follower', 'any'] : 'any'))
  const links = fault.value?.targets === 'nodes or links' ? linkNames(writer.plan.cluster) : []
  const others = writer.form.faults.filter((other) => other !== entry.value).map(({ id }) => `same as ${id}`)
  return [...new Set([...roles, ...nodes.map(({ id }) => id), ...links, ...others])]
})
/** The fields of the fault, and whatever else the plan's author has written, such as a condition. */
const parameters = computed(() => {
  const known = fault.value?.parameters ?? []
  const shown = new Set(['id', 'fault', 'target', 'at', 'for', ...known.map(({ name }) => name)])
  const others = Object.keys(entry.value).filter((name) => !shown.has(name))
  return [...known, ...others.map((name) => ({ name, help: '', initial: '', options: [] }))]
})
const errors = computed(() => writer.errors.filter(({ path }) => path === props.path || path === `${props.path}.fault`))
</script>

<template>
  <div class="entry in-column gap-1" role="group" :aria-label="name">
    <div class="in-row gap-2">
      <strong class="one-line">{{ entry['fault'] }}</strong> <span class="mono one-line">{{ entry['id'] }}</span>
      <p class="grow soft small">{{ translated(fault?.help ?? '') }}</p>
      <button type="button" class="action quiet" :aria-label="say.removeNamed(name)" @click="$emit('remove')">
        {{ say.remove }}
      </button>
    </div>
    <div class="fields">
      <FormField
        v-if="fault?.targets !== 'none'"
        v-model="entry['target']"
        class="target"
        :path="`${path}.target`"
        :label="say.target"
        :suggestions="targets"
      />
      <FormField v-model="entry['at']" :path="`${path}.at`" :label="say.at" :help="say.atHelp" />
      <FormField v-model="entry['for']" :path="`${path}.for`" :label="say.for" :placeholder="say.untilEnd" />
      <FormField
        v-for="one in parameters"
        :key="one.name"
        v-model="entry[one.name]"
        :path="`${path}.${one.name}`"
        :label="one.name"
        :help="translated(one.help)"
        :placeholder="one.initial ?? undefined"
        :suggestions="one.options.length > 0 ? one.options : undefined"
      />
    </div>
    <p v-for="(error, i) in errors" :key="i" class="caution small">{{ translated(error.message) }}</p>
  </div>
</template>

<style scoped>
.entry {
  padding-top: var(--gap-2);
  border-top: 1px solid var(--line);
}

.fields {
  display: grid;
  grid-template-columns: repeat(auto-fill, minmax(104px, 1fr));
  align-items: start;
  gap: var(--gap-1) var(--gap-2);
}

.target {
  grid-column: span 2;
}

.soft {
  line-height: 16px;
}
</style>
