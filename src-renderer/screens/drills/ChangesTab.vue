<!-- The recent changes of a drill's services, each of which can be rolled back, and their settings. -->
<script setup lang="ts">
import { computed, reactive } from 'vue'
import { drillWords, grammar } from '@shared/languages'
import type { Controls } from '@shared/plan/templates/drill-controls'
import { changeWords } from '@shared/result/live/controls'
import { t } from '../../i18n'
import { drills } from '../../stores/drills'

const props = defineProps<{ controls: Controls; nowMs: number }>()

const { columns, deploy, valueOf } = t.drills.controls

const changes = computed(() =>
  props.controls.changes.toReversed().map((change) => ({ ...change, ...changeWords(change, props.nowMs) })),
)

/** A rollback adds a row, so the second click of a double click would hit another change. */
const isRollingBack = computed(() => props.controls.changes.some(({ id }) => drills.isActing('rollback', id)))

/** by setting: the values that have not been deployed yet */
const typed = reactive(new Map<string, string>())

const type = (name: string, event: Event): void => void typed.set(name, (event.target as HTMLInputElement).value)
const isChanged = (name: string, value: string): boolean => !['', value].includes(typed.get(name)?.trim() ?? '')

async function set(name: string): Promise<void> {
  if (await drills.act('set', `${name}=${typed.get(name)!.trim()}`)) typed.delete(name)
}
</script>

<template>
  <p v-if="changes.length === 0" class="soft rigid">{{ drillWords.controls.noChanges }}</p>
  <table v-else class="rigid" :aria-label="drillWords.controls.changes">
    <thead>
      <tr>
        <th scope="col">{{ columns.when }}</th>
        <th scope="col">{{ columns.where }}</th>
        <th scope="col" colspan="2">{{ columns.what }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="{ id, when, place, who, what, settings } in changes" :key="id" :data-change="id">
        <td class="one-line"><span class="mono soft">{{ id }}</span> {{ when }}</td>
        <th scope="row">{{ place }}</th>
        <td class="what selectable">
          {{ what }} <span class="soft">{{ who }}</span>
          <div class="mono small">{{ settings }}</div>
        </td>
        <td>
          <button
            type="button"
            class="action one-line"
            :aria-label="grammar.labelled(drillWords.actions.rollback, `${place}, ${when}`)"
            :disabled="drills.isFinishing || isRollingBack"
            @click="drills.act('rollback', id)"
          >
            {{ drillWords.actions.rollback }}
          </button>
        </td>
      </tr>
    </tbody>
  </table>
  <table v-if="controls.settings.length > 0" class="rigid" :aria-label="drillWords.controls.settings">
    <thead>
      <tr>
        <th scope="col">{{ columns.setting }}</th>
        <th scope="col">{{ columns.usedBy }}</th>
        <th scope="col">{{ columns.value }}</th>
      </tr>
    </thead>
    <tbody>
      <tr v-for="{ name, value, options, services } in controls.settings" :key="name">
        <th scope="row" class="mono">{{ name }}</th>
        <td class="what">{{ grammar.series(services) }}</td>
        <td>
          <form class="in-row gap-1" @submit.prevent="isChanged(name, value) && set(name)">
            <select
              v-if="options.length > 0"
              :value="typed.get(name) ?? value"
              :aria-label="valueOf(name)"
              @change="type(name, $event)"
            >
              <option v-if="!options.includes(value)" disabled>{{ value }}</option>
              <option v-for="option in options" :key="option">{{ option }}</option>
            </select>
            <input
              v-else
              :value="typed.get(name) ?? value"
              maxlength="60"
              :aria-label="valueOf(name)"
              @input="type(name, $event)"
            />
            <button
              class="action one-line"
              :aria-label="grammar.labelled(deploy, name)"
              :disabled="drills.isFinishing || !isChanged(name, value)"
            >
              {{ deploy }}
            </button>
          </form>
        </td>
      </tr>
    </tbody>
  </table>
</template>

<style scoped>
table {
  border-collapse: collapse;
}

th,
td {
  padding: 3px var(--gap-2) 3px 0;
  text-align: start;
}

thead th {
  color: var(--text-soft);
  font-size: var(--text-small);
}

tbody tr {
  border-top: 1px solid var(--line);
}

.what {
  width: 100%;
}

input,
select {
  width: 88px;
}

input,
select,
button {
  height: 24px;
}
</style>
