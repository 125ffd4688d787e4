<!-- Faults: all faults that a plan can contain, by family. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { searchFaults } from '@shared/plan/faults/search'
import { faultFamilies } from '@shared/vocabulary/runs'
import { t } from '../../i18n'
import BackButton from '../../parts/BackButton.vue'
import EmptyState from '../../parts/EmptyState.vue'
import FamilyGlyph from '../../parts/FamilyGlyph.vue'
import PanelBox from '../../parts/PanelBox.vue'
import FaultEntry from './FaultEntry.vue'

const search = ref('')

const found = computed(() => searchFaults(search.value).faults)
const families = computed(() =>
  faultFamilies
    .map((family) => ({ family, faults: found.value.filter((fault) => fault.family === family) }))
    .filter(({ faults }) => faults.length > 0),
)
</script>

<template>
  <div class="listing">
    <header>
      <BackButton />
      <h1>{{ t.app.nav.faults }}</h1>
      <p class="soft">{{ t.faults.count(found.length) }}</p>
      <input
        v-model="search"
        class="field to-end"
        type="search"
        :placeholder="t.faults.search"
        :aria-label="t.faults.search"
      />
    </header>
    <EmptyState v-if="found.length === 0" :title="t.faults.nothing" :text="t.faults.nothingText" />
    <PanelBox
      v-for="{ family, faults } in families"
      :key="family"
      :data-family="family"
      :title="t.faults.families[family]"
    >
      <template #aside><FamilyGlyph :family="family" :size="16" /></template>
      <div class="divided"><FaultEntry v-for="fault in faults" :key="fault.fault" :fault="fault" /></div>
    </PanelBox>
  </div>
</template>

<style scoped>
input {
  width: 240px;
}
</style>
