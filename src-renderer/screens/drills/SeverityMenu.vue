<!-- The severity of a game day's incident, and the menu that sets it. -->
<script setup lang="ts">
import { grammar } from '@shared/languages'
import { severities, type Severity } from '@shared/vocabulary/drills'
import { t } from '../../i18n'
import MenuBox from '../../parts/MenuBox.vue'
import { drills } from '../../stores/drills'

defineProps<{ severity: Severity | null; isOff: boolean }>()

const say = t.gameDay.severity
const items = severities.map((severity) => ({
  text: grammar.labelled(say.name(severity), say.meanings[severity]),
  run: () => void drills.move({ kind: 'severity', severity }),
}))
</script>

<template>
  <MenuBox align="end" :title="say.title" :items="items">
    <button type="button" class="action" :disabled="isOff" :title="severity ? say.meanings[severity] : undefined">
      {{ severity ? say.name(severity) : say.title }}
    </button>
  </MenuBox>
</template>
