<!-- One text of a postmortem. It shows its draft until somebody changes it. -->
<script setup lang="ts">
import { computed, ref } from 'vue'
import { texts } from '@shared/languages'
import { PART_LENGTH_MAX, type WrittenPart } from '@shared/run/drills/postmortem'
import { postmortem } from '../../stores/postmortem'

const props = defineProps<{ part: WrittenPart; title: string }>()

const say = texts.postmortems.window
const own = computed(() => postmortem.written.texts[props.part])
const draft = computed(() => postmortem.outline!.draft[props.part])
const text = computed({
  get: () => own.value ?? draft.value,
  set: (typed) => postmortem.write(props.part, typed === draft.value ? undefined : typed),
})
/** what the last reset has replaced */
const replaced = ref<string>()

function reset(): void {
  replaced.value = own.value
  postmortem.write(props.part, undefined)
}
</script>

<template>
  <div class="in-column gap-1">
    <div class="above in-row gap-3 small">
      <span :id="`prompt-${part}`" class="soft grow">{{ say.prompts[part] }}</span>
      <button v-if="own !== undefined && draft" type="button" class="action quiet" @click="reset">
        {{ say.reset }}
      </button>
      <button v-else-if="replaced" type="button" class="action quiet" @click="text = replaced">{{ say.undo }}</button>
      <span v-else-if="draft" class="soft">{{ say.isDraft }}</span>
    </div>
    <textarea v-model="text" :maxlength="PART_LENGTH_MAX" :aria-label="title" :aria-describedby="`prompt-${part}`" />
  </div>
</template>

<style scoped>
.above {
  min-height: 28px;
}

textarea {
  width: 100%;
  height: auto;
  min-height: 54px;
  padding: 6px 10px;
  field-sizing: content;
  resize: none;
}
</style>
