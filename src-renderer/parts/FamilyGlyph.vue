<!-- The glyph of a fault family. A text beside it names the family, so screen readers skip the glyph. -->
<script setup lang="ts">
import type { FaultFamily } from '@shared/vocabulary/runs'

withDefaults(defineProps<{ family: FaultFamily; size?: number }>(), { size: 12 })
</script>

<template>
  <svg :class="`glyph family-${family}`" :width="size" :height="size" viewBox="0 0 12 12" aria-hidden="true">
    <use :href="`#glyph-${family}`" />
  </svg>
</template>

<style scoped>
.glyph {
  flex: none;
  overflow: visible;
}

use {
  fill: none;
  stroke: var(--fault);
  stroke-width: 1.5;
  stroke-linecap: round;
  stroke-linejoin: round;
}
</style>
