<!-- A dialog with a title, its content, and a row of buttons. -->
<script setup lang="ts">
import { DialogContent, DialogDescription, DialogOverlay, DialogPortal, DialogRoot, DialogTitle } from 'reka-ui'

/** `hint` explains the dialog to screen readers; `text` is visible too. A question stays open until it is answered. */
defineProps<{ title: string; text?: string; hint?: string; isQuestion?: boolean; isWide?: boolean }>()
const isOpen = defineModel<boolean>('open', { required: true })

/** Escape must not also release the cursor of a timeline behind the dialog. */
function close(event: Event): void {
  event.preventDefault()
  isOpen.value = false
}
</script>

<template>
  <DialogRoot v-model:open="isOpen">
    <DialogPortal>
      <DialogOverlay class="overlay" />
      <DialogContent
        class="dialog"
        :class="{ wide: isWide }"
        :role="isQuestion ? 'alertdialog' : 'dialog'"
        @escape-key-down="close"
        @interact-outside="isQuestion && $event.preventDefault()"
      >
        <DialogTitle as="h1">{{ title }}</DialogTitle>
        <DialogDescription :class="text ? 'soft' : 'visually-hidden'">{{ text ?? hint }}</DialogDescription>
        <slot />
        <footer class="flexible gap-2"><slot name="buttons" /></footer>
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>
