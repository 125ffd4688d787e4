/** The drills as two courses, on services and on clusters, and where the trainee is in them. */
import { computed } from 'vue'
import type { DrillBrief } from '@shared/run/drills/live'
import { drills } from './drills'
import { createStore } from './store'

export const course = createStore('course', () => {
  /** each with its drills by level */
  const all = computed(() =>
    (['services', 'clusters'] as const).flatMap((name) => {
      const own = drills.drills.filter(({ services }) => services > 0 === (name === 'services'))
      const played = own.filter(({ id }) => isPlayed(id)).length
      return own.length === 0 ? [] : { name, drills: own.toSorted((a, b) => a.level - b.level), played }
    }),
  )

  /** Returns the first other drill that was never played, if possible in the same course; null = none is left. */
  function after(id: string | undefined): DrillBrief | null {
    const isSame = ({ drills: own }: { drills: DrillBrief[] }): number => Number(own.some((drill) => drill.id === id))
    const ordered = all.value.toSorted((a, b) => isSame(b) - isSame(a)).flatMap((one) => one.drills)
    return ordered.find((drill) => drill.id !== id && !isPlayed(drill.id)) ?? null
  }

  const next = computed(() => after(drills.attempts.find(({ points }) => points !== null)?.drill))

  return { all, after, next }
})

const isPlayed = (id: string): boolean => drills.attemptsAt(id).some(({ points }) => points !== null)
