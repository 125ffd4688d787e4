<!-- What all maps of services share: the drawing fits its space or scrolls, and the users stand at its left. -->
<script setup lang="ts">
import { computed, ref, watch } from 'vue'
import { texts } from '@shared/languages'
import { SCALE_MIN } from '@shared/result/maps/call-geometry'
import { USERS_ICON } from '@shared/result/maps/service-map'
import { useSizePx } from '../../charts/axis'

const props = defineProps<{ places: { width: number; height: number; users: { labelAt: { x: number; y: number } } } }>()
/** `space`: the size for which the parent lays out `places` */
const emit = defineEmits<{ space: [sizePx: { width: number; height: number }] }>()

const root = ref<HTMLElement>()
const size = useSizePx(root)
watch(size, (now) => emit('space', now), { flush: 'sync' })

const scale = computed(() =>
  Math.max(SCALE_MIN, Math.min(size.value.width / props.places.width, size.value.height / props.places.height)),
)
</script>

<template>
  <div ref="root" class="map-frame grow">
    <div class="scroller" :tabindex="scale === SCALE_MIN ? 0 : undefined">
      <svg
        v-if="size.width > 0"
        :width="Math.floor(places.width * scale)"
        :height="Math.floor(places.height * scale)"
        :viewBox="`0 0 ${places.width} ${places.height}`"
        role="group"
        :aria-label="texts.liveServices.map"
      >
        <slot />
        <g class="users" :transform="`translate(${places.users.labelAt.x} ${places.users.labelAt.y})`">
          <path :d="USERS_ICON" />
          <text y="24">{{ texts.liveServices.users }}</text>
        </g>
      </svg>
    </div>
    <!-- for what SVG can't contain, such as a menu -->
    <slot name="outside" />
  </div>
</template>

<style scoped>
.map-frame {
  position: relative;
}

.scroller {
  position: absolute;
  inset: 0;
  display: flex;
  overflow: auto;
}

svg {
  flex: none;
  margin: auto;
}

.users {
  fill: var(--text-soft);
  font-size: 11px;
  text-anchor: middle;
  pointer-events: none;
}
</style>
