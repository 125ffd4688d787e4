<!-- Settings: appearance, paths, disk space and defaults. -->
<script setup lang="ts">
import { computed, onMounted, shallowRef } from 'vue'
import type { ResponseOf, Result } from '@shared/api/contract'
import { languageNames } from '@shared/languages/language'
import { megabytes } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import PanelBox from '../../parts/PanelBox.vue'
import { call, loadable } from '../../stores/engine'
import { navigation } from '../../stores/navigation'
import { valueOf } from '../../stores/notice'

type Shown = ResponseOf<'settings:read'>
const shown = shallowRef<Shown | null>(null)

function show(result: Result<Shown>): void {
  shown.value = valueOf(result) ?? shown.value
}
const { value: space, load: loadSpace } = loadable('runs:space')
onMounted(async () => {
  void loadSpace({})
  show(await call('settings:read', {}))
})

const THEMES = ['system', 'dark', 'light'] as const
const PATHS = ['dataFolder', 'toxiproxy'] as const
const needsRestart = computed(() =>
  PATHS.some(
    (path) =>
      shown.value !== null &&
      shown.value.settings[path] !== null &&
      shown.value.settings[path] !== shown.value.active[path],
  ),
)
</script>

<template>
  <div class="listing">
    <header>
      <h1>{{ t.settings.title }}</h1>
    </header>
    <template v-if="shown">
      <PanelBox :title="t.settings.appearance">
        <fieldset class="flexible gap-4">
          <legend>{{ t.settings.theme }}</legend>
          <label v-for="theme in THEMES" :key="theme">
            <input
              type="radio"
              name="theme"
              :value="theme"
              :checked="shown.settings.theme === theme"
              @change="call('settings:change', { theme }).then(show)"
            />
            {{ t.settings.themes[theme] }}
          </label>
        </fieldset>
        <label class="default in-row gap-2">
          <span class="soft">{{ t.settings.language }}</span>
          <select
            :value="shown.settings.language ?? ''"
            @change="
              call('settings:change', { language: ($event.target as HTMLSelectElement).value || null }).then(show)
            "
          >
            <option value="">{{ t.settings.systemLanguage }}</option>
            <option v-for="(name, language) in languageNames" :key="language" :value="language" :lang="language">
              {{ name }}
            </option>
          </select>
          <template v-if="shown.settings.language !== shown.active.language">
            <span role="status">{{ t.settings.restart }}</span>
            <button type="button" class="action" @click="call('settings:restart', {})">
              {{ t.settings.restartNow }}
            </button>
          </template>
        </label>
      </PanelBox>
      <PanelBox :title="t.settings.files" :caption="needsRestart ? t.settings.restart : ''">
        <div v-for="path in PATHS" :key="path" class="path">
          <h3 class="soft">{{ t.settings[path] }}</h3>
          <p class="mono selectable">{{ shown.settings[path] ?? shown.active[path] ?? t.settings.automatic }}</p>
          <button type="button" class="action" @click="call('settings:choose', { path, reset: false }).then(show)">
            {{ t.settings.choose }}
          </button>
          <button
            v-if="shown.settings[path] !== null"
            type="button"
            class="action quiet"
            @click="call('settings:choose', { path, reset: true }).then(show)"
          >
            {{ t.settings.reset }}
          </button>
        </div>
      </PanelBox>
      <PanelBox v-if="space" :title="t.settings.space">
        <div class="path">
          <h3 class="soft">{{ t.settings.dataFolder }}</h3>
          <p>{{ t.settings.spaceUsed(megabytes(space.usedBytes), megabytes(space.freeBytes)) }}</p>
          <button type="button" class="action" @click="navigation.go('runs')">{{ t.settings.deleteRuns }}</button>
        </div>
        <p v-for="copy in space.copies" :key="copy.path" class="soft">
          {{ t.settings.copy(copy.path, megabytes(copy.bytes)) }}
        </p>
      </PanelBox>
      <PanelBox :title="t.settings.defaults">
        <label class="default in-row gap-2">
          <span class="soft">{{ t.live.playgroundNodes }}</span>
          <select
            :value="shown.settings.playgroundNodes"
            @change="
              call('settings:change', { playgroundNodes: Number(($event.target as HTMLSelectElement).value) }).then(
                show,
              )
            "
          >
            <option v-for="n in [1, 3, 5, 7]" :key="n" :value="n">{{ t.live.nodes(n) }}</option>
          </select>
        </label>
      </PanelBox>
    </template>
  </div>
</template>

<style scoped>
fieldset {
  margin: 0;
  padding: 0;
  border: 0;
}

legend {
  float: left;
  width: 132px;
  color: var(--text-soft);
}

.path {
  display: grid;
  grid-template-columns: 132px minmax(0, 1fr) auto auto;
  align-items: center;
  gap: var(--gap-2);
  min-height: 36px;
}

.default > span:first-child {
  width: 132px;
}

fieldset + .default {
  margin-top: var(--gap-3);
}

h3 {
  font-weight: 400;
}
</style>
