<!-- The name of a system, and the way back to the list. The slot is at the right. -->
<script setup lang="ts">
import { t } from '../../i18n'
import { systemPage } from '../../stores/systemPage'

defineProps<{ about: string }>()
</script>

<template>
  <header class="in-row gap-3 rigid">
    <button type="button" class="action quiet" @click="systemPage.showList()">← {{ t.app.nav.systems }}</button>
    <div class="grow selectable">
      <h1>{{ systemPage.name }}</h1>
      <p class="soft small">{{ about }}</p>
    </div>
    <slot />
  </header>
</template>
