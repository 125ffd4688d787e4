<!-- Shows all that a description runs, if it is new here or has changed, and asks whether to run it. -->
<script setup lang="ts">
import { computed } from 'vue'
import { translated } from '@shared/languages/translated'
import { visible } from '@shared/visible'
import { t } from '../i18n'
import { systems } from '../stores/systems'
import DialogBox from './DialogBox.vue'

const isOpen = computed({ get: () => systems.asked !== null, set: (open) => open || systems.asked?.answer(false) })
const entry = computed(() => systems.asked?.entry)
const title = computed(() => t.systems.trust.title(visible(entry.value?.name ?? '')))
const sections = computed(() =>
  (entry.value?.runs ?? []).map(({ section, items }) => ({ name: t.systems.trust.sections[section], items })),
)
</script>

<template>
  <DialogBox
    v-model:open="isOpen"
    is-wide
    :title="title"
    :text="t.systems.trust.text(visible(entry?.file ?? ''), entry?.newValues ?? [])"
  >
    <!-- The counts show that there is more below, if the list has to be scrolled. -->
    <p>{{ sections.map(({ name, items }) => `${name} (${items.length})`).join(' · ') }}</p>
    <div class="runs in-column gap-3" role="group" tabindex="0" :aria-label="title">
      <section v-for="{ name, items } in sections" :key="name">
        <h2>{{ name }}</h2>
        <div v-for="(item, index) in items" :key="index" class="item">
          <code
            ><b>{{ item.name }}:</b> {{ item.text }}</code
          >
          <span v-if="item.note" class="soft"> ({{ translated(item.note) }})</span>
          <pre v-if="item.lines">{{ item.lines.join('\n') }}</pre>
        </div>
      </section>
    </div>
    <p class="soft">{{ t.systems.trust.scope }}</p>
    <template #buttons>
      <button type="button" class="action" @click="systems.asked?.answer(false)">
        {{ t.systems.trust.cancel }}
      </button>
      <button type="button" class="action primary" @click="systems.asked?.answer(true)">
        {{ t.systems.trust.run }}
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

.item {
  margin-top: var(--gap-1);
  padding-left: var(--gap-3);
}

/* Even letters of right-to-left scripts stand in the order in which a program reads them. */
code,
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
