<!-- Systems: those of the user, the ways to add one, and those that are built in. Each has a page of its own. -->
<script setup lang="ts">
import { onMounted } from 'vue'
import { SYSTEM_EXAMPLES, SYSTEM_TEMPLATES } from '@shared/api/systems'
import { localTime } from '@shared/result/words/numbers'
import { t } from '../../i18n'
import ChoiceCard from '../../parts/ChoiceCard.vue'
import PanelBox from '../../parts/PanelBox.vue'
import { ownSystems } from '../../stores/ownSystems'
import { systemPage } from '../../stores/systemPage'
import BuiltInPage from './BuiltInPage.vue'
import OwnPage from './OwnPage.vue'

const say = t.ownSystems
const { compose, source, template, example } = say.starts

onMounted(ownSystems.load)

const choose = (from: Parameters<typeof ownSystems.choose>[0]): Promise<void> =>
  systemPage.openOwn(ownSystems.choose(from), true)
</script>

<template>
  <OwnPage v-if="ownSystems.file" :key="ownSystems.file.id" :file="ownSystems.file" />
  <BuiltInPage v-else-if="systemPage.builtIn" :key="systemPage.builtIn.reference" :system="systemPage.builtIn" />
  <div v-else class="listing">
    <header>
      <h1 class="one-line">{{ t.app.nav.systems }}</h1>
      <p class="soft">{{ say.intro }}</p>
      <button type="button" class="action to-end" @click="choose('description')">{{ say.open }}</button>
    </header>
    <PanelBox v-if="ownSystems.all.length > 0" :title="say.own">
      <ul class="divided">
        <li v-for="{ id, name, file, changedMs } in ownSystems.all" :key="id" class="in-row gap-3">
          <button type="button" class="open in-column grow" @click="systemPage.openOwn(ownSystems.open(id))">
            <span class="name">{{ name }}</span>
            <span class="soft small selectable">{{ file }}</span>
          </button>
          <span class="soft small one-line">{{ localTime(new Date(changedMs).toISOString()) }}</span>
          <button type="button" class="action quiet" :title="say.forget(name)" @click="ownSystems.forget(id)">
            {{ t.plans.forget }}
          </button>
        </li>
      </ul>
    </PanelBox>
    <div class="starts gap-3">
      <ChoiceCard :title="compose.title" :text="compose.text">
        <button type="button" class="action primary" @click="choose('compose')">{{ compose.choose }}</button>
      </ChoiceCard>
      <ChoiceCard :title="source.title" :text="source.text">
        <button type="button" class="action" @click="choose('source')">{{ source.choose }}</button>
      </ChoiceCard>
      <ChoiceCard :title="template.title" :text="template.text">
        <button v-for="name in SYSTEM_TEMPLATES" :key="name" type="button" class="action" @click="choose(name)">
          {{ template[name] }}
        </button>
      </ChoiceCard>
      <ChoiceCard :title="example.title" :text="example.text">
        <button
          v-for="name in SYSTEM_EXAMPLES"
          :key="name"
          type="button"
          class="action"
          @click="systemPage.openOwn(ownSystems.copy(name))"
        >
          {{ example[name] }}
        </button>
      </ChoiceCard>
    </div>
    <PanelBox :title="say.builtIn.title">
      <ul class="flexible wrap gap-2">
        <li v-for="{ reference, name } in systemPage.builtIns" :key="reference">
          <button type="button" class="action" @click="systemPage.openBuiltIn(reference)">{{ name }}</button>
        </li>
      </ul>
    </PanelBox>
  </div>
</template>

<style scoped>
.starts {
  display: grid;
  grid-template-columns: repeat(2, minmax(0, 1fr));
}

.open {
  padding: var(--gap-1);
}

.open:hover {
  background: var(--raised);
}

.name {
  font-weight: 500;
}
</style>
