<!-- A picture of a page. One that this installation lacks is left out. -->
<script setup lang="ts">
import { ref } from 'vue'
import { call } from '../../stores/engine'

const props = defineProps<{ page: string; address: string; text: string }>()

const source = ref<string | null>(null)
void call('handbook:picture', { page: props.page, address: props.address }).then(
  (result) => (source.value = result.ok ? result.value : null),
)
</script>

<template>
  <img v-if="source" :src="source" :alt="text" />
</template>

<style scoped>
/* Charts have dark text, and may have no background. */
img {
  max-width: 100%;
  border: 1px solid var(--line);
  border-radius: var(--radius);
  background: white;
}
</style>
