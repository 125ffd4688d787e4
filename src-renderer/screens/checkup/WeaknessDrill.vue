<!-- The buttons that turn a weakness into a drill, or the reason why it makes none. -->
<script setup lang="ts">
import { computed } from 'vue'
import { texts } from '@shared/languages'
import type { Text } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import { drillItems } from '../../parts/drillItems'

const props = defineProps<{ checkup: string; finding: number; refusal: Text | null }>()
const items = computed(() => drillItems(async () => ({ checkup: props.checkup, finding: props.finding })))
</script>

<template>
  <p v-if="refusal !== null" class="soft">{{ texts.ownDrills.finding.noDrill(translated(refusal)) }}</p>
  <div v-else class="flexible gap-2 rigid">
    <button
      v-for="item in items"
      :key="item.text"
      type="button"
      class="action"
      :disabled="item.isDisabled"
      @click="item.run"
    >
      {{ item.text }}
    </button>
  </div>
</template>
