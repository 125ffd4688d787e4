/** The trainee's actions by what they need. */
import type { DrillBrief } from '@shared/api/drills'
import type { Capability } from '@shared/plan/capabilities'
import { actionsFor, type DrillAction, drillActions } from '@shared/plan/templates/drill'
import { t } from '../../i18n'

/** Returns the actions on a single node, or those on all clients or the whole cluster. */
export const actionsOn = (what: 'node' | 'service', capabilities: readonly Capability[] = []): DrillAction[] =>
  actionsFor(capabilities).filter((action) => (drillActions[action].on === 'node') === (what === 'node'))

export const helpOf = (action: DrillAction, drill: DrillBrief | undefined): string =>
  action === 'isolate' && drill?.services ? t.drills.ofServices.isolate : t.drills.actionHelp[action]
