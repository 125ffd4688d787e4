/** The drills as two courses, on services and on clusters, and where the trainee is in them. */
import { computed } from 'vue'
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

  /** The first drill that was never played, in the course of the last attempt if that has one. Null = none is left. */
  const next = computed(() => {
    const isCurrent = ({ drills: own }: (typeof all.value)[number]): number =>
      Number(own.some(({ id }) => id === drills.attempts[0]?.drill))
    const ordered = all.value.toSorted((a, b) => isCurrent(b) - isCurrent(a)).flatMap((one) => one.drills)
    return ordered.find(({ id }) => !isPlayed(id)) ?? null
  })

  return { all, next }
})

const isPlayed = (id: string): boolean => drills.attemptsAt(id).some(({ points }) => points !== null)
