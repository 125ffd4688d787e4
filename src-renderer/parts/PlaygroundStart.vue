<!-- Starts a cluster under load without planned faults. -->
<script setup lang="ts">
import { onMounted, ref } from 'vue'
import { SYSTEMS } from '@shared/plan/plan'
import { t } from '../i18n'
import { call } from '../stores/engine'
import { live } from '../stores/live'
import { navigation } from '../stores/navigation'
import SystemSelect from './SystemSelect.vue'

const nodes = ref(3)
const system = ref<string>('faultline')
onMounted(async () => {
  const read = await call('settings:read', {})
  if (read.ok) nodes.value = read.value.settings.playgroundNodes
})

async function start(): Promise<void> {
  if (await live.start({ playground: { nodes: nodes.value, system: system.value } })) navigation.go('live')
}
</script>

<template>
  <span class="flexible gap-1">
    <button type="button" class="action" :disabled="!live.canStart" @click="start">{{ t.live.playground }}</button>
    <select v-if="SYSTEMS.some((name) => name === system)" v-model="nodes" :aria-label="t.live.playgroundNodes">
      <option v-for="n in [1, 3, 5, 7]" :key="n" :value="n">{{ t.live.nodes(n) }}</option>
    </select>
    <SystemSelect :system="system" @choose="system = $event" />
  </span>
</template>

<style scoped>
select {
  height: 28px;
}
</style>
