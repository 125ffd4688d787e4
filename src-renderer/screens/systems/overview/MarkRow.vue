<!-- The marks of the weaknesses at one place of a map. The last mark of a crowded place stands for the rest. -->
<script setup lang="ts">
import { computed } from 'vue'
import { grammar } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import type { Entry } from '@shared/checkup/overview/entries'
import { t } from '../../../i18n'
import { MARK_PX, MARKS_MAX, svgButton } from './marks'

/** `x`, `y`: the middle of the row. `label`: of its place. `selected`: the key of an entry */
const props = defineProps<{ entries: readonly Entry[]; x: number; y: number; label: string; selected: string | null }>()
/** `more`: with the key of the first entry that has no mark of its own */
const emit = defineEmits<{ entry: [key: string]; more: [key: string] }>()

const marks = computed(() => {
  const { entries, label, selected } = props
  const shown = entries.length > MARKS_MAX ? entries.slice(0, MARKS_MAX - 1) : entries
  const rest = entries.slice(shown.length)
  const own = shown.map(({ key, sign, tone, title }) => ({
    ...{ key, sign, tone },
    button: svgButton(grammar.labelled(sign, translated(title)), selected === key, () => emit('entry', key)),
  }))
  if (rest.length === 0) return own
  const { key, tone } = rest[0]!
  const button = svgButton(t.overview.moreMarks(rest.length, label), false, () => emit('more', key))
  return [...own, { key, sign: `+${rest.length}`, tone, button }]
})
</script>

<template>
  <g>
    <g
      v-for="(mark, i) in marks"
      :key="mark.key"
      :class="['mark', `tone-${mark.tone}`]"
      :transform="`translate(${x + (i + 0.5 - marks.length / 2) * MARK_PX} ${y})`"
      v-bind="mark.button"
    >
      <title>{{ mark.button['aria-label'] }}</title>
      <circle r="9.5" />
      <text y="4">{{ mark.sign }}</text>
    </g>
  </g>
</template>

<style scoped>
.mark {
  cursor: pointer;
  outline: none;
}

circle {
  fill: currentColor;
  stroke: var(--panel);
}

text {
  fill: var(--panel);
  font-size: 11px;
  font-weight: 700;
  text-anchor: middle;
}

.mark:is(:hover, :focus-visible, [aria-pressed='true']) circle {
  stroke: var(--text);
  stroke-width: 2.5;
}
</style>
