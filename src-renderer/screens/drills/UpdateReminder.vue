<!-- How long the others have heard nothing from a team: since its last status update, or since it declared the incident. -->
<script setup lang="ts">
import { computed } from 'vue'
import { clock } from '@shared/result/words/numbers'
import type { LiveDrill } from '@shared/run/drills/live'
import { t } from '../../i18n'

/** After this time without an update, the reminder stands out. */
const DUE_MS = 3 * 60_000

const props = defineProps<{ drill: LiveDrill; nowMs: number }>()

const say = t.gameDay.updates
const lastMs = computed(() => props.drill.team?.updates.at(-1)?.atMs)
const silentMs = computed(() => Math.max(0, props.nowMs - (lastMs.value ?? props.drill.declaredMs ?? props.nowMs)))
</script>

<template>
  <p :class="silentMs >= DUE_MS && !drill.over ? 'tone-weak' : 'soft'">
    {{
      lastMs !== undefined
        ? say.last(clock(silentMs))
        : drill.declaredMs === null
          ? say.none
          : say.noneFor(clock(silentMs))
    }}
  </p>
</template>
