<!-- A drill in the list: what it runs on, and one's own last attempts. Its name doesn't tell what fails. -->
<script setup lang="ts">
import { computed } from 'vue'
import { duration, localDay, localTime } from '@shared/result/words/numbers'
import type { DrillBrief } from '@shared/run/drills/live'
import { t } from '../../i18n'
import { type PlayedDrill, drills } from '../../stores/drills'
import { live } from '../../stores/live'
import { result } from '../../stores/result'

const SHOWN = 3
const props = defineProps<{ drill: DrillBrief }>()

const attempts = computed(() => drills.attemptsAt(props.drill.id))
const more = computed(() => Math.max(0, attempts.value.length - SHOWN))
const facts = computed(() =>
  t.drills.facts(
    props.drill.services > 0
      ? t.drills.ofServices.count(props.drill.services)
      : t.app.systems[props.drill.system as 'etcd'],
    props.drill.nodes,
    Math.round(props.drill.durationMs / 60_000),
  ),
)

const points = (attempt: PlayedDrill): string =>
  attempt.points === null ? t.drills.void : t.drills.attempt(Math.round(attempt.points))
const declared = ({ declaredMs }: PlayedDrill): string =>
  declaredMs === null ? t.drills.notDeclared : t.drills.declaredAfter(duration(declaredMs))
</script>

<template>
  <article :data-drill="drill.id" :aria-label="drill.service">
    <h3>{{ drill.service }}</h3>
    <p class="soft small">{{ facts }}</p>
    <ul v-if="attempts.length > 0" class="small">
      <li v-for="attempt in attempts.slice(0, SHOWN)" :key="attempt.run">
        <button
          type="button"
          class="flexible gap-2"
          :aria-label="t.drills.openAttempt(localTime(attempt.started))"
          @click="result.open(attempt.run)"
        >
          <strong>{{ points(attempt) }}</strong> <span>{{ declared(attempt) }}</span>
          <span class="to-end soft">{{ localDay(attempt.started) }}</span>
        </button>
      </li>
      <li v-if="more > 0" class="soft">{{ t.drills.more(more) }}</li>
    </ul>
    <p v-else class="soft small">{{ t.drills.never }}</p>
    <footer class="flexible wrap gap-2">
      <button
        type="button"
        class="action"
        :disabled="!live.canStart"
        :aria-label="t.drills.playNamed(drill.service)"
        @click="drills.show(drill)"
      >
        {{ t.drills.play }}
      </button>
      <button
        type="button"
        class="action quiet seal"
        :aria-label="t.drills.sealNamed(drill.service)"
        @click="drills.seal({ drill: drill.id })"
      >
        {{ t.drills.seal }}
      </button>
    </footer>
  </article>
</template>

<style scoped>
article {
  padding: var(--gap-3) 0;
  border-top: 1px solid var(--line);
}

li button {
  width: 100%;
  padding: 1px 0;
}

li button:hover strong {
  color: var(--accent);
}

footer {
  margin-top: var(--gap-2);
}

.seal {
  padding: 0;
  font-size: var(--text-small);
}
</style>
