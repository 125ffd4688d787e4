<!-- What a trainee reads before, during and after a drill. -->
<script setup lang="ts">
import { drillWords, texts } from '@shared/languages'
import { HINTS_MAX } from '@shared/plan/sections/drill'
import { t } from '../../../i18n'
import PanelBox from '../../../parts/PanelBox.vue'
import { writer } from '../../../stores/drillWriter'
import ChangeFields from './ChangeFields.vue'
import FormField from './FormField.vue'

const say = texts.training.writer
const { examples } = say
const debriefLabels = { cause: drillWords.happened, remedy: say.remedy, lesson: say.lesson }
</script>

<template>
  <PanelBox :title="say.before" :caption="say.beforeCaption">
    <div class="in-column gap-2">
      <div class="halves">
        <FormField
          v-model="writer.form.service"
          path="drill.service"
          :label="say.service"
          :placeholder="examples.service"
        />
        <label class="in-column">
          <span class="soft small">{{ say.level }}</span>
          <select v-model="writer.form.level">
            <option v-for="level in [1, 2, 3, 4] as const" :key="level" :value="level">
              {{ level }} · {{ t.drills.levels[level] }}
            </option>
          </select>
        </label>
      </div>
      <FormField
        v-model="writer.form.brief"
        path="drill.brief"
        :label="say.brief"
        :placeholder="examples.brief"
        is-long
      />
    </div>
  </PanelBox>
  <PanelBox :title="say.during" :caption="say.duringCaption">
    <div class="in-column gap-2">
      <div
        v-for="(one, i) in writer.form.messages"
        :key="i"
        class="row message"
        role="group"
        :aria-label="say.message(i + 1)"
      >
        <FormField v-model="one.after" :path="`drill.messages[${i}].after`" :label="say.after" :help="say.afterHelp" />
        <FormField
          v-model="one.from"
          :path="`drill.messages[${i}].from`"
          :label="say.from"
          :placeholder="examples.from"
        />
        <FormField
          v-model="one.text"
          :path="`drill.messages[${i}].text`"
          :label="say.message(i + 1)"
          :placeholder="examples.message"
          is-long
        />
        <button
          type="button"
          class="action quiet"
          :aria-label="say.removeNamed(say.message(i + 1))"
          @click="writer.form.messages.splice(i, 1)"
        >
          ✕
        </button>
      </div>
      <div v-for="(_, i) in writer.form.hints" :key="i" class="row">
        <FormField
          v-model="writer.form.hints[i]"
          :path="`drill.hints[${i}]`"
          :label="t.drills.hintFrom(i + 1)"
          :placeholder="examples.hints[i]"
          is-long
        />
        <button
          type="button"
          class="action quiet"
          :aria-label="say.removeNamed(t.drills.hintFrom(i + 1))"
          @click="writer.form.hints.splice(i, 1)"
        >
          ✕
        </button>
      </div>
      <p v-if="writer.form.hints.length === 0" class="soft small">{{ say.noHints }}</p>
      <div class="flexible gap-2">
        <button type="button" class="action" @click="writer.form.messages.push({ after: '15s', from: '', text: '' })">
          {{ say.addMessage }}
        </button>
        <button
          type="button"
          class="action"
          :disabled="writer.form.hints.length >= HINTS_MAX"
          @click="writer.form.hints.push('')"
        >
          {{ say.addHint }}
        </button>
      </div>
    </div>
  </PanelBox>
  <ChangeFields />
  <PanelBox :title="drillWords.title" :caption="say.afterCaption">
    <div class="in-column gap-2">
      <FormField
        v-for="(label, key) in debriefLabels"
        :key="key"
        v-model="writer.form[key]"
        :path="`drill.${key}`"
        :label="label"
        :placeholder="examples[key]"
        is-long
      />
    </div>
  </PanelBox>
</template>

<style scoped>
.row {
  display: grid;
  grid-template-columns: minmax(0, 1fr) 24px;
  align-items: start;
  gap: var(--gap-2);
}

.message {
  grid-template-columns: 52px minmax(112px, 1fr) minmax(0, 2fr) 24px;
}

.row > button {
  margin-top: 19px;
  padding: 0;
}
</style>
