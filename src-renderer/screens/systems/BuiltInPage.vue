<!-- The page of a system that ships with Faultline: its map, its last check-up, its requests, and the actions on it. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { SYSTEM_EXAMPLES } from '@shared/api/systems'
import { t } from '../../i18n'
import MissingProgram from '../../parts/MissingProgram.vue'
import PanelBox from '../../parts/PanelBox.vue'
import PlaygroundSize from '../../parts/PlaygroundSize.vue'
import { checkup } from '../../stores/checkup'
import { ownSystems } from '../../stores/ownSystems'
import { type BuiltInSystem, systemPage } from '../../stores/systemPage'
import { systems } from '../../stores/systems'
import type { UsedSystem } from './actions'
import LastCheckup from './LastCheckup.vue'
import RequestList from './RequestList.vue'
import SystemHeader from './SystemHeader.vue'
import SystemMap from './SystemMap.vue'
import UseSystem from './UseSystem.vue'

const props = defineProps<{ system: BuiltInSystem }>()

const say = t.ownSystems.builtIn
const size = ref(3)
const description = computed(() => systems.descriptionOf(props.system.reference))
const nodes = computed(() => description.value?.nodes ?? Array.from({ length: size.value }, (_, i) => `n${i + 1}`))
const example = computed(() => SYSTEM_EXAMPLES.find((name) => name === props.system.reference))

const use = (action: (system: UsedSystem) => unknown): void =>
  void action({ ...props.system, description: description.value })
</script>

<template>
  <div class="in-column gap-3">
    <SystemHeader :about="say.about(system.reference)">
      <button v-if="example" type="button" class="action" @click="systemPage.openOwn(ownSystems.copy(example))">
        {{ say.copy }}
      </button>
    </SystemHeader>
    <UseSystem class="rigid" :description="description" :use="use" :nodes="size" is-ready>
      <template #playground><PlaygroundSize v-if="!description" v-model="size" /></template>
    </UseSystem>
    <MissingProgram :system="system.reference" />
    <div class="top gap-3 rigid">
      <SystemMap :description="description" :nodes="nodes" />
      <LastCheckup :system="system.reference" @start="checkup.startFor(system.reference)" />
    </div>
    <PanelBox class="rigid" :title="t.ownSystems.requests.field"><RequestList :description="description" /></PanelBox>
  </div>
</template>

<style scoped>
.top {
  display: grid;
  grid-template: clamp(240px, 40vh, 400px) / minmax(0, 2fr) minmax(0, 1fr);
}
</style>
