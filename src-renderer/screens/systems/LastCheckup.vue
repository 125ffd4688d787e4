<!-- The last check-up of a system: its headline, and the way to open or continue it. -->
<script setup lang="ts">
import { computed, onMounted, watch } from 'vue'
import { texts } from '@shared/languages'
import { blocksOf } from '@shared/result/document'
import { describeCheckup } from '@shared/checkup/document/checkup'
import { localTime } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import PanelBox from '../../parts/PanelBox.vue'
import { canContinue, checkup } from '../../stores/checkup'
import { loadable } from '../../stores/engine'
import { live } from '../../stores/live'
import { navigation } from '../../stores/navigation'

const props = defineProps<{ system: string; hasErrors?: boolean }>()
const emit = defineEmits<{ start: [] }>()

const say = t.ownSystems.lastCheckup
const last = computed(() => checkup.lastOf(props.system))
const isInProgress = computed(() => checkup.isMeasuring && checkup.shown?.checkup === last.value?.checkup)

const { value: result, load } = loadable('checkup:result')
/** as on the first page of the check-up; null = it is being read, or was cut off */
const verdict = computed(() => {
  if (!result.value || result.value.checkup !== last.value?.checkup) return null
  return blocksOf(describeCheckup(result.value)).find((block) => block.kind === 'verdict') ?? null
})

onMounted(checkup.list)
watch(last, (now) => now?.summary && load({ checkup: now.checkup }), { immediate: true })
</script>

<template>
  <PanelBox fill :title="say.title">
    <p v-if="last" class="soft small rigid">{{ localTime(last.started) }}</p>
    <p v-if="isInProgress" class="grow">{{ say.inProgress }}</p>
    <p v-else-if="last" class="summary grow prose selectable" tabindex="0">
      <template v-if="verdict">
        <strong :class="`tone-${verdict.tone}`">{{ verdict.headline }}</strong> {{ verdict.sentence }}
      </template>
      <template v-else-if="last.summary === null">{{ texts.checkups.screen.cutOff }}</template>
    </p>
    <p v-else class="soft grow prose">{{ say.none }}</p>
    <div class="buttons flexible wrap gap-2 rigid prose">
      <button v-if="isInProgress" type="button" class="action" @click="navigation.go('checkup')">{{ say.open }}</button>
      <template v-else-if="last">
        <button
          v-if="last.summary !== null"
          type="button"
          class="action"
          :disabled="checkup.isMeasuring"
          @click="checkup.open(last.checkup)"
        >
          {{ say.open }}
        </button>
        <button v-if="canContinue(last)" type="button" class="action" @click="checkup.resume(last.checkup)">
          {{ t.compare.continue }}
        </button>
      </template>
      <button v-else type="button" class="action" :disabled="hasErrors || !live.canStart" @click="emit('start')">
        {{ texts.checkups.screen.start }}
      </button>
    </div>
  </PanelBox>
</template>

<style scoped>
.summary {
  overflow-y: auto;
}

strong {
  display: block;
}

.buttons {
  margin-top: var(--gap-2);
}
</style>
