<!-- Asks whether to run a description. It shows all that a new one runs. Of a changed one it shows the changes, and folds the rest. -->
<script setup lang="ts">
import { computed } from 'vue'
import { translated } from '@shared/languages/translated'
import { changesOf } from '@shared/system/disclosure-changes'
import { visible } from '@shared/visible'
import { t } from '../i18n'
import { systems } from '../stores/systems'
import DialogBox from './DialogBox.vue'
import TrustChange from './TrustChange.vue'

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
const itemCount = computed(() => sections.value.flatMap(({ items }) => items).length)
</script>

<template>
  <DialogBox v-model:open="isOpen" is-wide :title="title" :text="text">
    <p>{{ counts.join(' · ') || say.unlisted }}</p>
    <div class="runs in-column gap-3" role="group" tabindex="0" :aria-label="title">
      <div v-if="changes?.length" class="in-column gap-3" role="group" :aria-label="say.changes">
        <section v-for="{ section, items } in changes" :key="section">
          <h2>{{ say.sections[section] }}</h2>
          <TrustChange v-for="(change, index) in items" :key="index" :change="change" />
        </section>
      </div>
      <component :is="changes ? 'details' : 'div'">
        <summary v-if="changes" class="link">{{ say.everything(itemCount) }}</summary>
        <section v-for="{ section, items } in sections" :key="section" class="whole">
          <h2>{{ say.sections[section] }}</h2>
          <div v-for="(item, index) in items" :key="index" class="item">
            <code
              ><b>{{ item.name }}:</b> {{ item.text }}</code
            >
            <span v-if="item.note" class="soft"> ({{ translated(item.note) }})</span>
            <pre v-if="item.lines">{{ item.lines.join('\n') }}</pre>
          </div>
        </section>
      </component>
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

.whole:not(:first-child) {
  margin-top: var(--gap-3);
}

.item {
  margin-top: var(--gap-1);
  padding-left: var(--gap-3);
}

/* Even letters of right-to-left scripts stand in the order in which a program reads them. */
.runs :deep(code),
pre {
  direction: ltr;
  unicode-bidi: bidi-override;
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}

pre {
  margin-top: var(--gap-1);
  padding-left: var(--gap-3);
  border-left: 2px solid var(--line-strong);
}
</style>
