/** The handbook: its pages, what the reader looks at, and the way back. */
import { computed, shallowRef, watch } from 'vue'
import { parsePage, type Place } from '../handbook/chapter'
import { indexChapters } from '../handbook/search'
import { loadable } from './engine'
import { navigation } from './navigation'
import { createStore } from './store'

/** A place, or the hits of a query in front of it. */
export interface Visit extends Place {
  /** '' = the page is shown */
  query: string
  /** how far the reader has scrolled; absent = not yet */
  scrolledPx?: number
}

const VISITS_MAX = 100

export const handbook = createStore('handbook', () => {
  const pages = loadable('handbook:pages')
  const chapters = computed(() => pages.value.value?.map(parsePage) ?? [])
  const find = computed(() => indexChapters(chapters.value))

  const visit = shallowRef<Visit>({ name: 'tutorial', query: '' })
  /** the visits since the screen was opened, oldest first */
  let earlier: Visit[] = []
  /** the screen from which it was opened */
  let origin = { screen: navigation.screen, current: navigation.current }
  watch(
    () => navigation.screen,
    (now, screen) => {
      if (now !== 'handbook' || navigation.current === 'handbook') return // from one of its own screens
      origin = { screen, current: navigation.current } // `go` changes `current` after `screen`
      earlier = []
    },
    { flush: 'sync' },
  )

  /** undefined = there is no such page, or the pages are not loaded yet */
  const chapter = computed(() => chapters.value.find(({ name }) => name === visit.value.name))
  /** null = nothing is searched for */
  const hits = computed(() => (visit.value.query.trim() === '' ? null : find.value(visit.value.query)))

  /** Shows a page, from any screen. @param anchor of a heading; that of the English page works in every language */
  function open(name: string, anchor?: string): void {
    earlier = [...earlier, visit.value].slice(-VISITS_MAX)
    visit.value = { name, anchor, query: '' }
    navigation.go('handbook')
  }

  function search(query: string): void {
    const { name, anchor, query: before } = visit.value
    if (query === before) return
    if (before === '') earlier.push(visit.value)
    visit.value = (query === '' && earlier.pop()) || { name, anchor, query }
  }

  /** Returns to the previous page or search, and from the first one to the screen before. */
  function back(): void {
    const last = earlier.pop()
    if (last) visit.value = last
    else navigation.go(origin.screen, origin.current)
  }

  const load = async (): Promise<void> => (pages.value.value ? undefined : pages.load({}))

  return { chapters, failure: pages.failure, visit, chapter, hits, load, open, search, back }
})
