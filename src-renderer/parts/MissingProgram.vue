<!-- Says how to get a program that a system needs and this computer lacks. -->
<script setup lang="ts">
import { computed } from 'vue'
import { translated } from '@shared/languages/translated'
import { systems } from '../stores/systems'

const props = defineProps<{ system: string }>()
const missing = computed(() => systems.entryOf(props.system)?.missing ?? null)
</script>

<template>
  <p v-if="missing" class="caution" role="status">
    {{ translated(missing.message) }} {{ translated(missing.remedy ?? '') }}
  </p>
</template>
