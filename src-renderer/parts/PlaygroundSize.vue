<!-- Chooses the number of nodes of a playground. It begins with the number in Settings. -->
<script setup lang="ts">
import { onMounted } from 'vue'
import { t } from '../i18n'
import { call } from '../stores/engine'

const nodes = defineModel<number>({ required: true })
onMounted(async () => {
  const read = await call('settings:read', {})
  if (read.ok) nodes.value = read.value.settings.playgroundNodes
})
</script>

<template>
  <select v-model="nodes" :aria-label="t.live.playgroundNodes">
    <option v-for="n in [1, 3, 5, 7]" :key="n" :value="n">{{ t.live.nodes(n) }}</option>
  </select>
</template>

<style scoped>
select {
  height: 28px;
}
</style>
