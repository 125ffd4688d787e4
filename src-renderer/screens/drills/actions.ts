/** The trainee's actions by what they need. */
import { type DrillAction, drillActions } from '@shared/plan/drill'

const all = Object.keys(drillActions) as DrillAction[]

/** Returns the actions on a single node, or those on all clients or the whole cluster. */
export const actionsOn = (what: 'node' | 'service'): DrillAction[] =>
  all.filter((action) => (drillActions[action].on === 'node') === (what === 'node'))
