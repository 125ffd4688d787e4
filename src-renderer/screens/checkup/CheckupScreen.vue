<!-- Check-up: the choice of a system, the page that fills in while it runs, and earlier check-ups. -->
<script setup lang="ts">
import { computed, onMounted, shallowRef, watchEffect } from 'vue'
import { texts } from '@shared/languages'
import type { Text } from '@shared/languages/text'
import { translated } from '@shared/languages/translated'
import { repeatFormatNames } from '@shared/result/formats'
import { describeCheckup } from '@shared/checkup/document/checkup'
import { weaknessSectionId } from '@shared/checkup/document/entries'
import { weaknessesOf } from '@shared/checkup/harm'
import { askedIn } from '@shared/checkup/history/recheck'
import { localTime } from '@shared/result/words/numbers'
import { type CheckupRow, worstFirst } from '@shared/checkup/checkup'
import DocumentView from '../../document/DocumentView.vue'
import { t } from '../../i18n'
import BackButton from '../../parts/BackButton.vue'
import { onWindowFocus } from '../../parts/focus'
import MeasuringPanel from '../../parts/MeasuringPanel.vue'
import MenuBox from '../../parts/MenuBox.vue'
import NoticeBar from '../../parts/NoticeBar.vue'
import SaveMenu from '../../parts/SaveMenu.vue'
import { canContinue, checkup } from '../../stores/checkup'
import { call } from '../../stores/engine'
import { navigation } from '../../stores/navigation'
import { overview } from '../../stores/overview'
import { planner } from '../../stores/planner'
import CheckAgain from './CheckAgain.vue'
import CheckupForm from './CheckupForm.vue'
import EarlierCheckups from './EarlierCheckups.vue'
import WeaknessDrill from './WeaknessDrill.vue'

const say = texts.checkups.screen

onMounted(checkup.list)
onWindowFocus(checkup.list) // after an edit, an unfinished one may no longer continue

const document = computed(() => checkup.shown && describeCheckup(checkup.shown))

const goneSince = computed(() => (checkup.shown && !checkup.isMeasuring ? overview.goneSince(checkup.shown) : 0))

/** The check-up that is shown, or else the last one of the chosen system or of any; null = it has nothing left to do. */
const unfinished = computed(() => {
  if (checkup.isMeasuring) return null
  const { shown, stored, system } = checkup
  const candidates = shown ? stored.filter((one) => one.checkup === shown.checkup) : [checkup.lastOf(system), stored[0]]
  return candidates.find((one) => one && canContinue(one)) ?? null
})

const plans = computed(() =>
  worstFirst(checkup.shown?.rows ?? [])
    .filter(({ plan }) => plan !== null)
    .map((row) => ({ text: translated(row.name), run: () => openPlan(row) })),
)

/** the ids of the weaknesses that a recheck has left open */
const unresolved = computed(() =>
  (checkup.shown ? askedIn(checkup.shown) : []).flatMap(({ id, answer }) =>
    answer === 'gone' || answer === 'obsolete' ? [] : id,
  ),
)

const idsBySection = computed(() => {
  const all = checkup.shown && !checkup.isMeasuring ? weaknessesOf(checkup.shown) : []
  return new Map(all.map(({ id }, i) => [weaknessSectionId(i + 1), id]))
})

const drillsBySection = shallowRef(new Map<string, { checkup: string; finding: number; refusal: Text | null }>())

watchEffect(async () => {
  const { shown, isMeasuring } = checkup
  drillsBySection.value = new Map()
  if (!shown || isMeasuring) return
  const refusals = await call('checkup:drills', { checkup: shown.checkup })
  if (!refusals.ok || checkup.shown !== shown) return
  drillsBySection.value = new Map(
    refusals.value.map((refusal, i) => [weaknessSectionId(i + 1), { checkup: shown.checkup, finding: i + 1, refusal }]),
  )
})

function openPlan({ id, plan }: CheckupRow): void {
  planner.openCopy(id, plan!)
  navigation.go('plans')
}
</script>

<template>
  <div class="listing">
    <header v-if="navigation.screen === 'checkup'">
      <BackButton />
      <template v-if="!document">
        <h1 class="one-line">{{ t.app.nav.checkup }}</h1>
        <p class="soft">{{ say.intro }}</p>
      </template>
    </header>
    <NoticeBar v-if="unfinished" :title="say.unfinished" tone="plain">
      <p class="soft">{{ unfinished.title }}, {{ localTime(unfinished.started) }}</p>
      <template #actions>
        <button type="button" class="action primary" @click="checkup.resume(unfinished.checkup)">
          {{ t.compare.continue }}
        </button>
      </template>
    </NoticeBar>
    <NoticeBar v-if="goneSince > 0" :title="t.overview.checkup.outdated" tone="plain">
      <p class="soft">{{ t.overview.checkup.goneSince(goneSince) }}</p>
    </NoticeBar>
    <MeasuringPanel v-if="checkup.isMeasuring" :progress="checkup.progress" />
    <!-- The first part of a document is as high as its container, so this element has no fixed height. -->
    <div v-if="document">
      <DocumentView :document="document">
        <template v-if="!checkup.isMeasuring" #actions>
          <CheckAgain v-if="unresolved.length > 0" :of="checkup.shown!.subject" :ids="unresolved" />
          <button type="button" class="action" @click="checkup.shown = null">{{ say.new }}</button>
          <MenuBox align="end" :items="plans">
            <button type="button" class="action">{{ say.openPlan }}</button>
          </MenuBox>
          <SaveMenu :formats="repeatFormatNames" @save="checkup.save" />
        </template>
        <template #section="{ id }">
          <div v-if="idsBySection.has(id)" class="in-row gap-2 rigid">
            <CheckAgain :of="checkup.shown!.subject" :ids="[idsBySection.get(id)!]" />
            <WeaknessDrill v-if="drillsBySection.has(id)" v-bind="drillsBySection.get(id)!" />
          </div>
        </template>
      </DocumentView>
    </div>
    <CheckupForm v-else />
    <EarlierCheckups v-if="checkup.stored.length > 0 && !checkup.isMeasuring" :offered="unfinished?.checkup" />
  </div>
</template>
