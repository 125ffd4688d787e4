<!-- What a team has told the others on a game day, newest first, and the field for the next update. -->
<script setup lang="ts">
import { clock } from '@shared/result/words/numbers'
import type { LiveDrill } from '@shared/run/drills/live'
import { t } from '../../i18n'
import SendField from '../../parts/SendField.vue'
import { drills } from '../../stores/drills'

defineProps<{ updates: NonNullable<LiveDrill['team']>['updates']; isOff: boolean }>()

const say = t.gameDay.updates
const post = async (text: string): Promise<boolean> => (await drills.move({ kind: 'status', text })) !== null
</script>

<template>
  <SendField :label="say.one" :placeholder="say.prompt" :button="say.post" :rows="3" :is-off="isOff" :send="post" />
  <ol v-if="updates.length > 0" class="selectable" tabindex="0" :aria-label="say.all">
    <li v-for="({ atMs, text }, i) in updates.toReversed()" :key="updates.length - i" class="flexible gap-2">
      <span class="soft rigid">{{ clock(atMs) }}</span><span class="grow">{{ text }}</span>
    </li>
  </ol>
</template>

<style scoped>
ol {
  flex: 1 1 0;
  overflow-y: auto;
  font-size: 14px;
}

li {
  margin-bottom: 4px;
}
</style>
