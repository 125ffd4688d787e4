<!-- The last check-up of a system: its headline, and the way to open or continue it. -->
<script setup lang="ts">
import { computed, onMounted } from 'vue'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { localTime } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import PanelBox from '../../parts/PanelBox.vue'
import { canContinue, checkup } from '../../stores/checkup'
import { live } from '../../stores/live'
import { navigation } from '../../stores/navigation'

const props = defineProps<{ system: string; hasErrors?: boolean }>()
const emit = defineEmits<{ start: [] }>()

const say = t.ownSystems.lastCheckup
const last = computed(() => checkup.lastOf(props.system))
const isInProgress = computed(() => checkup.isMeasuring && checkup.shown?.checkup === last.value?.checkup)

onMounted(checkup.list)
</script>

<template>
  <PanelBox fill :title="say.title">
    <p v-if="last" class="soft small rigid">{{ localTime(last.started) }}</p>
    <p v-if="isInProgress" class="grow">{{ say.inProgress }}</p>
    <p v-else-if="last" class="summary grow prose selectable" tabindex="0">
      {{ translated(last.summary ?? texts.checkups.screen.cutOff) }}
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

.buttons {
  margin-top: var(--gap-2);
}
</style>
