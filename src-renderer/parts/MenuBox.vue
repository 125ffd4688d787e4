<!-- A menu of actions. The slot has the button that opens it. -->
<script lang="ts">
export interface MenuItem {
  text: string
  /** separated from the items above */
  isApart?: boolean
  isDisabled?: boolean
  run(): void
}
</script>

<script setup lang="ts">
import {
  DropdownMenuContent,
  DropdownMenuItem,
  DropdownMenuLabel,
  DropdownMenuPortal,
  DropdownMenuRoot,
  DropdownMenuSeparator,
  DropdownMenuTrigger,
} from 'reka-ui'

defineProps<{ items: readonly MenuItem[]; title?: string; align?: 'start' | 'end' }>()
/** `closeAutoFocus`: the button gets the focus back unless this event is canceled */
const emit = defineEmits<{ closeAutoFocus: [event: Event] }>()
const isOpen = defineModel<boolean>('open')
</script>

<template>
  <DropdownMenuRoot v-model:open="isOpen">
    <DropdownMenuTrigger as-child><slot /></DropdownMenuTrigger>
    <DropdownMenuPortal>
      <DropdownMenuContent
        class="menu"
        :align="align"
        :side-offset="4"
        :collision-padding="8"
        @close-auto-focus="emit('closeAutoFocus', $event)"
      >
        <DropdownMenuLabel v-if="title" class="label">{{ title }}</DropdownMenuLabel>
        <template v-for="item in items" :key="item.text">
          <DropdownMenuSeparator v-if="item.isApart" class="separator" />
          <DropdownMenuItem class="item" :disabled="item.isDisabled" @select="item.run()">{{
            item.text
          }}</DropdownMenuItem>
        </template>
      </DropdownMenuContent>
    </DropdownMenuPortal>
  </DropdownMenuRoot>
</template>

<!-- not scoped, because the menu is drawn outside this component -->
<style>
.menu {
  z-index: 3;
  min-width: 180px;
  padding: 4px;
  border: 1px solid var(--line-strong);
  border-radius: var(--radius);
  background: var(--raised);
  color: var(--text);
}

.menu .label {
  padding: 2px 8px;
  color: var(--text-soft);
  font-size: var(--text-small);
  font-weight: 600;
}

.menu .item {
  padding: 2px 8px;
  border-radius: 4px;
  cursor: pointer;
}

.menu .item[data-highlighted] {
  outline: none;
  background: var(--accent-fill);
  color: var(--on-accent);
}

.menu .separator {
  height: 1px;
  margin: 4px 0;
  background: var(--line-strong);
}
</style>
