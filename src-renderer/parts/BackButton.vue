<!-- Leads from a screen outside the navigation back to the screen or the system from which it was opened. -->
<script setup lang="ts">
import { computed } from 'vue'
import { t } from '../i18n'
import { navigation } from '../stores/navigation'
import { systemPage } from '../stores/systemPage'

const name = computed(() => (navigation.current === 'systems' && systemPage.name) || t.app.nav[navigation.current])
</script>

<template>
  <button
    v-if="navigation.current !== navigation.screen"
    type="button"
    class="action quiet rigid"
    @click="navigation.go(navigation.current)"
  >
    ← {{ name }}
  </button>
</template>
