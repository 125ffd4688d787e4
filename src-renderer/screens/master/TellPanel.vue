<!-- What the game master tells the team: a message from somebody, or a hint. -->
<script setup lang="ts">
import { TabsContent, TabsList, TabsRoot, TabsTrigger } from 'reka-ui'
import { reactive, useTemplateRef } from 'vue'
import type { MasterView } from '@shared/api/drills'
import { grammar } from '@shared/languages'
import { translated } from '@shared/languages/translated'
import { PERSON_LENGTH_MAX } from '@shared/run/drills/game-day'
import { t } from '../../i18n'
import MenuBox from '../../parts/MenuBox.vue'
import SendField from '../../parts/SendField.vue'
import { master } from '../../stores/master'

defineProps<{ hints: MasterView['hints'] }>()

const { message: say, hint } = t.gameDay.master
const draft = reactive({ from: say.examples[0]!.from, text: '' })
const examples = say.examples.map(({ about, from, text }) => ({
  text: grammar.labelled(from, about),
  run: () => Object.assign(draft, { from, text }),
}))

const form = useTemplateRef('form')
/** After an example was chosen, its text can be edited or sent at once. */
function focusText(event: Event): void {
  event.preventDefault()
  form.value?.querySelector('textarea')?.focus()
}
</script>

<template>
  <TabsRoot default-value="message" class="panel in-column gap-2 rigid" :unmount-on-hide="false">
    <TabsList class="tab-list" :aria-label="t.gameDay.master.tell">
      <TabsTrigger value="message" class="tab">{{ say.name }}</TabsTrigger>
      <TabsTrigger value="hint" class="tab">{{ hint.name }}</TabsTrigger>
    </TabsList>
    <TabsContent value="message" tabindex="-1">
      <div ref="form" class="content in-column gap-1">
        <div class="in-row gap-1">
          <label class="in-row gap-2 grow">
            <span class="soft one-line">{{ say.from }}</span>
            <input v-model="draft.from" class="grow" type="text" :maxlength="PERSON_LENGTH_MAX" />
          </label>
          <MenuBox align="end" :items="examples" @close-auto-focus="focusText">
            <button type="button" class="action">{{ say.choose }}</button>
          </MenuBox>
        </div>
        <SendField
          v-model="draft.text"
          :label="say.text"
          :button="say.send"
          :rows="3"
          :is-off="!master.isPlaying || draft.from.trim() === ''"
          :send="(text) => master.move({ kind: 'message', from: draft.from, text })"
        />
      </div>
    </TabsContent>
    <TabsContent value="hint" tabindex="-1" class="content in-column gap-1">
      <div v-if="hints[0]" class="next flexible gap-1 grow">
        <p class="grow selectable" tabindex="0">{{ translated(hints[0]) }}</p>
        <button
          type="button"
          class="action"
          :disabled="!master.isPlaying"
          @click="master.move({ kind: 'hint', text: null })"
        >
          {{ hint.next(hints.length) }}
        </button>
      </div>
      <p v-else class="soft grow">{{ hint.none }}</p>
      <SendField
        :label="hint.own"
        :button="say.send"
        :rows="1"
        :is-off="!master.isPlaying"
        :send="(text) => master.move({ kind: 'hint', text })"
      />
    </TabsContent>
  </TabsRoot>
</template>

<style scoped>
.panel {
  padding: 4px var(--gap-4) var(--gap-3);
}

.content {
  height: 100px;
}

.next p {
  overflow-y: auto;
}
</style>
