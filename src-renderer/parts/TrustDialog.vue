<!-- Asks whether to run a description. It shows all that a new one runs. Of a changed one it shows the access to this computer and the changes, and folds the rest. -->
<script setup lang="ts">
import { computed } from 'vue'
import { changesOf, foldingOf } from '@shared/descriptions/disclosure-changes'
import { visible } from '@shared/visible'
import { t } from '../i18n'
import { systems } from '../stores/systems'
import DialogBox from './DialogBox.vue'
import TrustChange from './TrustChange.vue'
import TrustSection from './TrustSection.vue'

const say = t.systems.trust

const isOpen = computed({ get: () => systems.asked !== null, set: (open) => open || systems.asked?.answer(false) })
const entry = computed(() => systems.asked?.entry)
const title = computed(() => say.title(visible(entry.value?.name ?? '')))
const sections = computed(() => entry.value?.runs ?? [])
/** null = nobody has read an earlier list */
const changes = computed(() => (entry.value?.lastShown ? changesOf(entry.value.lastShown, entry.value.runs) : null))
const text = computed(() => {
  const [file, variables] = [visible(entry.value?.file ?? ''), entry.value?.newValues ?? []]
  if (changes.value === null) return say.text(file, variables)
  return changes.value.length === 0 ? say.unchangedText(file) : say.changedText(file, variables)
})
/** The counts show that there is more below, if the list has to be scrolled. */
const counts = computed(() =>
  (changes.value ?? sections.value).map(({ section, items }) => `${say.sections[section]} (${items.length})`),
)
const folding = computed(() => foldingOf(sections.value, changes.value))
const itemCount = computed(() => folding.value.folded.flatMap(({ items }) => items).length)
</script>

<template>
  <DialogBox v-model:open="isOpen" is-wide :title="title" :text="text">
    <p>{{ counts.join(' · ') || say.unlisted }}</p>
    <div class="runs in-column gap-3" role="group" tabindex="0" :aria-label="title">
      <TrustSection v-for="part in folding.unfolded" :key="part.section" :part="part" />
      <div v-if="changes?.length" class="in-column gap-3" role="group" :aria-label="say.changes">
        <section v-for="{ section, items } in changes" :key="section">
          <h2>{{ say.sections[section] }}</h2>
          <TrustChange v-for="(change, index) in items" :key="index" :change="change" />
        </section>
      </div>
      <details v-if="folding.folded.length > 0" :open="folding.startsOpen">
        <summary class="link">{{ say.everything(itemCount) }}</summary>
        <TrustSection v-for="part in folding.folded" :key="part.section" :part="part" class="whole" />
      </details>
    </div>
    <p class="soft">{{ say.scope }}</p>
    <template #buttons>
      <button type="button" class="action" @click="systems.asked?.answer(false)">
        {{ say.cancel }}
      </button>
      <button type="button" class="action primary" @click="systems.asked?.answer(true)">
        {{ say.run }}
      </button>
    </template>
  </DialogBox>
</template>

<style scoped>
.runs {
  overflow: auto;
  max-height: 48vh;
  padding: var(--gap-2) var(--gap-3);
  border: 1px solid var(--line);
  border-radius: var(--radius);
}

summary {
  cursor: pointer;
}

.whole {
  margin-top: var(--gap-3);
}

/* Even letters of right-to-left scripts stand in the order in which a program reads them. */
.runs :deep(code),
.runs :deep(.item pre) {
  direction: ltr;
  unicode-bidi: bidi-override;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
