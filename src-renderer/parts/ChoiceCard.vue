<!-- One of several ways to begin: what it is, and its buttons. The slot `text` replaces the text. -->
<script setup lang="ts">
defineProps<{ title: string; text?: string; icon?: string }>()
</script>

<template>
  <section class="card panel in-column gap-2">
    <h2 class="in-row gap-2">
      <svg v-if="icon" class="rigid" width="20" height="20" viewBox="0 0 20 20" aria-hidden="true">
        <path :d="icon" />
      </svg>
      {{ title }}
    </h2>
    <slot name="text"><p class="soft prose">{{ text }}</p></slot>
    <div class="buttons flexible wrap gap-2"><slot /></div>
  </section>
</template>

<style scoped>
.card {
  padding: var(--gap-4);
}

h2 {
  font-size: 15px;
}

path {
  fill: none;
  stroke: var(--accent);
  stroke-width: 1.6;
  stroke-linejoin: round;
  stroke-linecap: round;
}

.buttons {
  margin-top: auto;
  padding-top: var(--gap-1);
}
</style>
