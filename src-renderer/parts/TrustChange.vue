<!-- One thing that a description runs, as it was and as it is now. The signs have a column of their own, which no file can write to. -->
<script setup lang="ts">
import { computed } from 'vue'
import { translated } from '@shared/languages/translated'
import type { ItemChange } from '@shared/descriptions/disclosure-changes'
import { t } from '../i18n'

const props = defineProps<{ change: ItemChange }>()
const say = t.systems.trust
const signs = { added: '+', removed: '−', same: '' }

/** The first line of the item before and now, or once if only the content of its file differs. */
const heads = computed(() => {
  const { before, now } = props.change
  if (before && now && before.text === now.text && String(before.note) === String(now.note))
    return [{ kind: 'same', item: now } as const]
  return [
    ...(before ? [{ kind: 'removed', item: before } as const] : []),
    ...(now ? [{ kind: 'added', item: now } as const] : []),
  ]
})
</script>

<template>
  <div class="change" :data-change="change.kind">
    <span class="kind soft small">{{ say.kinds[change.kind] }}</span>
    <div>
      <div v-for="{ kind, item } in heads" :key="kind" class="line" :class="kind">
        <span v-if="kind !== 'same'" role="img" :aria-label="say.marks[kind]">{{ signs[kind] }}</span>
        <span class="text">
          <code><b>{{ item.name }}:</b> {{ item.text }}</code>
          <span v-if="item.note" class="soft"> ({{ translated(item.note) }})</span>
        </span>
      </div>
      <div v-for="(line, index) in change.lines" :key="index" class="line" :class="line.kind">
        <i v-if="line.kind === 'skipped'" class="text soft small">{{ say.sameLines(line.count) }}</i>
        <template v-else>
          <span v-if="line.kind !== 'same'" role="img" :aria-label="say.marks[line.kind]">{{ signs[line.kind] }}</span>
          <code class="text content">{{ line.text }}</code>
        </template>
      </div>
    </div>
  </div>
</template>

<style scoped>
.change {
  display: grid;
  grid-template-columns: 64px minmax(0, 1fr);
  margin-top: var(--gap-2);
}

.line {
  display: grid;
  grid-template-columns: 16px minmax(0, 1fr);
  min-height: 20px;
  padding: 0 var(--gap-1);
}

.text {
  grid-column: 2;
}

.content {
  padding-left: var(--gap-3);
  border-left: 2px solid var(--line-strong);
}

.added {
  background: var(--warning-ground);
}

.removed {
  background: var(--raised);
  color: var(--text-soft);
}
</style>
