/** Describes a drill's entries, and derives hints for drills without hints of their own. */
import { drillWords, grammar, texts as allTexts, words } from '../../languages'
import { message } from '../../languages/message'
import type { Text } from '../../languages/text'
import { translated } from '../../languages/translated'
import { has } from '../../plan/capabilities'
import { faultOf } from '../../plan/faults'
import type { Plan } from '../../plan/plan'
import { hiddenFaults } from '../../plan/templates/drill'
import type { DrillEntry, Hypothesis } from '../../run/drills/drill'
import { roleNames } from '../../run/drills/game-day'
import type { DrillAction } from '../../vocabulary/drills'

const { entries } = drillWords.story
const { drills: ofWindow } = allTexts.window
const { hints } = message.debriefs

/**
 * Returns the hints of a drill, from vague to clear. Without hints of its own, they are derived from its first fault.
 */
export function hintsFor(plan: Plan): Text[] {
  if (plan.drill && plan.drill.hints.length > 0) return plan.drill.hints
  const first = hiddenFaults(plan)[0]
  if (!first) return [hints.calm]
  const { family, help } = faultOf(first.fault)
  const where = has(plan, 'services') ? hints.amongServices : hints.where
  return [where[family], hints.what(help), hints.target(first.target.text)]
}

/** Returns what an action does. */
export const actionHelp = (action: DrillAction, isOfServices: boolean): string =>
  action === 'isolate' && isOfServices ? ofWindow.ofServices.isolate : ofWindow.actionHelp[action]

const texts: { [W in DrillEntry['what']]: (entry: Extract<DrillEntry, { what: W }>) => string | null } = {
  begun: () => null,
  message: ({ from, text }) => entries.message(translated(from), translated(text)),
  ready: () => entries.ready,
  declared: () => entries.declared,
  hypothesis: ({ hypothesis }) =>
    hypothesis.causes.length === 0
      ? entries.nothingWrong
      : entries.hypothesis(hypothesisText(hypothesis), hypothesis.text),
  action: ({ action, node, refused }) =>
    entries.action(drillWords.actions[action], node, refused && translated(refused)),
  'action-ended': () => entries.actionEnded,
  look: ({ at, node }) => entries.look(drillWords.looks[at], node),
  hint: ({ text }) => entries.hint(translated(text)),
  roles: ({ roles }) =>
    entries.roles(
      roleNames.flatMap((role) => (roles[role] ? grammar.labelled(drillWords.roles[role], roles[role]) : [])),
    ),
  severity: ({ severity }) => entries.severity(severity),
  status: ({ text }) => entries.status(text),
  note: ({ text }) => entries.note(text),
  over: () => null,
}

/** Returns what the trainee was told or did; null for the frame of the drill. */
export const entryText = (entry: DrillEntry): string | null => texts[entry.what](entry as never)

export const hypothesisText = ({ causes }: Hypothesis): string =>
  causes
    .map(({ cause, nodes }) =>
      nodes.length === 0
        ? words.diagnosis.causes[cause]
        : drillWords.on(words.diagnosis.causes[cause], grammar.and(nodes)),
    )
    .join(', ')
