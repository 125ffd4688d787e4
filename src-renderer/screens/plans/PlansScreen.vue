<!-- Experiments: the user's own plans, examples to start from, and real incidents. A row opens its plan or its incident. -->
<script setup lang="ts">
import { computed, onMounted, ref } from 'vue'
import type { OwnPlan } from '@shared/api/plans'
import { inBoth } from '@shared/languages/shipped'
import { translated } from '@shared/languages/translated'
import { clock, localTime } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import { drillItems } from '../../parts/drillItems'
import EmptyState from '../../parts/EmptyState.vue'
import FailureNotice from '../../parts/FailureNotice.vue'
import MenuBox, { type MenuItem } from '../../parts/MenuBox.vue'
import PanelBox from '../../parts/PanelBox.vue'
import { library } from '../../stores/library'
import { examples, scenarios } from '../../stores/lists'
import { navigation } from '../../stores/navigation'
import { planner } from '../../stores/planner'
import { ownKey, question, readOwnPlan } from '../../stores/question'
import PlannerView from './PlannerView.vue'
import { reason, start } from './start'

const search = ref('')
const renaming = ref<string | null>(null)
const newName = ref('')
const isDropping = ref(false)

onMounted(async () => {
  await planner.reopen()
  load()
})

function load(): void {
  void library.load()
  void examples.load()
  if (!scenarios.isKnown) void scenarios.load()
}

/** Whether every typed word is in one of the texts of a plan. */
function matches(...texts: (string | null)[]): boolean {
  const all = texts.join(' ').toLowerCase()
  return search.value
    .toLowerCase()
    .split(/\s+/)
    .every((word) => all.includes(word))
}
const shown = computed(() => ({
  unsaved: library.unsaved.filter(({ name }) => matches(name)),
  own: library.files.filter(({ name, title, outside }) => matches(name, title, outside)),
  examples: examples.plans.filter(({ title, hypothesis }) => matches(inBoth(title), inBoth(hypothesis ?? ''))),
  scenarios: scenarios.scenarios.filter(({ title, incident }) => matches(inBoth(title), incident.what)),
}))
const hasOwn = computed(() => shown.value.unsaved.length + shown.value.own.length > 0)

/** Runs the saved text. */
async function run(plan: OwnPlan): Promise<void> {
  const text = await library.savedText(plan)
  if (text !== null) await start(text)
}

async function drillOf(plan: OwnPlan): Promise<{ text: string } | null> {
  const text = await library.savedText(plan)
  return text === null ? null : { text }
}

async function compare({ id }: OwnPlan): Promise<void> {
  const text = await readOwnPlan(id)
  if (text !== null) question.open({ key: ownKey(id), text })
}

function openScenario(id: string): void {
  scenarios.openId = id
  navigation.go('scenarios')
}

const itemsOf = (plan: OwnPlan): MenuItem[] => [
  ...(plan.title === null ? [] : [{ text: t.app.nav.compare, run: () => void compare(plan) }]),
  { text: t.plans.duplicate, run: () => void library.duplicate(plan) },
  ...(plan.outside === null
    ? [{ text: t.plans.rename, run: () => ([newName.value, renaming.value] = [plan.name, plan.id]) }]
    : []),
  { text: plan.outside === null ? t.plans.delete : t.plans.forget, run: () => void library.remove(plan) },
  ...(plan.title === null ? [] : drillItems(() => drillOf(plan))),
]

/** Enter and Esc remove the field, which then loses the focus. */
function rename(plan: OwnPlan): void {
  if (renaming.value !== plan.id) return
  renaming.value = null
  void library.rename(plan, newName.value)
}

function drop(event: DragEvent): void {
  isDropping.value = false
  void library.importFiles([...(event.dataTransfer?.files ?? [])]) // the list is empty after the event
}

function close(): void {
  planner.close()
  load()
}

const vFocus = { mounted: (input: HTMLInputElement) => input.select() }
</script>

