<!-- The action items of a postmortem: what, owner and due date. -->
<script setup lang="ts">
import { computed, nextTick, useTemplateRef } from 'vue'
import { texts } from '@shared/languages'
import { PERSON_LENGTH_MAX, TEXT_LENGTH_MAX } from '@shared/run/drills/game-day'
import { ACTION_ITEMS_MAX, type ActionItem } from '@shared/run/drills/postmortem'
import { postmortem } from '../../stores/postmortem'

const say = texts.postmortems.window
const { columns } = texts.postmortems.actions
const items = computed(() => postmortem.written.actionItems)
const root = useTemplateRef('root')

function change(index: number, field: keyof ActionItem, { target }: Event): void {
  const { value } = target as HTMLInputElement
  postmortem.setItems(items.value.with(index, { ...items.value[index]!, [field]: value }))
}

async function add(): Promise<void> {
  postmortem.setItems([...items.value, { what: '', owner: '', due: '' }])
  await nextTick()
  root.value!.querySelector<HTMLElement>('.item:last-of-type textarea')?.focus()
}
</script>

<template>
  <div ref="root" class="in-column gap-2">
    <div v-if="items.length > 0" class="item soft small" aria-hidden="true">
      <span v-for="name in columns" :key="name">{{ name }}</span>
    </div>
    <div v-for="(item, i) in items" :key="i" class="item" role="group" :aria-label="say.item(i + 1)">
      <textarea
        :value="item.what"
        :maxlength="TEXT_LENGTH_MAX"
        :aria-label="columns.what"
        @input="change(i, 'what', $event)"
      />
      <input
        type="text"
        :value="item.owner"
        :maxlength="PERSON_LENGTH_MAX"
        :aria-label="columns.owner"
        @input="change(i, 'owner', $event)"
      />
      <input
        type="date"
        :value="item.due"
        max="9999-12-31"
        :aria-label="columns.due"
        @input="change(i, 'due', $event)"
      />
      <button type="button" class="action quiet" @click="postmortem.setItems(items.toSpliced(i, 1))">
        {{ say.remove }}
      </button>
    </div>
    <p>
      <button type="button" class="action" :disabled="items.length >= ACTION_ITEMS_MAX" @click="add">
        {{ say.add }}
      </button>
    </p>
  </div>
</template>

<style scoped>
.item {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 150px 140px 80px;
  gap: var(--gap-2);
  align-items: start;
}

textarea {
  height: auto;
  min-height: 26px;
  padding-block: 2px;
  field-sizing: content;
  resize: none;
}
</style>
