<!-- The recent changes that a trainee sees: earlier ones, and what the authors say about the hidden deployments. -->
<script setup lang="ts">
import { computed } from 'vue'
import { drillWords, texts } from '@shared/languages'
import { findFault } from '@shared/plan/faults'
import PanelBox from '../../../parts/PanelBox.vue'
import { writer } from '../../../stores/drillWriter'
import FormField from './FormField.vue'

const { changes: say, removeNamed } = texts.training.writer

const services = computed(() => writer.plan?.cluster.services.flatMap(({ name }) => name || []) ?? [])
const undescribed = computed(() =>
  writer.form.faults.flatMap(({ id = '', fault }) =>
    findFault(fault)?.deploys && !writer.form.changes.some((change) => change['fault'] === id) ? id : [],
  ),
)
</script>

<template>
  <PanelBox
    v-if="services.length > 0 || writer.form.changes.length > 0"
    :title="drillWords.controls.changes"
    :caption="say.caption"
  >
    <div class="in-column gap-2">
      <div v-for="(one, i) in writer.form.changes" :key="i" class="change" role="group" :aria-label="say.change(i + 1)">
        <FormField v-model="one['text']" class="text" :path="`drill.changes[${i}].text`" :label="say.change(i + 1)" />
        <button
          type="button"
          class="action quiet"
          :aria-label="removeNamed(say.change(i + 1))"
          @click="writer.form.changes.splice(i, 1)"
        >
          ✕
        </button>
        <FormField v-model="one['by']" :path="`drill.changes[${i}].by`" :label="say.by" />
        <FormField
          v-if="'fault' in one"
          v-model="one['fault']"
          :path="`drill.changes[${i}].fault`"
          :label="say.fault"
        />
        <template v-else>
          <FormField v-model="one['ago']" :path="`drill.changes[${i}].ago`" :label="say.ago" />
          <FormField
            v-model="one['service']"
            :path="`drill.changes[${i}].service`"
            :label="say.service"
            :suggestions="services"
          />
          <FormField
            v-model="one['was']"
            class="text"
            :path="`drill.changes[${i}].was`"
            :label="say.was"
            placeholder="{ timeout: 2s }"
          />
        </template>
      </div>
      <div class="flexible wrap gap-2">
        <button
          type="button"
          class="action"
          @click="writer.form.changes.push({ ago: '2h', service: services[0] ?? '' })"
        >
          {{ say.add }}
        </button>
        <button
          v-for="fault in undescribed"
          :key="fault"
          type="button"
          class="action"
          @click="writer.form.changes.push({ fault })"
        >
          {{ say.describe(fault) }}
        </button>
      </div>
    </div>
  </PanelBox>
</template>

<style scoped>
.change {
  display: grid;
  grid-template-columns: repeat(3, minmax(0, 1fr)) 24px;
  align-items: start;
  gap: var(--gap-1) var(--gap-2);
}

.text {
  grid-column: 1 / span 3;
}

.change > button {
  margin-top: 19px;
  padding: 0;
}
</style>
