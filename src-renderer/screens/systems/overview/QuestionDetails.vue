<!-- A question of call by call: what was seen, its diagram, and the form that answers it. -->
<script setup lang="ts">
import { grammar, texts } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import type { Entry } from '@shared/checkup/overview/entries'
import { plain } from '@shared/result/document'
import { diagramOf, findingSentence } from '@shared/result/sections/call-by-call'
import BlockView from '../../../document/BlockView.vue'
import { t } from '../../../i18n'
import { loaded } from '../../../stores/engine'
import { overview } from '../../../stores/overview'
import { ownSystems } from '../../../stores/ownSystems'
import AnswerForm from '../../result/AnswerForm.vue'

const props = defineProps<{ entry: Extract<Entry, { kind: 'question' }> }>()

const say = t.overview.question
const { value: model } = loaded('run:result', () => ({ run: props.entry.run }))

async function showAnswer(): Promise<void> {
  overview.chosen = { entry: props.entry.key }
  if (!ownSystems.isChanged) await ownSystems.reload()
}
</script>

<template>
  <h2>{{ translated(entry.title) }}</h2>
  <p class="prose selectable">
    {{ grammar.sentences([plain(findingSentence(entry.question)), translated(entry.question.evidence)]) }}
  </p>
  <p v-if="entry.answer" class="selectable">
    <strong>{{ say[entry.answer.bug ? 'bug' : 'intended'](entry.answer.because) }}</strong>
  </p>
  <AnswerForm v-if="ownSystems.file" :run="entry.run" :question="entry.question.id" @saved="showAnswer" />
  <p v-else class="soft">{{ texts.openQuestions.shipped }}</p>
  <BlockView v-if="model" :block="diagramOf(entry.question, model)" />
</template>
