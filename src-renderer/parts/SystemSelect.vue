<!-- Chooses what the nodes run: a system that Faultline knows, one that ships as a description, or the user's own file. -->
<script setup lang="ts">
import { computed, onMounted } from 'vue'
import { translated } from '@shared/languages/translated'
import { SYSTEMS } from '@shared/plan/plan'
import { isFileReference } from '@shared/descriptions/in-plan'
import { t } from '../i18n'
import { ownSystems } from '../stores/ownSystems'
import { systems } from '../stores/systems'

const props = defineProps<{ system: string }>()
const emit = defineEmits<{ choose: [system: string] }>()

const FILE = 'file…'
const file = computed(() =>
  isFileReference(props.system) && !ownSystems.all.some((own) => own.file === props.system)
    ? (systems.entryOf(props.system)?.name ?? props.system)
    : null,
)

onMounted(ownSystems.load)

async function change(event: Event): Promise<void> {
  const select = event.target as HTMLSelectElement
  const { value } = select
  if (value === FILE) select.value = props.system // until a file is chosen
  const chosen = value === FILE ? await systems.choose() : value
  if (chosen !== null) emit('choose', chosen)
}
</script>

<template>
  <select :value="system" :aria-label="t.plans.fields.cluster_system" @change="change">
    <option v-for="name in SYSTEMS" :key="name" :value="name">{{ t.app.systems[name] }}</option>
    <option v-for="one in systems.shipped" :key="one.reference" :value="one.reference">
      {{ translated(one.name ?? one.reference) }}
    </option>
    <option v-for="own in ownSystems.all" :key="own.id" :value="own.file" :title="own.file">{{ own.name }}</option>
    <option v-if="file !== null" :value="system">{{ file }}</option>
    <option :value="FILE">{{ t.systems.file }}</option>
  </select>
</template>
