<!-- Chooses a value of the plan by its name. -->
<script setup lang="ts">
import { computed } from 'vue'
import { translated } from '@shared/languages/translated'
import { t } from '../../i18n'
import type { PlanValue } from '../../stores/planValues'

const path = defineModel<string>({ required: true })
const props = defineProps<{ values: readonly PlanValue[] }>()

/** A path from the plan's own `compare` may be missing among them. */
const groups = computed(() => Map.groupBy(props.values, ({ group }) => group))
</script>

<template>
  <select v-model="path">
    <option value="">{{ t.study.chooseField }}</option>
    <option v-if="path !== '' && !values.some((one) => one.path === path)" :value="path">{{ path }}</option>
    <optgroup v-for="[group, own] in groups" :key="group" :label="group">
      <option v-for="one in own" :key="one.path" :value="one.path" :title="translated(one.help)">{{ one.name }}</option>
    </optgroup>
  </select>
</template>
