/** The system whose page is open on the Systems screen: one of the user's descriptions, or one that is built in. */
import { computed, ref } from 'vue'
import { translated } from '@shared/languages/translated'
import { SYSTEMS } from '@shared/plan/plan'
import { t } from '../i18n'
import { navigation } from './navigation'
import { ownSystems } from './ownSystems'
import { createStore } from './store'
import { systems } from './systems'

export interface BuiltInSystem {
  /** as `cluster.system` in a plan */
  reference: string
  name: string
}

export const systemPage = createStore('systemPage', () => {
  const builtIns = computed((): BuiltInSystem[] => [
    ...SYSTEMS.map((reference) => ({ reference, name: t.app.systems[reference] })),
    ...systems.shipped.map(({ reference, name }) => ({ reference, name: translated(name ?? reference) })),
  ])
  const chosen = ref<string | null>(null)
  const builtIn = computed(() => builtIns.value.find(({ reference }) => reference === chosen.value) ?? null)
  /** null = the list of systems is shown */
  const name = computed(() => ownSystems.valid?.name ?? ownSystems.file?.name ?? builtIn.value?.name ?? null)
  const tab = ref<'overview' | 'description'>('overview')

  /**
   * Shows the page of a description. It begins with the text if that needs attention.
   * @param opening resolves to whether `ownSystems` has opened one
   */
  async function openOwn(opening: Promise<boolean>): Promise<void> {
    if (!(await opening)) return
    chosen.value = null
    tab.value = ownSystems.problems.length > 0 || ownSystems.isChanged ? 'description' : 'overview'
    navigation.go('systems')
  }

  function openBuiltIn(reference: string): void {
    showList()
    chosen.value = reference
  }

  function showList(): void {
    ownSystems.close()
    chosen.value = null
    navigation.go('systems')
  }

  return { builtIns, builtIn, name, tab, openOwn, openBuiltIn, showList }
})
