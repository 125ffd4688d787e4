<!-- Which configuration recovers fastest from the crash of its leader? The simulator answers at once, and real clusters follow trial by trial. -->
<script setup lang="ts">
import { storeToRefs } from 'pinia'
import { computed, watch } from 'vue'
import { translated } from '@shared/languages/translated'
import { fewestTrials, STALL_MS_MAX, TRIALS_MAX } from '@shared/plan/variants/comparison'
import { cellsOf, curvesOf, heatmapPlot, recoveredPlot } from '@shared/result/charts/plot'
import { duration } from '@shared/result/words/numbers'
import { NOISE } from '@shared/vocabulary/studies'
import { median } from '@shared/stats/quantiles'
import { isFileReference } from '@shared/descriptions/in-plan'
import BlockView from '../../document/BlockView.vue'
import { fieldName, t } from '../../i18n'
import MissingProgram from '../../parts/MissingProgram.vue'
import PanelBox from '../../parts/PanelBox.vue'
import SystemSelect from '../../parts/SystemSelect.vue'
import { comparison } from '../../stores/comparison'
import {
  comparisonPlan,
  describedSetup,
  initialSetup,
  OFFERED,
  settingPaths,
  suitsTrials,
} from '../../stores/comparisonSetup'
import { live } from '../../stores/live'
import { navigation } from '../../stores/navigation'
import { systems } from '../../stores/systems'
import { compare } from '../systems/actions'
import ConfigurationTable from './ConfigurationTable.vue'

const { setup } = storeToRefs(comparison)
const labelOf = (path: string): string => (path in OFFERED ? fieldName(path) : path.replace(/^cluster\.settings\./, ''))
/** null = Faultline knows the system, or the description is still being read */
const description = computed(() => systems.descriptionOf(setup.value.system))
const settings = computed(() => description.value && settingPaths(description.value))

/** The settings of one system mean nothing to another, so the table begins again. */
function choose(system: string): void {
  setup.value =
    systems.entryOf(system) || isFileReference(system)
      ? { ...initialSetup(system), paths: [''], rows: [[''], ['']], nodes: 0 }
      : setup.value.nodes === 0
        ? initialSetup(system)
        : { ...setup.value, system }
}
watch([description, () => setup.value.system], async ([found, reference]) => {
  if (!found || setup.value.paths[0] !== '') return
  if (suitsTrials(reference, found)) return void (setup.value = describedSetup(reference, found))
  await compare({ reference, name: found.name, description: found }, navigation.current)
  setup.value = initialSetup()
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

/** The forecast, and the measured trials as they arrive. */
const plots = computed(() => {
  const forecast = (comparison.forecast?.configurations ?? []).filter(({ timesMs }) => timesMs.length > 0) // described systems can't be simulated
  const simulated = forecast.map(({ name, timesMs }) => ({
    name,
    sorted: timesMs,
    count: timesMs.length,
    isDashed: true as const,
  }))
  const { result, trials = [] } = comparison.shown ?? {}
  const measured = comparison.isMeasuring && result && 'control' in result ? { result, trials } : null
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
/**
 * Takes over a number when it is complete. One outside the field's limits becomes the nearest limit. The fields bind
 * the attribute, because a bound property would be reset while the user types, whenever a forecast arrives.
 */
function store(event: Event, name: 'latencyMs' | 'trials' | 'differenceMs' | 'stallMs'): void {
  const input = event.target as HTMLInputElement
  const typed = Math.round(input.valueAsNumber)
  if (Number.isFinite(typed)) setup.value[name] = Math.min(Number(input.max), Math.max(Number(input.min), typed))
  input.value = String(setup.value[name] ?? NOISE.stallMs)
}
</script>

<template>
  <div class="halves">
    <slot v-if="comparison.isMeasuring" />
    <PanelBox v-else :title="t.compare.configurations">
      <ConfigurationTable v-model="setup" :label-of="labelOf" :settings="settings" />
      <MissingProgram :system="setup.system" />
      <div class="common halves">
        <label class="system"
          >{{ t.plans.fields.cluster_system }} <SystemSelect :system="setup.system" @choose="choose"
        /></label>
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
        <label
          >{{ t.compare.stall }}
          <input
            :value.attr="setup.stallMs ?? NOISE.stallMs"
            type="number"
            min="1"
            :max="STALL_MS_MAX"
            @change="store($event, 'stallMs')"
        /></label>
      </div>
      <p class="hint soft small">{{ t.compare.stallHint }}</p>
      <p class="in-row gap-2">
        <button
          type="button"
          class="action primary"
          :disabled="(comparison.forecast === null && comparison.forecastFailure?.code !== 'busy') || !live.canStart"
          @click="comparison.start(text)"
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
</template>

<style scoped>
.common {
  gap: 0 var(--gap-4);
  margin: var(--gap-4) 0 var(--gap-2);
}

.hint {
  margin-bottom: var(--gap-2);
}

.common label {
  display: flex;
  align-items: center;
  justify-content: space-between;
  gap: var(--gap-2);
  margin-bottom: var(--gap-2);
}

.system {
  grid-column: 1 / -1;
}

.common input {
  flex: none;
  width: 68px;
}

.common select {
  min-width: 0;
}
</style>
