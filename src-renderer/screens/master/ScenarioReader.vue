<!-- The drills that ship, each with its truth, for a game master who has to choose one. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { withShipped } from '@shared/languages/shipped'
import { translated } from '@shared/languages/translated'
import { t } from '../../i18n'
import EmptyState from '../../parts/EmptyState.vue'
import FailureNotice from '../../parts/FailureNotice.vue'
import { loadable } from '../../stores/engine'
import HideButton from './HideButton.vue'
import TruthTab from './TruthTab.vue'

/** `first`: the id of the drill to begin with */
const props = defineProps<{ first: string }>()

const say = t.gameDay.master.scenarios
const { value, failure, load } = loadable('master:scenarios')
void load({})

const all = computed(() => withShipped(value.value ?? []))
const courses = computed(() => Map.groupBy(all.value, ({ brief }) => (brief.services > 0 ? 'services' : 'clusters')))
const chosenId = ref(props.first)
const chosen = computed(() => all.value.find(({ brief }) => brief.id === chosenId.value))
const vShown = {
  mounted: (list: HTMLElement) => list.querySelector('[aria-current]')?.scrollIntoView({ block: 'center' }),
}
</script>

<template>
  <header class="in-row gap-3 rigid">
    <h1>{{ say.title }}</h1>
    <p class="soft grow">{{ chosen && say.start(chosen.brief.service) }}</p>
    <HideButton />
  </header>
  <FailureNotice v-if="failure" :failure="failure" />
  <p v-else-if="!value" class="soft" role="status">{{ t.drills.loading }}</p>
  <div v-else class="columns grow">
    <nav v-shown :aria-label="say.title">
      <template v-for="[name, own] in courses" :key="name">
        <h2 class="soft small">{{ t.drills.courses[name] }}</h2>
        <button
          v-for="{ brief, title } in own"
          :key="brief.id"
          type="button"
          :aria-current="brief.id === chosenId || undefined"
          @click="chosenId = brief.id"
        >
          <span class="soft small">{{ brief.service }} · {{ t.drills.level(brief.level) }}</span><br />{{ title }}
        </button>
      </template>
    </nav>
    <article v-if="chosen" :key="chosenId" class="panel" tabindex="0">
      <TruthTab :view="chosen" />
      <h2>{{ say.hints }}</h2>
      <ol class="bullets prose selectable">
        <li v-for="(hint, i) in chosen.hints" :key="i">{{ translated(hint) }}</li>
      </ol>
      <h2>{{ say.brief }}</h2>
      <p class="prose selectable">{{ chosen.brief.brief }}</p>
    </article>
    <EmptyState v-else :title="say.sealed" :text="say.sealedText" />
  </div>
</template>

<style scoped>
.columns {
  display: grid;
  grid-template: minmax(0, 1fr) / 300px minmax(0, 1fr);
  gap: var(--gap-2);
}

nav,
article {
  overflow-y: auto;
}

nav > * {
  width: 100%;
  padding: 4px var(--gap-2);
  border-radius: var(--radius);
  line-height: 18px;
  outline-offset: -2px;
}

nav button:hover {
  background: var(--raised);
}

nav button[aria-current] {
  background: var(--selected);
}

article {
  padding: var(--gap-4);
}

article > h2 {
  margin-top: var(--gap-3);
}
</style>
