<!-- Who has which role on a game day. A name is recorded when its field is left. -->
<script setup lang="ts">
import { reactive } from 'vue'
import { drillWords } from '@shared/languages'
import { PERSON_LENGTH_MAX, roleNames, type Roles } from '@shared/run/drills/game-day'
import { t } from '../../i18n'
import { drills } from '../../stores/drills'

const props = defineProps<{ roles: Roles; isOff: boolean }>()

const typed = reactive({ ...props.roles })
</script>

<template>
  <div class="in-column gap-3">
    <div v-for="role in roleNames" :key="role">
      <label class="in-row gap-2">
        <strong>{{ drillWords.roles[role] }}</strong>
        <input
          v-model="typed[role]"
          class="grow"
          type="text"
          :maxlength="PERSON_LENGTH_MAX"
          :placeholder="t.gameDay.person"
          :disabled="isOff"
          :aria-describedby="`duty-${role}`"
          @change="drills.move({ kind: 'roles', roles: { ...typed } })"
        />
      </label>
      <p :id="`duty-${role}`" class="soft">{{ t.gameDay.duties[role] }}</p>
    </div>
  </div>
</template>

<style scoped>
strong {
  width: 104px;
}

label {
  margin-bottom: 2px;
}
</style>
