<!-- A recording: where to use the application, the requests as they come, and what became of them. -->
<script setup lang="ts">
import { computed, onMounted, useTemplateRef } from 'vue'
import { texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import type { RecordingState } from '@shared/descriptions/trial'
import { visible } from '@shared/visible'
import { t } from '../../i18n'
import { trial } from '../../stores/trial'

const props = defineProps<{ recording: RecordingState }>()

const say = t.ownSystems.recording
const isOn = computed(() => Object.keys(props.recording.urls).length > 0)

/** The button that has started the recording is gone, so the keyboard continues here, unless the user is typing. */
const root = useTemplateRef('root')
onMounted(() => document.activeElement === document.body && root.value?.querySelector('button')?.focus())
</script>

<template>
  <section v-if="isOn" ref="root" class="in-column gap-2 grow" :aria-label="say.title">
    <p v-for="(url, service) in recording.urls" :key="service" class="in-row gap-2 rigid">
      <b>{{ service }}</b>
      <code class="grow selectable">{{ url }}</code>
      <button type="button" class="action" :aria-label="say.browseTo(service)" @click="trial.browse(service)">
        {{ say.browse }}
      </button>
    </p>
    <p v-if="recording.isFull" class="caution rigid">{{ texts.recording.full }}</p>
    <ol class="answers grow" tabindex="0" :aria-label="say.arrived">
      <li v-if="recording.answers.length === 0" class="soft">{{ say.noneYet }}</li>
      <li v-for="({ service, route, status }, index) in recording.answers" :key="index" class="cut-off">
        <code :class="status === null || status >= 400 ? 'tone-bad' : 'soft'">{{ status ?? '---' }}</code>
        {{ ' ' }}<b>{{ service }}</b> <code>{{ visible(route) }}</code>
      </li>
    </ol>
  </section>
  <p v-else class="selectable rigid" role="status">
    {{ texts.grammar.sentences(recording.outcome.map(translated)) }}
  </p>
</template>

<style scoped>
section {
  padding-top: var(--gap-2);
}

.answers {
  overflow-y: auto;
  outline-offset: -2px;
}
</style>
