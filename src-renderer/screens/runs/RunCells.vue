<!-- The cells of a run or a study in the list. A study has its answer where a run has its verdict and its figures. -->
<script setup lang="ts">
import { computed } from 'vue'
import { type Row, subtitleOf } from '@shared/result/run-tree'
import { type RunColumnId, runText } from '@shared/result/runs'
import { t } from '../../i18n'
import RunLabels from '../../parts/RunLabels.vue'
import VerdictBadge from '../../parts/VerdictBadge.vue'
import { runs } from '../../stores/runs'

const props = defineProps<{
  row: Exclude<Row, { kind: 'system' }>
  /** the columns with numbers that have room */
  figures: readonly RunColumnId[]
}>()

const entry = computed(() => props.row.entry)
const name = computed(() => entry.value.name ?? entry.value.title)
const subtitle = computed(() => subtitleOf(entry.value, props.row.count))
const line = computed(() => entry.value.study?.answer?.sentence)
const hasLabels = computed(() => entry.value.note !== '' || entry.value.tags.length > 0)
/** A name without a second line can take two. Otherwise its middle gives way, because a variant stands at its end. */
const pieces = computed(() => (subtitle.value || hasLabels.value ? name.value.split(/(?= \([^()]{1,30}\)$)/) : null))
/** how it has ended, unless that is as usual, or its verdict says it */
const end = computed(() => {
  const { end: how, stopped_by } = entry.value
  return how === 'COMPLETED' || stopped_by === 'person' ? null : t.live.ends[how]
})

/** Keeps a number and its unit on one line, and allows a break before a Chinese bracket. */
const withUnitsJoined = (text: string): string => text.replaceAll(/(?<=\d) /g, '\u00a0').replace('（', '\u200b（')
</script>

<template>
  <td class="check" @click.stop>
    <input
      type="checkbox"
      tabindex="-1"
      :aria-label="t.runs.select(name, entry.run)"
      :checked="runs.selectedIds.has(entry.run)"
      @change="runs.toggle(entry.run)"
    />
  </td>
  <td>
    <div class="title in-row" :class="row.kind">
      <button
        v-if="row.isOpen !== null"
        type="button"
        class="fold rigid"
        tabindex="-1"
        :aria-label="t.runs.unfold(name)"
        :aria-expanded="row.isOpen"
        @click.stop="runs.unfold(row.key, !row.isOpen)"
      />
      <div class="grow" :class="{ 'above-line in-row gap-2': line }">
        <button
          type="button"
          class="open flexible"
          tabindex="-1"
          :title="`${name}\n${entry.run}`"
          :aria-label="t.runs.open(name, runText('started', entry))"
        >
          <template v-if="pieces">
            <span class="cut-off">{{ pieces[0] }}</span>
            <span v-if="pieces[1]" class="variant rigid">{{ pieces[1] }}</span>
          </template>
          <span v-else class="two-lines">{{ name }}</span>
        </button>
        <div class="below in-row gap-2">
          <span v-if="subtitle" class="soft small cut-off" :title="subtitle">{{ subtitle }}</span>
          <RunLabels :run="entry" />
        </div>
      </div>
    </div>
  </td>
  <td class="answer" :colspan="entry.study ? figures.length + 1 : undefined">
    <div class="in-row" :class="[entry.study ? 'gap-2' : 'wrap', { 'above-line': line }]">
      <VerdictBadge v-if="entry.end !== 'RUNNING' || entry.verdict" :run="entry" />
      <span v-if="end" class="end soft rigid">{{ end }}</span>
    </div>
    <p v-if="line" class="line soft small cut-off" :title="line">{{ line }}</p>
  </td>
  <td v-for="id in entry.study ? [] : figures" :key="id" class="number">
    {{ withUnitsJoined(runText(id, entry)) }}
  </td>
  <td class="one-line started small">{{ runText('started', entry) }}</td>
</template>

<style scoped>
.title {
  position: relative;
  padding-left: 24px;
}

/* The line leads from a study to its runs. */
.title.part {
  height: 45px;
  margin-left: 11px;
  padding-left: 28px;
  border-left: 1px solid var(--line-strong);
}

.title .fold {
  margin-left: -24px;
}

.open {
  max-width: 100%;
  line-height: 18px;
  font-variant-numeric: normal;
}

.entry .open {
  font-weight: 500;
}

.two-lines {
  display: -webkit-box;
  overflow: hidden;
  overflow-wrap: anywhere;
  -webkit-box-orient: vertical;
  -webkit-line-clamp: 2;
}

.variant {
  white-space: pre;
}

.below {
  line-height: 18px;
  font-variant-numeric: normal;
}

/* The button for notes takes no room from the name. */
.below :deep(.labels button) {
  position: absolute;
  top: calc(50% - 11px);
  right: 0;
  padding: 3px 8px;
  background: var(--raised);
  box-shadow: 0 0 0 1px var(--line);
}

/* The answer of a study runs below its name and its badge, from the name to the last column. */
.line {
  position: absolute;
  inset: auto 116px 3px 58px;
  line-height: 18px;
  font-variant-numeric: normal;
}

.above-line {
  margin-bottom: 18px;
}

.above-line .below :deep(.labels button) {
  top: 0;
  padding-block: 1px;
}

.above-line .below {
  flex: 1 1 0;
  min-width: 0;
}

.end {
  font-size: var(--text-tiny);
  line-height: 16px;
  letter-spacing: 0.02em;
}

.answer .wrap {
  column-gap: var(--gap-2);
}

td.number,
td.started {
  line-height: 18px;
  white-space: normal;
}
</style>
