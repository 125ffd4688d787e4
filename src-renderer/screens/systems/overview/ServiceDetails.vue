<!-- One service: its weaknesses, and the links to and from it. -->
<script setup lang="ts">
import { computed } from 'vue'
import { calleeOf, callerOf } from '@shared/call-by-call/settings'
import type { Entry } from '@shared/checkup/overview/entries'
import { linkNames } from '@shared/plan/topology/services'
import type { CallGraph } from '@shared/services/service'
import { t } from '../../../i18n'
import { overview } from '../../../stores/overview'
import { placeLabel } from '../../live/placeMenu'
import EditServices from '../EditServices.vue'
import EntryButton from './EntryButton.vue'

/** `show`: reveals it in the text of the description; absent = the system is built in */
const props = defineProps<{
  name: string
  graph: CallGraph
  entries: readonly Entry[]
  show?: (name: string) => void
}>()

const links = computed(() =>
  linkNames(props.graph).filter((link) => [callerOf(link), calleeOf(link)].includes(props.name)),
)
</script>

<template>
  <header class="flexible gap-3">
    <h2 class="grow">{{ name }}</h2>
    <EditServices v-if="show" :first="name" />
    <button v-if="show" type="button" class="action" @click="show(name)">{{ t.ownSystems.showLine }}</button>
  </header>
  <ul v-if="entries.length > 0">
    <li v-for="entry in entries" :key="entry.key"><EntryButton :entry="entry" /></li>
  </ul>
  <div v-if="links.length > 0">
    <h3>{{ t.overview.service.links }}</h3>
    <ul>
      <li v-for="link in links" :key="link">
        <button type="button" class="link" @click="overview.chosen = { place: link }">{{ placeLabel(link) }}</button>
      </li>
    </ul>
  </div>
</template>
