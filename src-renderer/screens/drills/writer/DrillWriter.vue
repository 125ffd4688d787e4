<!-- The form in which a trainer writes a drill, tries it, measures it and hands it out. -->
<script setup lang="ts">
import { computed, nextTick, onMounted, useTemplateRef } from 'vue'
import { grammar, texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { clock, count, duration } from '@shared/result/words/numbers'
import { t } from '../../../i18n'
import NoticeBar from '../../../parts/NoticeBar.vue'
import { drills } from '../../../stores/drills'
import { writer } from '../../../stores/drillWriter'
import { library } from '../../../stores/library'
import { live } from '../../../stores/live'
import IncidentFields from './IncidentFields.vue'
import StoryFields from './StoryFields.vue'

const say = texts.training.writer
const root = useTemplateRef('root')

onMounted(() => {
  void drills.load()
  void library.load()
})

/** Drills that were opened from sealed files stay secret. */
const shipped = computed(() => drills.drills.filter(({ id }) => !id.startsWith('plan-')))
const plans = computed(() => library.plans.filter(({ title }) => title !== null))

function startFrom(event: Event): void {
  const select = event.target as HTMLSelectElement
  const [, kind, id = ''] = /^(\w+) ?(.*)$/.exec(select.value) ?? []
  if (kind) void writer.startFrom(kind === 'drill' ? { drill: id } : kind === 'plan' ? { plan: id } : null)
  select.value = ''
}

/** Leads to the first error instead, if there is one. */
async function ifComplete(action: () => Promise<void>): Promise<void> {
  if (writer.isComplete()) return action()
  await nextTick()
  root.value?.querySelector<HTMLElement>('[aria-invalid="true"]')?.focus()
}

const canRun = computed(() => live.canStart && writer.measuring === null)
const measured = computed(() => {
  if (!writer.reference) return null
  const { unattended, byTheBook, visibleMs } = writer.reference
  const hasFaults = writer.form.faults.length > 0
  return {
    text: say.measured(
      count(unattended),
      byTheBook === null ? null : count(byTheBook),
      visibleMs === null ? null : duration(visibleMs),
    ),
    warning:
      hasFaults && visibleMs === null ? say.unfelt : byTheBook !== null && byTheBook >= unattended ? say.useless : null,
  }
})
</script>

<template>
  <div ref="root" class="listing">
    <header class="wrap">
      <button type="button" class="action quiet" @click="drills.show(null)">‹ {{ t.drills.back }}</button>
      <h1 class="one-line">{{ texts.training.window.write }}</h1>
      <select :aria-label="say.startFrom" :disabled="writer.measuring !== null" @change="startFrom">
        <option value="">{{ say.startFrom }}</option>
        <option value="new">{{ say.empty }}</option>
        <optgroup v-if="plans.length > 0" :label="say.ownPlans">
          <option v-for="{ id, name, title } in plans" :key="id" :value="`plan ${id}`">
            {{ grammar.noted(title!, name) }}
          </option>
        </optgroup>
        <optgroup :label="say.shippedDrills">
          <option v-for="{ id, service } in shipped" :key="id" :value="`drill ${id}`">{{ service }}</option>
        </optgroup>
      </select>
      <div class="flexible gap-2 to-end">
        <button
          type="button"
          class="action"
          :disabled="writer.isSaved"
          :title="writer.isSaved ? say.savedAs(writer.savedName!) : undefined"
          @click="ifComplete(writer.save)"
        >
          {{ writer.isSaved ? say.saved : say.save }}
        </button>
        <button
          type="button"
          class="action"
          :disabled="!canRun"
          :title="say.tryHelp"
          @click="ifComplete(writer.tryOut)"
        >
          {{ say.try }}
        </button>
        <button type="button" class="action primary" :title="say.handOutHelp" @click="ifComplete(writer.handOut)">
          {{ say.handOut }}
        </button>
      </div>
    </header>
    <NoticeBar v-if="writer.replaced" :title="say.replaced" tone="plain">
      <template #actions
        ><button type="button" class="action" @click="writer.undoStart()">{{ say.undo }}</button></template
      >
    </NoticeBar>
    <p v-if="writer.isDemanding && writer.errors[0]" class="caution" role="alert">
      {{ say.errors(writer.errors.length, writer.errors[0].path, translated(writer.errors[0].message)) }}
    </p>
    <div class="halves">
      <div class="in-column gap-3">
        <IncidentFields>
          <div class="reference in-row gap-3">
            <div class="grow" role="status">
              <p v-if="writer.measuring">{{ say.measuring[writer.measuring.which](clock(writer.measuring.nowMs)) }}</p>
              <template v-else-if="measured">
                <p>{{ measured.text }}</p>
                <p v-if="measured.warning" class="caution">{{ measured.warning }}</p>
              </template>
              <p v-else class="soft">{{ say.notMeasured }}</p>
            </div>
            <button v-if="writer.measuring" type="button" class="action" @click="writer.stopMeasuring()">
              {{ say.stop }}
            </button>
            <button v-else type="button" class="action" :disabled="!canRun" @click="ifComplete(writer.measure)">
              {{ say.measure }}
            </button>
          </div>
        </IncidentFields>
      </div>
      <div class="in-column gap-3"><StoryFields /></div>
    </div>
  </div>
</template>

<style scoped>
header select {
  width: 150px;
}

.reference {
  padding-top: var(--gap-2);
  border-top: 1px solid var(--line);
}
</style>
