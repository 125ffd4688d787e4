<!-- Finds screens, systems, plans, scenarios, recent runs and actions by name, and faults by what people call them. Opened with Ctrl+K. -->
<script setup lang="ts">
import { DialogContent, DialogDescription, DialogOverlay, DialogPortal, DialogRoot, DialogTitle } from 'reka-ui'
import { computed, nextTick, ref, watch } from 'vue'
import { inBoth } from '@shared/languages/shipped'
import { translated } from '@shared/languages/translated'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { offersFor } from '@shared/plan/editing/offers'
import { searchFaults } from '@shared/plan/faults/search'
import { emptyPlan } from '@shared/plan/templates/new-plan'
import { localTime } from '@shared/result/words/numbers'
import { t } from '../i18n'
import { call } from '../stores/engine'
import { library } from '../stores/library'
import { examples, scenarios } from '../stores/lists'
import { live } from '../stores/live'
import { navigation, shortcuts } from '../stores/navigation'
import { valueOf } from '../stores/notice'
import { ownSystems } from '../stores/ownSystems'
import { planner } from '../stores/planner'
import { result } from '../stores/result'
import { runs } from '../stores/runs'
import { systemPage } from '../stores/systemPage'

const isOpen = defineModel<boolean>('open', { required: true })

interface Command {
  name: string
  kind: string
  /** further words that find it */
  also?: string
  run(): void
}

const RUNS_MAX = 20
const SHOWN_MAX = 12
const FAULTS_MAX = 4

const commands = computed((): Command[] => [
  ...(live.isRunning ? [{ name: t.live.stop, kind: t.app.palette.action, run: () => void live.stop() }] : []),
  ...shortcuts.map(({ screen }) => ({
    name: t.app.nav[screen],
    also: screen,
    kind: t.app.palette.screen,
    run: () => navigation.go(screen),
  })),
  { name: t.handbook.search, kind: t.app.palette.action, run: () => navigation.go('handbook') },
  ...(live.canStart
    ? [{ name: t.live.playground, kind: t.app.palette.action, run: () => void startPlayground() }]
    : []),
  { name: t.plans.create, kind: t.app.palette.action, run: () => (planner.openNew(), navigation.go('plans')) },
  ...ownSystems.all.map(({ id, name }) => ({
    name,
    kind: t.app.palette.system,
    run: () => void systemPage.openOwn(ownSystems.open(id)),
  })),
  ...library.plans.map(({ id, name, title }) => ({
    name: title ?? name,
    kind: t.app.palette.own,
    run: () => void planner.open(id).then((isOpen) => isOpen && navigation.go('plans')),
  })),
  ...examples.plans.map(({ title, text }) => ({
    name: title,
    kind: t.app.palette.plan,
    run: () => edit(title, text),
  })),
  ...scenarios.scenarios.map(({ id, title }) => ({
    name: title,
    kind: t.app.palette.scenario,
    run: () => {
      scenarios.openId = id
      navigation.go('scenarios')
    },
  })),
  ...systemPage.builtIns.map(({ reference, name }) => ({
    name,
    kind: t.app.palette.system,
    run: () => systemPage.openBuiltIn(reference),
  })),
  ...runs.runs.slice(0, RUNS_MAX).map(({ run, title, started }) => ({
    name: `${title}, ${localTime(started)}`,
    kind: t.app.palette.run,
    run: () => void result.open(run),
  })),
])

/** Adds a fault to the open plan, or to a new one. */
function faultCommands(text: string): Command[] {
  const { faults, target } = searchFaults(text)
  const offers = planner.isOpen ? planner.offers : offersFor(emptyPlan(), noDescriptions)
  const offered = faults.filter(({ fault }) => offers.has(fault))
  return offered.slice(0, FAULTS_MAX).map((fault) => ({
    name: `${fault.fault}: ${translated(fault.help)}`,
    kind: t.app.palette.fault,
    run() {
      if (!planner.isOpen) planner.openNew()
      navigation.go('plans')
      planner.addFault({ fault, target })
    },
  }))
}

function edit(title: string, text: string): void {
  planner.openExample(title, text)
  navigation.go('plans')
}

async function startPlayground(): Promise<void> {
  const read = valueOf(await call('settings:read', {}))
  if (read && (await live.start({ playground: { nodes: read.settings.playgroundNodes, system: 'faultline' } })))
    navigation.go('live')
}

const search = ref('')
const chosen = ref(0)
const found = computed(() => {
  const words = search.value.toLowerCase().split(/\s+/).filter(Boolean)
  const named = commands.value.filter(({ name, kind, also = '' }) =>
    words.every((word) => `${inBoth(name)} ${kind} ${also}`.toLowerCase().includes(word)),
  )
  const faults = words.length === 0 ? [] : faultCommands(search.value)
  return [...named.slice(0, SHOWN_MAX - faults.length), ...faults]
})
watch(found, () => (chosen.value = 0))
watch(isOpen, (open) => {
  search.value = ''
  if (open) void Promise.all([ownSystems.load(), library.load(), examples.load(), scenarios.load(), runs.load()])
})

function perform(command: Command | undefined): void {
  if (!command) return
  isOpen.value = false
  void nextTick(command.run)
}

function pressKey(event: KeyboardEvent): void {
  if (event.key === 'Enter') perform(found.value[chosen.value])
  else if (event.key === 'ArrowDown') chosen.value = Math.min(found.value.length - 1, chosen.value + 1)
  else if (event.key === 'ArrowUp') chosen.value = Math.max(0, chosen.value - 1)
  else return
  event.preventDefault()
}
</script>

<template>
  <DialogRoot v-model:open="isOpen">
    <DialogPortal>
      <DialogOverlay class="overlay" />
      <DialogContent class="dialog palette">
        <DialogTitle class="visually-hidden">{{ t.app.palette.title }}</DialogTitle>
        <DialogDescription class="visually-hidden">{{ t.app.palette.search }}</DialogDescription>
        <input
          v-model="search"
          type="search"
          role="combobox"
          aria-expanded="true"
          aria-controls="commands"
          :aria-activedescendant="found.length > 0 ? `command-${chosen}` : undefined"
          :placeholder="t.app.palette.search"
          :aria-label="t.app.palette.search"
          @keydown="pressKey"
        />
        <ul id="commands" role="listbox" :aria-label="t.app.palette.title">
          <li
            v-for="(command, i) in found"
            :id="`command-${i}`"
            :key="i"
            class="flexible gap-4"
            role="option"
            :aria-selected="i === chosen"
            @click="perform(command)"
            @pointermove="chosen = i"
          >
            <span>{{ command.name }}</span><span class="one-line soft small">{{ command.kind }}</span>
          </li>
        </ul>
        <p v-if="found.length === 0" class="soft">{{ t.app.palette.nothing }}</p>
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style scoped>
.palette {
  top: 30%;
  gap: var(--gap-2);
  width: min(560px, 92vw);
  padding: var(--gap-3);
  transform: translate(-50%, -20%);
}

li {
  justify-content: space-between;
  padding: 3px 8px;
  border-radius: 4px;
  cursor: pointer;
}

li[aria-selected='true'] {
  background: var(--selected);
}
</style>
