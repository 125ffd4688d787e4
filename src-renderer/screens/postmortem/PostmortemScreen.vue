<!-- The postmortem of a drill, in the order of its file: the measured parts, and fields for what people write. -->
<script setup lang="ts">
import { texts } from '@shared/languages'
import { isWritten } from '@shared/result/postmortem/postmortem'
import { postmortemFormatNames } from '@shared/run/drills/postmortem'
import BlockView from '../../document/BlockView.vue'
import TextView from '../../document/TextView.vue'
import FailureNotice from '../../parts/FailureNotice.vue'
import SaveMenu from '../../parts/SaveMenu.vue'
import { postmortem } from '../../stores/postmortem'
import { result } from '../../stores/result'
import ActionItems from './ActionItems.vue'
import WrittenText from './WrittenText.vue'

const say = texts.postmortems.window
</script>

<template>
  <div>
    <article v-if="postmortem.outline" class="in-column gap-4">
      <header class="in-column gap-2">
        <div class="in-row gap-3">
          <button type="button" class="action quiet rigid" @click="result.open(postmortem.model!.report.run)">
            ← {{ say.back }}
          </button>
          <h1 class="cut-off grow">{{ postmortem.outline.title }}</h1>
          <span class="soft small rigid" data-saved>
            {{ postmortem.failure ? say.notSaved : postmortem.isSaving ? say.saving : say.saved }}
          </span>
          <SaveMenu :formats="postmortemFormatNames" @save="postmortem.save" />
        </div>
        <FailureNotice v-if="postmortem.failure" :failure="postmortem.failure">
          <button type="button" class="action" @click="postmortem.store()">{{ say.retry }}</button>
        </FailureNotice>
      </header>
      <div class="soft small">
        <p class="about flexible">
          <span v-for="(fact, i) in postmortem.outline.facts" :key="i"><TextView :text="fact" /></span>
        </p>
        <p>{{ say.blameless }}</p>
      </div>
      <section
        v-for="{ id, title, blocks } in postmortem.outline.sections"
        :key="id"
        class="in-column gap-2"
        :data-part="id"
      >
        <h2>{{ title }}</h2>
        <BlockView v-for="(block, i) in blocks" :key="i" :block="block" />
        <WrittenText v-if="isWritten(id)" :part="id" :title="title" />
        <ActionItems v-else-if="id === 'actions'" />
      </section>
    </article>
  </div>
</template>

<style scoped>
article {
  max-width: 1000px;
}

/* Whether the text is saved stays visible while it is written. */
header {
  position: sticky;
  top: calc(-1 * var(--gap-4));
  z-index: 3;
  margin: calc(-1 * var(--gap-2)) 0;
  padding: var(--gap-2) 0;
  background: var(--ground);
}

.about {
  flex-wrap: wrap;
  column-gap: var(--gap-3);
}

section {
  padding-top: var(--gap-3);
  border-top: 1px solid var(--line);
}

h2 {
  font-size: var(--text-large);
  line-height: 24px;
}

section :deep(.timeline) {
  flex: none;
  height: 420px;
}

section :deep(td) {
  overflow-wrap: anywhere;
}
</style>
