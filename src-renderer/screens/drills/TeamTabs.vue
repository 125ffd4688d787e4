<!-- The tabs of a team on a game day: its roles, its response (the slot), and its status updates. One player gets only the slot. -->
<script setup lang="ts">
import { TabsContent, TabsList, TabsRoot, TabsTrigger } from 'reka-ui'
import { computed, ref, watch } from 'vue'
import type { LiveFrame } from '@shared/run/live'
import { t } from '../../i18n'
import RoleFields from './RoleFields.vue'
import StatusUpdates from './StatusUpdates.vue'
import UpdateReminder from './UpdateReminder.vue'

const props = defineProps<{ frame: LiveFrame | null; isOff: boolean }>()

const drill = computed(() => props.frame?.drill ?? null)
const tab = ref<keyof typeof t.gameDay.tabs>('roles')
watch(
  () => drill.value?.isReady || drill.value?.declaredMs != null,
  (isPlaying) => (tab.value = isPlaying ? 'response' : 'roles'),
  { immediate: true },
)
</script>

<template>
  <TabsRoot v-if="frame && drill?.team" v-model="tab" class="in-column gap-2" :unmount-on-hide="false">
    <TabsList class="tab-list" :aria-label="t.gameDay.team">
      <TabsTrigger v-for="(name, id) in t.gameDay.tabs" :key="id" :value="id" class="tab">{{ name }}</TabsTrigger>
    </TabsList>
    <TabsContent value="roles" class="content"><RoleFields :roles="drill.team.roles" :is-off="isOff" /></TabsContent>
    <TabsContent value="response" class="content in-column gap-2"><slot /></TabsContent>
    <TabsContent value="updates" class="content in-column gap-2">
      <StatusUpdates :updates="drill.team.updates" :is-off="isOff" />
    </TabsContent>
    <UpdateReminder :drill="drill" :now-ms="frame.nowMs" />
  </TabsRoot>
  <slot v-else />
</template>

<style scoped>
/* The tabs stay in place when another one is chosen. */
.content {
  height: clamp(216px, 100vh - 424px, 296px);
  margin: -4px;
  padding: 4px; /* room for the outline of the focus */
  overflow-y: auto;
}
</style>
