<!-- Starts a cluster under load without planned faults. -->
<script setup lang="ts">
import { ref } from 'vue'
import { SYSTEMS } from '@shared/plan/plan'
import { t } from '../i18n'
import { live } from '../stores/live'
import { navigation } from '../stores/navigation'
import PlaygroundSize from './PlaygroundSize.vue'
import SystemSelect from './SystemSelect.vue'

const nodes = ref(3)
const system = ref<string>('faultline')

async function start(): Promise<void> {
  if (await live.start({ playground: { nodes: nodes.value, system: system.value } })) navigation.go('live')
}
</script>

<template>
  <span class="flexible gap-1">
    <button type="button" class="action" :disabled="!live.canStart" @click="start">{{ t.live.playground }}</button>
    <PlaygroundSize v-if="SYSTEMS.some((name) => name === system)" v-model="nodes" />
    <SystemSelect :system="system" @choose="system = $event" />
  </span>
</template>

<style scoped>
select {
  height: 28px;
}
</style>
