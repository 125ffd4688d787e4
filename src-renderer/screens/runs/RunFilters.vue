<!-- Searches the list of runs and filters it by system, verdict, tag and plan. -->
<script setup lang="ts">
import { kindText, outcomeKinds, systemText } from '@shared/result/runs'
import { t } from '../../i18n'
import { runs } from '../../stores/runs'
</script>

<template>
  <div class="flexible gap-2 rigid">
    <input
      v-model="runs.filter.search"
      class="field"
      type="search"
      :placeholder="t.runs.search"
      :aria-label="t.runs.search"
    />
    <select
      v-if="runs.systems.length > 1 || runs.filter.system"
      v-model="runs.filter.system"
      class="field"
      :aria-label="t.runs.system"
    >
      <option :value="null">{{ t.runs.anySystem }}</option>
      <option v-for="system in runs.systems" :key="system" :value="system">{{ systemText(system) }}</option>
    </select>
    <select v-model="runs.filter.verdict" class="field" :aria-label="t.runs.verdict">
      <option :value="null">{{ t.runs.anyVerdict }}</option>
      <option v-for="kind in outcomeKinds" :key="kind" :value="kind">{{ kindText(kind) }}</option>
    </select>
    <select v-if="runs.tags.length > 0" v-model="runs.filter.tag" class="field" :aria-label="t.runs.tag">
      <option :value="null">{{ t.runs.anyTag }}</option>
      <option v-for="tag in runs.tags" :key="tag" :value="tag">{{ tag }}</option>
    </select>
    <select v-model="runs.filter.plan" class="field" :aria-label="t.runs.plan">
      <option :value="null">{{ t.runs.anyPlan }}</option>
      <option v-for="plan in runs.plans" :key="plan" :value="plan">{{ plan }}</option>
    </select>
  </div>
</template>

<style scoped>
input {
  flex: 1 0 250px;
  min-height: 28px;
}

select {
  flex: 0 1 auto;
  min-width: 90px;
  max-width: 180px;
}
</style>
