<!-- Compare: which configuration recovers fastest? The simulator answers at once, and real clusters follow trial by trial. -->
<script setup lang="ts">
import { storeToRefs } from 'pinia'
import { computed, onMounted, watch } from 'vue'
import { translated } from '@shared/languages/translated'
import { fewestTrials, TRIALS_MAX } from '@shared/plan/comparison'
import { describeConfigurations } from '@shared/result/configurations'
import { documentFormatNames } from '@shared/result/formats'
import { isFileReference } from '@shared/system/in-plan'
import { duration, localTime } from '@shared/result/numbers'
import { cellsOf, curvesOf, heatmapPlot, recoveredPlot } from '@shared/result/plot'
import { median } from '@shared/stats/quantiles'
import BlockView from '../../document/BlockView.vue'
import DocumentView from '../../document/DocumentView.vue'
import { fieldName, t } from '../../i18n'
import PanelBox from '../../parts/PanelBox.vue'
import SaveMenu from '../../parts/SaveMenu.vue'
import MissingProgram from '../../parts/MissingProgram.vue'
import SystemSelect from '../../parts/SystemSelect.vue'
import { comparisonPlan, describedSetup, initialSetup, OFFERED, settingsOf } from '../../stores/comparisonSetup'
import { comparison } from '../../stores/comparison'
import { live } from '../../stores/live'
import { systems } from '../../stores/systems'
import ConfigurationTable from './ConfigurationTable.vue'

const { setup } = storeToRefs(comparison)
const labelOf = (path: string): string => (path in OFFERED ? fieldName(path) : path.replace(/^cluster\.settings\./, ''))
/** null = Faultline knows the system, or the description is still being read */
const description = computed(() => {
  const found = systems.entryOf(setup.value.system)?.found
  return found && 'description' in found ? found.description : null
})
const settings = computed(() => description.value && settingsOf(description.value))

/** The settings of one system mean nothing to another, so the table begins again. */
function choose(system: string): void {
  setup.value =
    systems.entryOf(system) || isFileReference(system)
      ? { ...initialSetup(system), paths: [''], rows: [[''], ['']], nodes: 0 }
      : setup.value.nodes === 0
        ? initialSetup(system)
        : { ...setup.value, system }
}
watch([description, () => setup.value.system], () => {
  if (description.value && setup.value.paths[0] === '')
    setup.value = describedSetup(setup.value.system, description.value)
})
const text = computed(() =>
  comparisonPlan(
    setup.value,
    setup.value.paths
      .filter((path) => path !== '')
      .map(labelOf)
      .join(', '),
  ),
)
watch(
  [text, () => comparison.isMeasuring, () => live.isRunning],
  () => comparison.isMeasuring || comparison.foresee(text.value),
  { immediate: true },
)
onMounted(comparison.list)

/** The forecast, and the measured trials as they arrive. */
const plots = computed(() => {
  const forecast = (comparison.forecast?.configurations ?? []).filter(({ timesMs }) => timesMs.length > 0) // described systems can't be simulated
  const simulated = forecast.map(({ name, timesMs }) => ({
    name,
    sorted: timesMs,
    count: timesMs.length,
    isDashed: true as const,
  }))
  const measured = comparison.isMeasuring && comparison.shown ? comparison.shown : null
  const curves = [...simulated, ...(measured ? curvesOf(measured.result, measured.trials) : [])]
  const cells = measured
    ? cellsOf(measured.result)
    : forecast.map(({ name, settings, timesMs }) => ({
        name,
        settings,
        trials: timesMs.length,
        medianMs: median(timesMs),
      }))
  const grid = heatmapPlot(cells)
  return [
    ...(grid ? [{ ...grid, caption: measured ? t.compare.gridMeasured : t.compare.gridCaption }] : []),
    ...(curves.length > 0 ? [{ ...recoveredPlot(curves), caption: t.compare.pictureCaption }] : []),
  ]
})
/** without the comparison in progress */
const earlier = computed(() =>
  comparison.stored.filter((one) => !comparison.isMeasuring || one.comparison !== comparison.progress?.comparison),
)
const document = computed(() =>
  comparison.shown && comparison.shown.trials.length > 0
    ? describeConfigurations(comparison.shown.result, comparison.shown.trials)
    : null,
)

/**
 * Takes over a number when it is complete. One outside the field's limits becomes the nearest limit. The fields bind
 * the attribute, because a bound property would be reset while the user types, whenever a forecast arrives.
 */
function store(event: Event, name: 'latencyMs' | 'trials' | 'differenceMs'): void {
  const input = event.target as HTMLInputElement
  const typed = Math.round(input.valueAsNumber)
  if (Number.isFinite(typed)) setup.value[name] = Math.min(Number(input.max), Math.max(Number(input.min), typed))
  input.value = String(setup.value[name])
}
</script>