<template>
  <PlannerView v-if="planner.isOpen" @close="close" />
  <div
    v-else
    class="listing"
    :class="{ dropping: isDropping }"
    @dragover.prevent="isDropping = true"
    @dragleave="isDropping = false"
    @drop.prevent="drop"
  >
    <header>
      <h1>{{ t.app.nav.plans }}</h1>
      <input v-model="search" type="search" class="field" :placeholder="t.plans.filter" :aria-label="t.plans.filter" />
      <div class="flexible gap-2 to-end">
        <button type="button" class="action" @click="navigation.go('scenarios')">{{ t.app.nav.scenarios }}</button>
        <button type="button" class="action" @click="navigation.go('compare')">{{ t.app.nav.compare }}</button>
        <button type="button" class="action" @click="library.openFile">{{ t.plans.openFile }}</button>
        <button type="button" class="action primary" @click="planner.openNew()">{{ t.plans.create }}</button>
      </div>
    </header>
    <FailureNotice v-if="library.failure" :failure="library.failure" />
    <p v-if="library.deleted" role="status">
      {{ t.plans.deleted(library.deleted.name) }}
      <button type="button" class="action quiet" @click="library.restore">{{ t.plans.undo }}</button>
    </p>
    <PanelBox :title="t.plans.own" :caption="t.plans.ownCaption">
      <EmptyState v-if="library.isEmpty" :title="t.plans.ownEmpty" :text="t.plans.ownEmptyText" />
      <p v-else-if="!hasOwn && search !== ''" class="soft">{{ t.plans.noMatch }}</p>
      <table v-else class="table">
        <thead>
          <tr>
            <th>{{ t.plans.planTitle }}</th>
            <th class="length">{{ t.plans.preview.duration }}</th>
            <th class="changed">{{ t.plans.changed }}</th>
            <th class="buttons" />
          </tr>
        </thead>
        <tbody>
          <tr v-for="draft in shown.unsaved" :key="draft.key" class="row" @click="planner.openDraft(draft)">
            <td>
              <button type="button" class="open">{{ draft.name }}</button>
            </td>
            <td colspan="2" class="soft">{{ t.plans.neverSaved }}</td>
            <td class="number" @click.stop>
              <button type="button" class="action quiet" @click="library.discard(draft)">
                {{ t.plans.discard }}
              </button>
            </td>
          </tr>
          <tr
            v-for="plan in shown.own"
            :key="plan.id"
            :class="{ row: plan.unreadable === null }"
            @click="plan.unreadable === null && planner.open(plan.id)"
          >
            <td>
              <input
                v-if="renaming === plan.id"
                v-model="newName"
                v-focus
                type="text"
                maxlength="200"
                :aria-label="t.plans.name"
                @click.stop
                @keydown.enter="rename(plan)"
                @keydown.esc="renaming = null"
                @blur="rename(plan)"
              />
              <button v-else type="button" class="open" :disabled="plan.unreadable !== null">
                {{ plan.title ?? plan.name }}
              </button>
              <p class="soft small">
                <span class="file">{{ plan.outside ?? plan.id }}</span>
                <template v-if="plan.title === null">
                  ·
                  {{
                    plan.unreadable === null ? t.plans.hasErrors(plan.errors) : translated(plan.unreadable)
                  }}</template
                >
                <template v-if="library.hasDraft(plan.id)"> · {{ t.plans.unsaved }}</template>
              </p>
            </td>
            <td>{{ plan.durationMs === null ? '' : clock(plan.durationMs) }}</td>
            <td>{{ localTime(new Date(plan.changedMs).toISOString()) }}</td>
            <td class="number" @click.stop>
              <button
                type="button"
                class="action"
                :disabled="plan.title === null || reason !== null"
                :title="reason ?? undefined"
                :aria-label="t.home.runPlan(plan.title ?? plan.name)"
                @click="run(plan)"
              >
                {{ t.home.run }}
              </button>
              <MenuBox align="end" :items="itemsOf(plan)" @close-auto-focus="renaming && $event.preventDefault()">
                <button type="button" class="action quiet" :aria-label="t.plans.moreOf(plan.name)">
                  {{ t.plans.more }}
                </button>
              </MenuBox>
            </td>
          </tr>
        </tbody>
      </table>
    </PanelBox>
    <PanelBox :title="t.plans.examples" :caption="t.plans.examplesCaption">
      <p v-if="shown.examples.length === 0 && search !== ''" class="soft">{{ t.plans.noMatch }}</p>
      <table class="table">
        <tbody>
          <tr
            v-for="plan in shown.examples"
            :key="plan.id"
            class="row"
            @click="planner.openExample(plan.title, plan.text)"
          >
            <td>
              <button type="button" class="open">{{ plan.title }}</button>
            </td>
            <td class="soft small">{{ plan.hypothesis }}</td>
            <td class="length">{{ clock(plan.durationMs) }}</td>
            <td class="number buttons" @click.stop>
              <button
                type="button"
                class="action"
                :disabled="reason !== null"
                :title="reason ?? undefined"
                :aria-label="t.home.runPlan(plan.title)"
                @click="start(plan.text)"
              >
                {{ t.home.run }}
              </button>
            </td>
          </tr>
        </tbody>
      </table>
    </PanelBox>
    <PanelBox v-if="shown.scenarios.length > 0" :title="t.app.nav.scenarios" :caption="t.scenarios.caption">
      <ul class="incidents">
        <li v-for="{ id, title } in shown.scenarios" :key="id">
          <button type="button" class="open" @click="openScenario(id)">{{ title }}</button>
        </li>
      </ul>
    </PanelBox>
  </div>
</template>

<style scoped>
.listing > header {
  align-items: center;
}

.listing > header input {
  flex: 0 1 200px;
  min-width: 90px;
}

.dropping {
  outline: 2px dashed var(--accent);
  outline-offset: -8px;
}

.length {
  width: 80px;
}

.changed {
  width: 185px;
}

.buttons {
  width: 150px;
}

td.buttons {
  width: 60px;
}

.row {
  cursor: pointer;
}

.row:hover td {
  background: var(--raised);
}

.table td:first-child,
.table th:first-child {
  padding-left: 8px;
}

td {
  vertical-align: middle !important;
}

.incidents {
  columns: 2;
}

.incidents button {
  width: 100%;
  padding: 4px 8px;
}

.incidents button:hover {
  background: var(--raised);
}

.open {
  color: var(--text);
  font-weight: 500;
}
</style>
