<!-- One fault. It expands to a note, the parameters and an example for a plan. -->
<script setup lang="ts">
import { grammar } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import type { CatalogueFault } from '@shared/plan/faults/catalogue'
import { t } from '../../i18n'

defineProps<{ fault: CatalogueFault }>()
type Parameter = CatalogueFault['parameters'][number]

function valuesOf({ kind, options, least, most }: Parameter): string {
  if (options.length > 0) return options.join(', ')
  return least === null || most === null ? kind : t.faults.range(least, most)
}

function defaultOf({ initial }: Parameter): string {
  if (initial === null) return t.faults.required
  return initial === '' ? t.faults.optional : initial
}
</script>

<template>
  <details :data-fault="fault.fault">
    <summary class="flexible gap-3">
      <span class="name mono rigid">{{ fault.fault }}</span>
      <span>{{ translated(fault.help) }}</span>
    </summary>
    <div class="more in-column gap-2">
      <p class="soft">
        {{ t.faults.targets[fault.targets] }} ·
        {{ t.faults.everyday(grammar.series(fault.everyday.map(translated))) }}
      </p>
      <p v-if="fault.caution" class="caution">
        <strong>{{ t.app.label(t.faults.caution) }}</strong> {{ translated(fault.caution) }}
      </p>
      <table v-if="fault.parameters.length > 0" class="table">
        <thead>
          <tr>
            <th>{{ t.faults.parameter }}</th>
            <th>{{ t.faults.values }}</th>
            <th>{{ t.faults.initial }}</th>
            <th>{{ t.faults.meaning }}</th>
          </tr>
        </thead>
        <tbody>
          <tr v-for="parameter in fault.parameters" :key="parameter.name">
            <td class="mono">{{ parameter.name }}</td>
            <td>{{ valuesOf(parameter) }}</td>
            <td>{{ defaultOf(parameter) }}</td>
            <td class="soft">{{ translated(parameter.help) }}</td>
          </tr>
        </tbody>
      </table>
      <p v-else class="soft">{{ t.faults.noParameters }}</p>
      <p class="soft small">{{ t.faults.example }}</p>
      <pre>- {{ fault.example }}</pre>
    </div>
  </details>
</template>

<style scoped>
summary {
  padding: 6px 0;
  cursor: pointer;
}

summary:hover {
  background: var(--raised);
}

.name {
  width: 136px;
  font-weight: 600;
}

.more {
  padding: var(--gap-1) 0 var(--gap-4) 148px;
  user-select: text;
}

pre {
  white-space: pre-wrap;
}
</style>
