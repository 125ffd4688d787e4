<!-- The line above a system's map: what its check-up is trying, or when the last one ran. -->
<script setup lang="ts">
import { computed } from 'vue'
import { grammar, texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { valuesKey } from '@shared/checkup/overview/overview'
import { repeatFormatNames } from '@shared/result/formats'
import { localTime } from '@shared/result/words/numbers'
import { t } from '../../../i18n'
import SaveMenu from '../../../parts/SaveMenu.vue'
import StopStudy from '../../../parts/StopStudy.vue'
import StudyProgress from '../../../parts/StudyProgress.vue'
import { canContinue, checkup } from '../../../stores/checkup'
import { overview } from '../../../stores/overview'
import { systemPage } from '../../../stores/systemPage'

const say = t.overview.checkup

const entryOf = (id?: string | null) => checkup.stored.find((one) => one.checkup === id)
const last = computed(() => entryOf(overview.shown?.lastWhole))
/** One that was cut off has no result, so no overview knows it. */
const unfinished = computed(() =>
  [checkup.lastOf(systemPage.reference!), last.value].find((one) => one && canContinue(one)),
)
const isPartial = computed(() => last.value && (last.value.end !== 'COMPLETED' || last.value.left_out))
</script>

<template>
  <div v-if="overview.progress" class="in-row gap-3 grow">
    <StudyProgress class="grow progress" :progress="overview.progress">
      <span v-if="overview.progress.trying" class="trying cut-off">{{
        translated(overview.progress.trying.text)
      }}</span>
    </StudyProgress>
    <StopStudy :progress="overview.progress" />
  </div>
  <div v-else class="in-row gap-2 grow">
    <select
      v-if="overview.all.length > 1"
      class="values"
      :aria-label="texts.checkups.screen.settings"
      :value="valuesKey(overview.shown?.set ?? [])"
      @change="overview.chosenValues = ($event.target as HTMLSelectElement).value"
    >
      <option v-for="{ set } in overview.all" :key="valuesKey(set)" :value="valuesKey(set)">
        {{ set.join(', ') || texts.recheck.list.usualSettings }}
      </option>
    </select>
    <button v-if="last" type="button" class="link cut-off" @click="overview.chosen = 'checkup'">
      {{ grammar.labelled(isPartial ? texts.checkups.screen.unfinished : say.last, localTime(last.started)) }}
    </button>
    <span v-else-if="overview.shown" class="soft cut-off">{{
      unfinished ? texts.checkups.screen.unfinished : say.none
    }}</span>
    <div class="flexible gap-2 rigid to-end">
      <button v-if="unfinished" type="button" class="action" @click="checkup.resume(unfinished.checkup)">
        {{ t.compare.continue }}
      </button>
      <template v-if="last">
        <button type="button" class="action" :disabled="checkup.isMeasuring" @click="checkup.open(last.checkup)">
          {{ say.open }}
        </button>
        <SaveMenu :formats="repeatFormatNames" @save="overview.save" />
      </template>
    </div>
  </div>
</template>

<style scoped>
.progress.grow {
  flex: 1;
  overflow: hidden;
}

.trying {
  color: var(--accent);
}

.values {
  max-width: 220px;
}
</style>
