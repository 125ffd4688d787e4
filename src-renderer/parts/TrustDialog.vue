<!-- Shows the commands of a description that is new here or has changed, and asks whether to run them. -->
<script setup lang="ts">
import { computed } from 'vue'
import { t } from '../i18n'
import { systems } from '../stores/systems'
import DialogBox from './DialogBox.vue'

const isOpen = computed({ get: () => systems.asked !== null, set: (open) => open || systems.asked?.answer(false) })
</script>

<template>
  <DialogBox
    v-model:open="isOpen"
    :title="t('systems.trust.title', { name: systems.asked?.entry.name ?? '' })"
    :text="t('systems.trust.text', { file: systems.asked?.entry.file ?? '' })"
  >
    <pre>{{ systems.asked?.entry.commands.join('\n') }}</pre>
    <template #buttons>
      <button type="button" class="action" @click="systems.asked?.answer(false)">
        {{ t('systems.trust.cancel') }}
      </button>
      <button type="button" class="action primary" @click="systems.asked?.answer(true)">
        {{ t('systems.trust.run') }}
      </button>
    </template>
  </DialogBox>
</template>

<style scoped>
pre {
  overflow: auto;
  max-height: 45vh;
  margin: var(--gap-3) 0;
  padding: var(--gap-2) var(--gap-3);
  border: 1px solid var(--line);
  border-radius: var(--radius);
  white-space: pre-wrap;
  overflow-wrap: anywhere;
}
</style>
