<!-- The requests that the load sends to a system. -->
<script setup lang="ts">
import { computed } from 'vue'
import { type Ask, type Description, namedRequestsOf } from '@shared/descriptions/description'
import { visible } from '@shared/visible'
import { t } from '../../i18n'

/** `description`: null = no file describes the system, and the load reads and writes keys */
const props = defineProps<{ description: Description | null }>()

const say = t.ownSystems.requests

const textOf = (ask: Ask): string => (ask.kind === 'http' ? `${ask.method} ${ask.path}` : ask.send.trim())

/** `sent`: null = it has no text to show */
const rows = computed((): { name: string; sent: string | null; to?: string | null }[] => {
  const { description } = props
  if (description?.client.kind === 'requests') {
    const { write, read } = description.client
    return [{ name: 'put', sent: textOf(write.ask) }, ...(read ? [{ name: 'get', sent: textOf(read.ask) }] : [])]
  }
  return (description ? namedRequestsOf(description) : []).map(({ name, http, to }) => ({
    name,
    sent: http && `${http.method} ${http.path}`,
    to,
  }))
})
const hasServices = computed(() => rows.value.some(({ to }) => to))
const usesKeys = computed(() => !props.description || props.description.client.kind === 'program')
</script>

<template>
  <div v-if="rows.length > 0" class="requests grow" tabindex="0">
    <table class="table">
      <thead>
        <tr>
          <th>{{ t.plans.name }}</th>
          <th>{{ say.request }}</th>
          <th v-if="hasServices">{{ say.to }}</th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ name, sent, to } in rows" :key="name">
          <td>{{ name }}</td>
          <td v-if="sent" class="mono selectable">{{ visible(sent) }}</td>
          <td v-else class="soft">{{ say.byProgram }}</td>
          <td v-if="hasServices">{{ to }}</td>
        </tr>
      </tbody>
    </table>
  </div>
  <p v-else class="soft grow">{{ usesKeys ? say.keys : say.none }}</p>
</template>

<style scoped>
.requests {
  overflow: auto;
  outline-offset: -2px;
}
</style>
