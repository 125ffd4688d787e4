<!-- The requests of a system. Those of the open description can be removed, or left out of the load. -->
<script setup lang="ts">
import { computed, shallowRef } from 'vue'
import { failureOf } from '@shared/api/contract'
import type { Text } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import { type Ask, type Description, namedRequestsOf } from '@shared/descriptions/description'
import { withoutRequest, withRequestInLoad } from '@shared/drafts/adjusting'
import { visible } from '@shared/visible'
import { t } from '../../i18n'
import { ownSystems } from '../../stores/ownSystems'
import { trial } from '../../stores/trial'

/** `description`: null = no file describes the system, and the load reads and writes keys */
const props = defineProps<{ description: Description | null }>()

const say = t.ownSystems.requests

const textOf = (ask: Ask): string => (ask.kind === 'http' ? `${ask.method} ${ask.path}` : ask.send.trim())

/** `sent`: null = it has no text to show. `isInLoad`: absent = it is sent when another request needs it */
const rows = computed(
  (): { name: string; sent: string | null; to?: string | null; isInLoad?: boolean; hasOwnWeight?: boolean }[] => {
    const { description } = props
    if (description?.client.kind === 'requests') {
      const { write, read } = description.client
      return [{ name: 'put', sent: textOf(write.ask) }, ...(read ? [{ name: 'get', sent: textOf(read.ask) }] : [])]
    }
    return (description ? namedRequestsOf(description) : []).map(({ name, http, to, isSetup, weight }) => ({
      name,
      sent: http && `${http.method} ${http.path}`,
      to,
      // A checkbox would forget any other weight.
      ...(!isSetup && { isInLoad: weight > 0, hasOwnWeight: weight !== 0 && weight !== 1 }),
    }))
  },
)
const hasServices = computed(() => rows.value.some(({ to }) => to))
const usesKeys = computed(() => !props.description || props.description.client.kind === 'program')

/** Before a trial, every published port counts as a page, even that of a database. */
const isGuessed = computed(() => {
  const compose = props.description?.compose
  return compose && !compose.hasOwnRequests && !compose.isSurveyed
})
/** The pages that a trial has found in a compose project are not in its description. */
const isEditable = computed(() => {
  const { description } = props
  if (!description || description !== ownSystems.valid) return false
  return description.compose ? description.compose.hasOwnRequests : description.client.kind === 'named'
})
const isLocked = computed(() => !ownSystems.isValid || trial.isBusy)
const refusal = shallowRef<{ name: string; why: Text } | null>(null)

/** Refuses a change that would break the description, such as the removal of a request that another one needs. */
function edit(event: Event, name: string, change: (text: string) => string): void {
  let why: Text | null
  try {
    const next = change(ownSystems.text)
    why = ownSystems.errorIn(next)
    if (why === null) void ownSystems.apply(next)
  } catch (error) {
    why = failureOf(error).message
  }
  refusal.value = why === null ? null : { name, why }
  if (why !== null) event.preventDefault() // a checkbox keeps its state
}
</script>

<template>
  <p v-if="isGuessed" class="soft grow">{{ say.notSurveyed }}</p>
  <div v-else-if="rows.length > 0" class="requests grow" tabindex="0">
    <p v-if="refusal" class="caution" role="alert">{{ say.unchanged(refusal.name) }} {{ translated(refusal.why) }}</p>
    <table class="table">
      <thead>
        <tr>
          <th v-if="isEditable" class="one-line">{{ say.inLoad }}</th>
          <th>{{ say.request }}</th>
          <th v-if="hasServices">{{ say.to }}</th>
          <td v-if="isEditable" />
        </tr>
      </thead>
      <tbody>
        <tr v-for="{ name, sent, to, isInLoad, hasOwnWeight } in rows" :key="name">
          <td v-if="isEditable">
            <input
              v-if="isInLoad !== undefined"
              type="checkbox"
              :checked="isInLoad"
              :disabled="isLocked || hasOwnWeight"
              :aria-label="say.inLoadOf(name)"
              @click="edit($event, name, (text) => withRequestInLoad(text, name, !isInLoad))"
            />
          </td>
          <td class="sent selectable">
            <p :class="sent ? 'mono' : 'soft'">{{ sent ? visible(sent) : say.byProgram }}</p>
            <p class="soft small">{{ name }}</p>
          </td>
          <td v-if="hasServices">{{ to }}</td>
          <td v-if="isEditable">
            <button
              type="button"
              class="action quiet"
              :disabled="isLocked"
              :aria-label="t.ownSystems.services.removeOne(name)"
              :title="t.ownSystems.services.removeOne(name)"
              @click="edit($event, name, (text) => withoutRequest(text, name))"
            >
              ✕
            </button>
          </td>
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

.sent {
  width: 100%;
  white-space: normal;
  overflow-wrap: anywhere;
}

td {
  vertical-align: middle;
}
</style>
