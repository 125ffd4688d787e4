<!-- The list of keyboard shortcuts. -->
<script setup lang="ts">
import { MASTER_KEYS } from '@shared/run/drills/game-day'
import { t } from '../i18n'
import { shortcuts } from '../stores/navigation'
import DialogBox from './DialogBox.vue'

const isOpen = defineModel<boolean>('open', { required: true })
const KEYS = [
  ...shortcuts.map(({ screen, key }) => ({ keys: ['Ctrl', key], text: t.app.nav[screen] })),
  { keys: ['Ctrl', 'K'], text: t.app.palette.title },
  { keys: ['Ctrl', 'Enter'], text: t.app.help.run },
  { keys: ['Ctrl', 'Shift', '.'], text: t.app.help.stop },
  { keys: MASTER_KEYS.show, text: t.gameDay.menu.show },
  { keys: MASTER_KEYS.hide, text: t.gameDay.menu.hide },
  { keys: ['Ctrl', '+'], text: t.app.zoom.in },
  { keys: ['Ctrl', '-'], text: t.app.zoom.out },
  { keys: ['Ctrl', '0'], text: t.app.zoom.reset },
  { keys: ['Esc'], text: t.app.help.zoom },
  { keys: ['F1'], text: t.handbook.search },
  { keys: ['?'], text: t.app.help.help },
]
</script>

<template>
  <DialogBox v-model:open="isOpen" :title="t.app.help.keys" :hint="t.app.help.keys">
    <dl class="facts">
      <template v-for="entry in KEYS" :key="entry.text">
        <dt class="in-line gap-1">
          <kbd v-for="key in entry.keys" :key="key">{{ key }}</kbd>
        </dt>
        <dd>{{ entry.text }}</dd>
      </template>
    </dl>
    <template #buttons>
      <button type="button" class="action" @click="isOpen = false">{{ t.app.help.close }}</button>
    </template>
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
