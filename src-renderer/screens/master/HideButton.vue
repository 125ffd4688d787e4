<!-- Hides the game master's window. It names the keys that hide and show it. -->
<script setup lang="ts">
import { MASTER_KEYS } from '@shared/run/drills/game-day'
import { t } from '../../i18n'
import { master } from '../../stores/master'

const [show, hide] = [MASTER_KEYS.show.join('+'), MASTER_KEYS.hide.join('+')]
</script>

<template>
  <button
    type="button"
    class="action"
    :title="t.gameDay.master.hideHint(show)"
    :aria-keyshortcuts="hide"
    @click="master.hide()"
  >
    {{ t.gameDay.master.hide }} <span class="soft small">{{ hide }}</span>
  </button>
</template>
