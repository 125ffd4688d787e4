<!-- The weaknesses of a system over all its check-ups, and the way to open or continue the last one. -->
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
import WeaknessList from './WeaknessList.vue'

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

const { value: loaded, load: loadLists } = loadable('checkups:weaknesses')
/** one for each choice of settings. What is expected is no weakness to work on */
const lists = computed(() =>
  (loaded.value ?? [])
    .map((list) => ({ ...list, weaknesses: list.weaknesses.filter(({ state }) => state !== 'expected') }))
    .filter(({ weaknesses }) => weaknesses.length > 0),
)

onMounted(checkup.list)
watch(
  () => props.system,
  () => (loaded.value = null),
)
watch([() => props.system, () => checkup.stored], ([system]) => loadLists({ system }), { immediate: true })
watch(last, (now) => now?.summary && load({ checkup: now.checkup }), { immediate: true })
</script>

<template>
  <PanelBox fill :title="texts.recheck.list.title">
    <p v-if="last && lists.length === 0" class="soft small rigid">{{ localTime(last.started) }}</p>
    <p v-if="isInProgress" class="grow">{{ say.inProgress }}</p>
    <div v-else-if="lists.length > 0" class="summary grow" tabindex="0">
      <WeaknessList v-for="list in lists" :key="list.set.join()" :list="list" :has-siblings="loaded!.length > 1" />
    </div>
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
