<!-- The button that runs only what showed some weaknesses, to see whether they are gone. -->
<script setup lang="ts">
import { texts } from '@shared/languages'
import type { CheckupSubject } from '@shared/checkup/checkup'
import { checkup } from '../../stores/checkup'
import { live } from '../../stores/live'

defineProps<{ of: Pick<CheckupSubject, 'system' | 'set'>; ids: string[]; isSmall?: boolean }>()
</script>

<template>
  <button
    type="button"
    class="rigid one-line"
    :class="isSmall ? 'link small' : 'action'"
    :disabled="!live.canStart"
    @click="checkup.again(of, ids)"
  >
    {{ ids.length > 1 ? texts.recheck.list.all : texts.recheck.list.button }}
  </button>
</template>
