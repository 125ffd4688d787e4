<!-- The screens, and how the engine is. -->
<script setup lang="ts">
import { computed } from 'vue'
import { t } from '../i18n'
import { checkup } from '../stores/checkup'
import { comparison } from '../stores/comparison'
import { drills } from '../stores/drills'
import { engine } from '../stores/engine'
import { live } from '../stores/live'
import { type MainScreen, navigation, navigationItems } from '../stores/navigation'
import { presenting } from '../stores/presenting'
import { trial } from '../stores/trial'

/** the screens on which something is in progress */
const isActive = computed((): Partial<Record<MainScreen, boolean>> => ({
  systems: trial.isBusy,
  drills: live.isRunning && live.isDrill,
  live: (live.isRunning && !live.isDrill) || checkup.isMeasuring || comparison.isMeasuring,
}))

/** A drill needs the width for its map, so the entries show only their icons. */
const isNarrow = computed(() => drills.isOn && navigation.screen === 'drills')

const items = computed(() =>
  navigationItems.filter(({ screen }) => screen !== 'live' || isActive.value.live || navigation.current === 'live'),
)
</script>

<template>
  <nav class="in-column" :class="{ narrow: isNarrow }" :aria-label="t.app.nav.label">
    <p class="brand in-row gap-2">
      <svg width="20" height="20" viewBox="0 0 20 20" aria-hidden="true">
        <path d="M2 13h5l2-8 2.5 4.5" />
        <path d="M12 12.5 13 15l1.5-5H18" />
      </svg>
      <span :class="{ 'visually-hidden': isNarrow }">{{ t.app.name }}</span>
    </p>
    <button
      v-for="item in items"
      :key="item.screen"
      type="button"
      class="item in-row soft"
      :class="item.screen"
      :aria-current="navigation.current === item.screen ? 'page' : undefined"
      :aria-keyshortcuts="`Control+${item.key}`"
      :title="isNarrow ? t.app.nav[item.screen] : undefined"
      @click="navigation.go(item.screen)"
    >
      <svg width="18" height="18" viewBox="0 0 20 20" aria-hidden="true"><path :d="item.icon" /></svg>
      <span :class="{ 'visually-hidden': isNarrow }">{{ t.app.nav[item.screen] }}</span>
      <span v-if="isActive[item.screen] && !isNarrow" class="dot to-end" role="img" :aria-label="t.app.nav.running" />
    </button>
    <button v-if="presenting.isOn && !isNarrow" type="button" class="action quiet" @click="presenting.toggle()">
      {{ t.app.zoom.stopPresenting }}
    </button>
    <p v-if="engine.status && !isNarrow" class="engine soft">{{ t.app.engine[engine.status.state] }}</p>
  </nav>
</template>

<style scoped>
nav {
  gap: 2px;
  width: 160px;
  padding: var(--gap-3) var(--gap-2);
  border-right: 1px solid var(--line);
  background: var(--panel);
}

.narrow {
  width: 47px;
  padding-inline: var(--gap-1);
}

svg {
  flex: none;
}

.brand {
  height: 32px;
  margin-bottom: var(--gap-2);
  padding: 0 10px;
  font-size: 15px;
  font-weight: 600;
}

svg path {
  fill: none;
  stroke: currentcolor;
  stroke-width: 1.6;
  stroke-linejoin: round;
  stroke-linecap: round;
}

.brand svg path {
  stroke: var(--accent);
  stroke-width: 2;
}

.item {
  gap: 10px;
  width: 100%;
  height: 32px;
  padding: 0 10px;
  border-radius: var(--radius);
}

.item:hover {
  background: var(--raised);
  color: var(--text);
}

.item[aria-current='page'] {
  background: var(--selected);
  color: var(--text);
  font-weight: 600;
}

.item.live {
  margin-top: var(--gap-3);
}

.dot {
  width: 8px;
  height: 8px;
  border-radius: 50%;
  background: var(--accent);
}

.item.handbook {
  margin-top: auto;
}

.engine {
  padding: 2px 10px 0;
  font-size: var(--text-tiny);
}
</style>
