<!-- The page of a system that ships with Faultline: its map with its weaknesses, its requests, and the actions on it. -->
<script setup lang="ts">
import { TabsContent, TabsList, TabsRoot, TabsTrigger } from 'reka-ui'
import { computed, ref } from 'vue'
import { SYSTEM_EXAMPLES } from '@shared/api/systems'
import { t } from '../../i18n'
import MissingProgram from '../../parts/MissingProgram.vue'
import PanelBox from '../../parts/PanelBox.vue'
import PlaygroundSize from '../../parts/PlaygroundSize.vue'
import { ownSystems } from '../../stores/ownSystems'
import { type BuiltInSystem, systemPage } from '../../stores/systemPage'
import type { UsedSystem } from './actions'
import SystemOverview from './overview/SystemOverview.vue'
import RequestList from './RequestList.vue'
import SystemHeader from './SystemHeader.vue'
import UseSystem from './UseSystem.vue'

const props = defineProps<{ system: BuiltInSystem }>()

const TABS = ['map', 'requests'] as const

const say = t.ownSystems.builtIn
const size = ref(3)
const nodes = computed(() => systemPage.description?.nodes ?? Array.from({ length: size.value }, (_, i) => `n${i + 1}`))
const example = computed(() => SYSTEM_EXAMPLES.find((name) => name === props.system.reference))

const use = (action: (system: UsedSystem) => unknown): void =>
  void action({ ...props.system, description: systemPage.description })
</script>

<template>
  <TabsRoot v-model="systemPage.tab" class="in-column gap-3">
    <SystemHeader :about="say.about(system.reference)">
      <button v-if="example" type="button" class="action" @click="systemPage.openOwn(ownSystems.copy(example))">
        {{ say.copy }}
      </button>
    </SystemHeader>
    <div class="in-row gap-3 rigid">
      <TabsList class="tab-list">
        <TabsTrigger v-for="tab in TABS" :key="tab" :value="tab" class="tab">{{ t.ownSystems.tabs[tab] }}</TabsTrigger>
      </TabsList>
      <UseSystem class="to-end" :use="use" :nodes="size" is-ready>
        <template #playground><PlaygroundSize v-if="!systemPage.description" v-model="size" /></template>
      </UseSystem>
    </div>
    <MissingProgram :system="system.reference" />
    <TabsContent :key="systemPage.tab" :value="systemPage.tab" class="in-column grow">
      <SystemOverview v-if="systemPage.tab === 'map'" class="grow" :nodes="nodes" :use="use" />
      <PanelBox v-else :title="t.ownSystems.requests.field"
        ><RequestList :description="systemPage.description"
      /></PanelBox>
    </TabsContent>
  </TabsRoot>
</template>
