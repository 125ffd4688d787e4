/** The system whose page is open on the Systems screen: one of the user's descriptions, or one that is built in. */
import { computed, ref } from 'vue'
import { hasSampleRequest } from '@shared/drafts/more-requests'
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

const folderOf = (path: string): string => path.replace(/\/[^/]*$/, '')

/** A description with a compose project can also be named by its folder, or by the compose file beside it. */
export const isSameSystem = (named: string, system: string): boolean =>
  named === system || ([named, folderOf(named)].includes(folderOf(system)) && systems.entryOf(named)?.file === system)

export const systemPage = createStore('systemPage', () => {
  const builtIns = computed((): BuiltInSystem[] => [
    ...SYSTEMS.map((reference) => ({ reference, name: t.app.systems[reference] })),
    ...systems.shipped.map(({ reference, name }) => ({ reference, name: translated(name ?? reference) })),
  ])
  const chosen = ref<string | null>(null)
  const builtIn = computed(() => builtIns.value.find((one) => one.reference === chosen.value) ?? null)
  /** null = the list of systems is shown */
  const name = computed(() => ownSystems.valid?.name ?? ownSystems.file?.name ?? builtIn.value?.name ?? null)
  /** as `cluster.system` in a plan */
  const reference = computed(() => ownSystems.file?.file ?? builtIn.value?.reference ?? null)
  /** null = no file describes it, or that has never been without errors */
  const description = computed(() =>
    ownSystems.file ? ownSystems.valid : builtIn.value && systems.descriptionOf(builtIn.value.reference),
  )
  /** Its runs would send only a sample request, or those for the pages that were found in a compose project. */
  const needsRequests = computed(
    () =>
      description.value?.compose?.hasOwnRequests === false || (!!ownSystems.file && hasSampleRequest(ownSystems.text)),
  )
  const tab = ref<'map' | 'requests' | 'description'>('map')

  /** Whether the page of this system is the open one. @param named as a check-up names it */
  const shows = (named: string): boolean => reference.value !== null && isSameSystem(named, reference.value)

  /**
   * Shows the page of a description. It begins with the text if that has errors or unsaved changes.
   * @param opening resolves to whether `ownSystems` has opened one
   * @param isNew it may be a draft, which begins with what it couldn't know
   */
  async function openOwn(opening: Promise<boolean>, isNew = false): Promise<void> {
    if (!(await opening)) return
    chosen.value = null
    const { isValid, isChanged, problems } = ownSystems
    tab.value = !isValid || isChanged ? 'description' : isNew && problems.length > 0 ? 'requests' : 'map'
    navigation.go('systems')
  }

  function openBuiltIn(wanted: string): void {
    showList()
    chosen.value = wanted
    tab.value = 'map'
  }

  function showList(): void {
    ownSystems.close()
    chosen.value = null
    navigation.go('systems')
  }

  return { builtIns, builtIn, name, reference, description, needsRequests, tab, shows, openOwn, openBuiltIn, showList }
})
