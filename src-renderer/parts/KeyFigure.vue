<!-- A large number with its name above and a note below. -->
<script setup lang="ts">
defineProps<{ name: string; value: string; note?: string }>()
</script>

<template>
  <div class="figure">
    <dt class="soft small">{{ name }}</dt>
    <dd class="value" :class="{ words: !/\d/.test(value) }">{{ value }}</dd>
    <dd v-if="note" class="note">{{ note }}</dd>
  </div>
</template>

<style scoped>
.figure {
  min-width: 0;
}

.value {
  font-size: var(--text-figure);
  line-height: 28px;
  font-weight: 600;
  white-space: nowrap;
}

/* Texts such as "no outage" are longer than numbers and may wrap. */
.words {
  line-height: 24px;
  white-space: normal;
}

.note {
  color: var(--text-soft);
  font-size: var(--text-small);
  line-height: 16px;
}
</style>
