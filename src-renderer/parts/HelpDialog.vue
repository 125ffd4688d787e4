<!-- The list of keyboard shortcuts. -->
<script setup lang="ts">
import { t } from '../i18n'
import { navigationItems } from '../stores/navigation'
import DialogBox from './DialogBox.vue'

const isOpen = defineModel<boolean>('open', { required: true })
const KEYS = [
  ...navigationItems.map(({ screen, key }) => ({ keys: ['Ctrl', key], text: t.app.nav[screen] })),
  { keys: ['Ctrl', 'K'], text: t.app.palette.title },
  { keys: ['Ctrl', 'Enter'], text: t.app.help.run },
  { keys: ['Ctrl', 'Shift', '.'], text: t.app.help.stop },
  { keys: ['Esc'], text: t.app.help.zoom },
  { keys: ['?'], text: t.app.help.help },
]
</script>

<template>
  <DialogBox v-model:open="isOpen" :title="t.app.help.title" :hint="t.app.help.help">
    <dl class="facts gap-2">
      <template v-for="entry in KEYS" :key="entry.text">
        <dt class="flexible gap-1">
          <kbd v-for="key in entry.keys" :key="key">{{ key }}</kbd>
        </dt>
        <dd>{{ entry.text }}</dd>
      </template>
    </dl>
    <template #buttons
      ><button type="button" class="action" @click="isOpen = false">{{ t.app.help.close }}</button></template
    >
  </DialogBox>
</template>

<style scoped>
kbd {
  padding: 0 6px;
  border: 1px solid var(--line-strong);
  border-radius: 4px;
  background: var(--raised);
  font: inherit;
  font-size: var(--text-small);
}
</style>
