<!-- Shows details of a document, such as those of a fault, above the document. -->
<script setup lang="ts">
import {
  DialogClose,
  DialogContent,
  DialogDescription,
  DialogOverlay,
  DialogPortal,
  DialogRoot,
  DialogTitle,
} from 'reka-ui'
import { type Details, plain } from '@shared/result/document'
import { t } from '../i18n'
import BlockView from './BlockView.vue'

const details = defineModel<Details | null>({ required: true })

/** Escape must not also release the cursor of the timeline. */
function close(event?: Event): void {
  event?.preventDefault()
  details.value = null
}
</script>

<template>
  <DialogRoot :open="details !== null" @update:open="(open) => open || close()">
    <DialogPortal>
      <DialogOverlay class="overlay" />
      <DialogContent v-if="details" class="dialog details" @escape-key-down="close">
        <header class="in-row gap-3">
          <DialogTitle as="h1">{{ plain(details.summary[0] ?? '') }}</DialogTitle>
          <DialogDescription class="soft">{{ details.summary.slice(1).map(plain).join(' · ') }}</DialogDescription>
          <DialogClose class="action to-end">{{ t.app.help.close }}</DialogClose>
        </header>
        <div class="body in-column gap-4" tabindex="0">
          <BlockView v-for="(block, i) in details.blocks" :key="i" :block="block" />
        </div>
      </DialogContent>
    </DialogPortal>
  </DialogRoot>
</template>

<style scoped>
.details {
  gap: 0;
  width: min(820px, 92vw);
  max-height: 88vh;
  padding: 0;
}

header {
  padding: var(--gap-3) var(--gap-6);
  border-bottom: 1px solid var(--line);
}

.body {
  overflow-y: auto;
  padding: var(--gap-4) var(--gap-6) var(--gap-6);
}
</style>
