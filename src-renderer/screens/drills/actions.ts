/** The trainee's actions by what they act on. */
import type { Capability } from '@shared/plan/capabilities'
import { type Action, actionsFor, drillActions } from '@shared/plan/templates/drill-actions'
import { actionHelp } from '@shared/result/words/drill-words'
import type { DrillBrief } from '@shared/run/drills/live'
import type { DrillAction } from '@shared/vocabulary/drills'

export const actionsOn = (what: Action['on'], capabilities: readonly Capability[] = []): DrillAction[] =>
  actionsFor(capabilities).filter((action) => drillActions[action].on === what)

export const helpOfAction = (action: DrillAction, drill: DrillBrief | undefined): string =>
  actionHelp(action, Boolean(drill?.services))