<template>
  <div class="listing">
    <header>
      <h1>{{ t.compare.title }}</h1>
      <p class="soft">{{ t.compare.intro }}</p>
    </header>
    <div class="halves">
      <PanelBox
        v-if="comparison.isMeasuring && comparison.progress"
        :title="t.compare.steps[comparison.isStopping ? 'stopping' : comparison.progress.step]"
      >
        <template #aside
          ><button type="button" class="action" :disabled="comparison.isStopping" @click="comparison.stop()">
            {{ t.live.stop }}
          </button></template
        >
        <progress :value="comparison.progress.done" :max="comparison.progress.of" :aria-label="t.compare.progress" />
        <p class="soft" role="status">
          {{ t.compare.done(comparison.progress.done, comparison.progress.of) }}
          <template v-if="comparison.progress.leftMs !== null">{{
            t.compare.left(duration(comparison.progress.leftMs))
          }}</template>
          <template v-if="comparison.progress.repeated">{{
            t.compare.repeated(comparison.progress.repeated.block, translated(comparison.progress.repeated.why))
          }}</template>
        </p>
      </PanelBox>
      <PanelBox v-else :title="t.compare.configurations">
        <ConfigurationTable v-model="setup" :label-of="labelOf" :settings="settings" />
        <MissingProgram :system="setup.system" />
        <div class="common halves">
          <label>{{ t.plans.fields.cluster_system }} <SystemSelect :system="setup.system" @choose="choose" /></label>
          <label v-if="setup.nodes > 0 && !setup.paths.includes('cluster.nodes')"
            >{{ t.compare.nodes }}
            <select v-model.number="setup.nodes">
              <option v-for="n in [3, 5, 7]" :key="n" :value="n">{{ n }}</option>
            </select></label
          >
          <label v-if="!setup.paths.includes('cluster.network.latency')"
            >{{ t.compare.latency }}
            <input :value.attr="setup.latencyMs" type="number" min="0" max="500" @change="store($event, 'latencyMs')"
          /></label>
          <label
            >{{ t.compare.trials }}
            <input
              :value.attr="setup.trials"
              type="number"
              :min="fewestTrials(setup.rows.length)"
              :max="TRIALS_MAX"
              @change="store($event, 'trials')"
          /></label>
          <label
            >{{ t.compare.difference }}
            <input
              :value.attr="setup.differenceMs"
              type="number"
              min="1"
              max="10000"
              @change="store($event, 'differenceMs')"
          /></label>
        </div>
        <p class="in-row gap-2">
          <button
            type="button"
            class="action primary"
            :disabled="comparison.forecast === null || !live.canStart"
            @click="comparison.start(text, setup.trials)"
          >
            {{ t.compare.measure }}
          </button>
          <span v-if="comparison.forecast" class="soft">{{
            comparison.forecast.durationMs === null
              ? t.compare.costUnknown
              : t.compare.cost(duration(comparison.forecast.durationMs))
          }}</span>
        </p>
        <p v-for="warning in comparison.forecast?.warnings" :key="String(warning)" class="soft small">
          {{ translated(warning) }}
        </p>
      </PanelBox>
      <PanelBox
        :title="comparison.isMeasuring ? t.compare.measured : t.compare.forecast"
        :aria-busy="comparison.isForecasting"
      >
        <template v-if="comparison.forecastFailure && !comparison.isMeasuring">
          <p>{{ translated(comparison.forecastFailure.message) }}</p>
          <p class="soft">{{ translated(comparison.forecastFailure.remedy ?? '') }}</p>
        </template>
        <p v-else-if="plots.length === 0 && description" class="soft">{{ t.compare.noForecast }}</p>
        <BlockView v-for="plot in plots" :key="plot.id" :block="{ kind: 'plot', plot }" />
      </PanelBox>
    </div>
    <!-- The first part of a document is as high as its container. Here it is only as high as its content, because this element has no fixed height. -->
    <div v-if="document">
      <DocumentView :document="document">
        <template v-if="!comparison.isMeasuring" #actions
          ><SaveMenu :formats="documentFormatNames" @save="comparison.save"
        /></template>
      </DocumentView>
    </div>
    <PanelBox v-if="comparison.stored.length > 0" :title="t.compare.stored">
      <ul>
        <li v-for="one in earlier" :key="one.comparison">
          <button
            type="button"
            class="action quiet open"
            :disabled="one.sentence === null"
            @click="comparison.open(one.comparison)"
          >
            {{ one.title }}, {{ localTime(one.started) }}
          </button>
          <span class="soft">{{ one.sentence ? translated(one.sentence) : t.compare.cutOff(one.trials) }}</span>
          <button
            v-if="one.end !== 'COMPLETED' && !comparison.isMeasuring"
            type="button"
            class="action"
            @click="comparison.resume(one.comparison)"
          >
            {{ t.compare.continue }}
          </button>
        </li>
      </ul>
    </PanelBox>
  </div>
</template>

<style scoped>
progress {
  width: 100%;
  accent-color: var(--accent);
}

.common {
  gap: 0 var(--gap-4);
  margin: var(--gap-4) 0 var(--gap-2);
}

.common label {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: var(--gap-2);
  margin-bottom: var(--gap-2);
}

.common input {
  flex: none;
  width: 68px;
}

.common select {
  min-width: 0;
}

li {
  display: grid;
  grid-template-columns: minmax(0, 2fr) minmax(0, 3fr) 80px;
  align-items: center;
  gap: var(--gap-2);
}

.open {
  justify-content: start;
  height: auto;
  padding: 4px 12px;
  white-space: normal;
  overflow-wrap: anywhere;
  text-align: left;
}
</style>
