<!-- The map of services in a drill. It never shrinks, so that its labels stay legible; it can be folded away instead. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import type { LiveFrame } from '@shared/run/live'
import { texts } from '@shared/languages'
import { placeServices } from '@shared/result/maps/call-geometry'
import type { CallGraph } from '@shared/services/service'
import type { MenuItem } from '../../parts/MenuBox.vue'
import type { MapPlace } from '../live/placeMenu'
import ServiceMap from '../live/ServiceMap.vue'
import { mapOf } from '../live/services'

const props = defineProps<{ frame: LiveFrame; menuOf: (at: MapPlace) => MenuItem[] }>()

/** A small graph gets wider gaps between its rows. */
const HEIGHT_PX_MIN = 160

const isOpen = ref(true)
const map = computed(() => mapOf(props.frame))
/** Each frame has a new object for the same graph. */
const graphText = computed(() => JSON.stringify(map.value.graph))
const size = computed(() => {
  const { width, height } = placeServices(JSON.parse(graphText.value) as CallGraph, { width: 0, height: HEIGHT_PX_MIN })
  return { minWidth: `${width + 1}px`, height: `${height}px` }
})
</script>

<template>
  <section class="panel rigid" :class="{ open: isOpen }" :aria-label="texts.liveServices.map">
    <h2>
      <button type="button" :aria-expanded="isOpen" @click="isOpen = !isOpen">{{ texts.liveServices.map }}</button>
    </h2>
    <div v-if="isOpen" class="view" tabindex="0">
      <div class="in-column" :style="size"><ServiceMap v-bind="map" :menu-of="menuOf" /></div>
    </div>
  </section>
</template>

<style scoped>
section {
  position: relative;
  min-width: 0;
}

h2 {
  padding: 6px var(--gap-4);
}

/* The corner above the users is free. */
.open h2 {
  position: absolute;
  z-index: 1;
}

button::before {
  content: '▸ ' / '';
}

.open button::before {
  content: '▾ ' / '';
}

.view {
  max-height: 60vh;
  overflow: auto;
}
</style>
