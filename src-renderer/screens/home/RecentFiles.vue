<!-- The plans and descriptions that the user has changed last. A click opens one. -->
<script setup lang="ts">
import { computed, onMounted } from 'vue'
import { localTime } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import PanelBox from '../../parts/PanelBox.vue'
import { library } from '../../stores/library'
import { navigation } from '../../stores/navigation'
import { ownSystems } from '../../stores/ownSystems'
import { planner } from '../../stores/planner'
import { systemPage } from '../../stores/systemPage'

const SHOWN = 6

const recent = computed(() =>
  [
    ...library.plans.map((plan) => ({ ...plan, name: plan.title ?? plan.name, screen: 'plans' as const })),
    ...ownSystems.all.map((system) => ({ ...system, screen: 'systems' as const })),
  ]
    .toSorted((a, b) => b.changedMs - a.changedMs)
    .slice(0, SHOWN),
)

onMounted(() => {
  void library.load()
  void ownSystems.load()
})

async function open(screen: 'plans' | 'systems', id: string): Promise<void> {
  if (screen === 'systems') await systemPage.openOwn(ownSystems.open(id))
  else if (await planner.open(id)) navigation.go('plans')
}
</script>

<template>
  <PanelBox :title="t.home.files">
    <ul v-if="recent.length > 0" class="divided">
      <li v-for="{ id, name, screen, changedMs } in recent" :key="id">
        <button type="button" class="in-column" :aria-label="t.home.editPlan(name)" @click="open(screen, id)">
          <span class="selectable">{{ name }}</span>
          <span class="soft small">{{ t.home.changed[screen](localTime(new Date(changedMs).toISOString())) }}</span>
        </button>
      </li>
    </ul>
    <p v-else class="soft">{{ t.home.filesEmpty }}</p>
  </PanelBox>
</template>

<style scoped>
button {
  align-items: stretch;
  width: 100%;
  padding: 4px;
}

button:hover {
  background: var(--raised);
}
</style>
