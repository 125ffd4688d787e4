<!-- The stored check-ups. Each can be opened, continued, or compared with the one that is shown. -->
<script setup lang="ts">
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { localTime } from '@shared/result/words/numbers'
import type { CheckupEntry } from '@shared/checkup/checkup'
import { t } from '../../i18n'
import PanelBox from '../../parts/PanelBox.vue'
import { canContinue, checkup } from '../../stores/checkup'
import { sideBySide } from '../../stores/sideBySide'

/** `offered`: the id of the one whose Continue button is at the top of the screen */
defineProps<{ offered: string | undefined }>()

const say = texts.checkups.screen

/** The older one comes first. */
function compareWith(other: CheckupEntry): void {
  const pair = [other, checkup.shown!].toSorted((a, b) => a.started.localeCompare(b.started))
  void sideBySide.open(pair.map((one) => one.checkup))
}
</script>

<template>
  <PanelBox :title="say.stored">
    <ul>
      <li v-for="one in checkup.stored" :key="one.checkup">
        <button type="button" class="link" :disabled="one.summary === null" @click="checkup.open(one.checkup)">
          {{ one.title }}, {{ localTime(one.started) }}
        </button>
        <span class="soft">{{ translated(one.summary ?? say.cutOff) }}</span>
        <span class="in-row gap-2">
          <button
            v-if="canContinue(one) && one.checkup !== offered"
            type="button"
            class="action"
            @click="checkup.resume(one.checkup)"
          >
            {{ t.compare.continue }}
          </button>
          <button
            v-if="one.end === 'COMPLETED' && checkup.shown && checkup.shown.checkup !== one.checkup"
            type="button"
            class="action"
            @click="compareWith(one)"
          >
            {{ say.compare }}
          </button>
        </span>
      </li>
    </ul>
  </PanelBox>
</template>

<style scoped>
li {
  display: grid;
  grid-template-columns: minmax(0, 2fr) minmax(0, 3fr) 190px;
  align-items: center;
  gap: var(--gap-3);
  min-height: 36px;
}

.link {
  text-align: left;
}
</style>
