<!-- The team as its game master needs it: what to do next, the roles, the severity, and the time since the last update. -->
<script setup lang="ts">
import { computed } from 'vue'
import { drillWords } from '@shared/languages'
import { GAME_DAY_PACE } from '@shared/plan/templates/drill'
import { clock } from '@shared/result/words/numbers'
import { roleNames } from '@shared/run/drills/game-day'
import type { LiveDrill } from '@shared/run/drills/live'
import { t } from '../../i18n'
import { master } from '../../stores/master'
import UpdateReminder from '../drills/UpdateReminder.vue'

const props = defineProps<{ drill: LiveDrill; nowMs: number; isStarted: boolean }>()

const { guide: say } = t.gameDay.master
const guide = computed(() => {
  const { over, isReady, declaredMs } = props.drill
  if (!master.hasBegun) return t.drills.guide.starting
  if (over) return say.over
  if (props.isStarted) return declaredMs === null ? say.undeclared : t.drills.declared(clock(declaredMs))
  return isReady ? say.ready : say.notReady
})
</script>

<template>
  <section v-if="drill.team" class="panel in-column gap-1 rigid" :aria-label="t.gameDay.team">
    <p class="guide in-row gap-2" role="status">
      <span class="grow">{{ guide }}</span>
      <span v-if="drill.team.severity" class="tone-weak">{{ t.gameDay.severity.name(drill.team.severity) }}</span>
    </p>
    <dl>
      <div v-for="role in roleNames" :key="role">
        <dt class="soft small">{{ drillWords.roles[role] }}</dt>
        <dd class="cut-off" :title="drill.team.roles[role]">{{ drill.team.roles[role] || t.gameDay.nobody }}</dd>
      </div>
    </dl>
    <UpdateReminder v-if="isStarted" :drill="drill" :now-ms="nowMs" />
    <p v-else class="soft">{{ say.byItself(clock(GAME_DAY_PACE.waitMs)) }}</p>
  </section>
</template>

<style scoped>
.panel {
  padding: var(--gap-2) var(--gap-4);
}

.guide {
  font-weight: 600;
}

dl {
  display: grid;
  grid-template-columns: repeat(3, minmax(0, 1fr));
  gap: var(--gap-2);
}
</style>
