/** The entries of a menu that turn a plan or a run into a drill. */
import type { DrillSource } from '@shared/api/drills'
import { t } from '../i18n'
import { drills } from '../stores/drills'
import { live } from '../stores/live'
import type { MenuItem } from './MenuBox.vue'

/** @param source returns null if the plan can't be read */
export function drillItems(source: () => Promise<DrillSource | null>): MenuItem[] {
  const use = async (action: (source: DrillSource) => Promise<void>): Promise<void> => {
    const found = await source()
    if (found) await action(found)
  }
  return [
    { text: t.drills.playThis, isApart: true, isDisabled: !live.canStart, run: () => void use(drills.start) },
    {
      text: t.gameDay.start,
      isDisabled: !live.canStart,
      run: () => void use((found) => drills.start(found, { isGameDay: true })),
    },
    { text: t.drills.sealThis, run: () => void use(drills.seal) },
  ]
}
