<!-- A page of the handbook. -->
<script setup lang="ts">
import { language } from '@shared/languages/language'
import type { Chapter, Section } from '../../handbook/chapter'
import { t } from '../../i18n'
import { drawTokens } from './markdown'

const props = defineProps<{ chapter: Chapter }>()

const SectionText = ({ section }: { section: Section }) => drawTokens(section.tokens, props.chapter.name)
</script>

<template>
  <p v-if="chapter.original === null && language !== 'en'" class="soft">{{ t.handbook.untranslated }}</p>
  <article class="prose selectable" :lang="chapter.original === null ? 'en' : language">
    <section v-for="section in chapter.sections" :key="section.anchor" :data-anchor="section.anchor">
      <SectionText :section="section" />
    </section>
  </article>
</template>

<style scoped>
article {
  font-size: 14px;
  line-height: 22px;
  overflow-wrap: break-word;
}

section > :deep(*),
:deep(li > :is(p, .wide)) {
  margin-bottom: var(--gap-3);
}

:deep(h1) {
  font-size: var(--text-figure);
  line-height: 30px;
}

:deep(:is(h2, h3, h4)) {
  padding-top: var(--gap-3);
  font-size: 14px;
  line-height: 24px;
}

section > :deep(h2) {
  font-size: 18px;
}

:deep([tabindex='-1']) {
  outline: none;
}

:deep(li) {
  margin-bottom: var(--gap-1);
}

:deep(a) {
  color: var(--accent);
}

:deep(.outside)::after {
  content: ' ↗' / '';
}

:deep(code) {
  padding: 1px 4px;
  border-radius: 4px;
  background: var(--raised);
}

:deep(.wide) {
  overflow-x: auto;
}

:deep(pre) {
  padding: var(--gap-2) var(--gap-3);
  border-radius: var(--radius);
  background: var(--ground);
  line-height: 18px;
}

:deep(table) {
  font-size: var(--text-size);
  line-height: 20px;
}

:deep(.table thead th) {
  white-space: normal;
}

:deep(blockquote) {
  margin-inline: 0;
  padding-left: var(--gap-3);
  border-left: 3px solid var(--line-strong);
}
</style>
