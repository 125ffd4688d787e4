/** Drafts the texts of a postmortem. A draft says only what was seen, and names no cause for a recovery. */
import { drillWords, grammar, texts } from '../../languages'
import { translated } from '../../languages/translated'
import { isAdded } from '../../plan/templates/drill-actions'
import { type ActionObservation, observationsOf, type Aftereffect, WATCHED_MS } from '../../run/drills/aftereffects'
import { type Debrief, entriesOf } from '../../run/drills/drill'
import { type ServiceHistory, totalOf } from '../../run/drills/outages'
import type { WrittenPart } from '../../run/drills/postmortem'
import { worstSeverity } from '../../run/drills/teamwork'
import { duration, moment, roughShare } from '../words/numbers'
import { actionName, faultText, roughly, tenths } from './words'

const say = texts.postmortems.draft

const HELPFUL: readonly Aftereffect['kind'][] = ['recovered', 'better']

/** Returns plain texts. A line that begins with "- " is an item of a list. */
export function draftOf(drill: Debrief, history: ServiceHistory): Record<WrittenPart, string> {
  if (drill.void?.kind === 'early') return { summary: say.early, causes: '', detection: '', helped: '', unhelpful: '' }
  // If the lab failed, what followed an action may be the lab's doing.
  const observations = drill.void ? [] : observationsOf(drill, history)
  const helpful = observations.filter(({ seen }) => HELPFUL.includes(seen.kind))
  const refused = entriesOf(drill.entries, 'action').flatMap((entry) =>
    entry.refused === null ? [] : say.refused(actionName(entry), translated(entry.refused)),
  )
  return {
    summary: summary(drill, history),
    causes: causes(drill, history),
    detection: '',
    helped: items(helpful.map(observationText)),
    unhelpful: items([...observations.filter((one) => !helpful.includes(one)).map(observationText), ...refused]),
  }
}

const items = (lines: readonly string[]): string => lines.map((line) => `- ${line}`).join('\n')

function summary(drill: Debrief, history: ServiceHistory): string {
  const { impact, outages, recoveryMs } = history
  const declaredMs = entriesOf(drill.entries, 'declared')[0]?.atMs
  const severity = worstSeverity(drill)
  const rated = severity === null ? [] : [say.severity(severity)]
  const service = translated(drill.service)
  if (impact === null)
    return grammar.sentences([
      say.calm(service),
      ...violationTexts(history),
      declaredMs === undefined ? say.notDeclared : say.declared,
      ...rated,
    ])
  const { due, bad } = totalOf(history.affectedRequests)
  return grammar.sentences([
    say.affected(service, roughly(history.affectedMs), outages.length),
    say.bad(bad, due, roughShare(bad / due), history.violations.length > 0),
    ...violationTexts(history),
    declaredMs === undefined
      ? say.notDeclared
      : declaredMs < impact.fromMs
        ? say.declaredBefore
        : say.declaredAfter(roughly(declaredMs - impact.fromMs)),
    ...rated,
    recoveryMs === null ? say.notRecovered : say.recovered(roughly(recoveryMs)),
  ])
}

/** Data can be wrong while every request is good. */
export const violationTexts = ({ violations }: ServiceHistory): string[] =>
  violations.map(({ check, count }) => say.violated(check, count))

/** The author's text knows nothing of the faults that a game master has added, so it then comes after them. */
function causes({ cause }: Debrief, { faults }: ServiceHistory): string {
  const injected = faults
    .toSorted((a, b) => Number(b.isFelt) - Number(a.isFelt))
    .map((fault) =>
      (fault.isFelt ? say.fault : drillWords.added.unfelt)(faultText(fault), moment(tenths(fault.fromMs))),
    )
  const written = cause === null ? '' : translated(cause)
  const parts = faults.some(({ id }) => isAdded(id))
    ? [items(injected), written && grammar.labelled(drillWords.added.planned, written)]
    : [written, items(injected)]
  return parts.filter(Boolean).join('\n\n') || say.noFault
}

function observationText({ actions, seen, isCoincident, lasting, begun, ended }: ActionObservation): string {
  const quoted = (some: ActionObservation['actions']): string[] => some.map((one) => say.action(actionName(one)))
  const isChange = !['same', 'healthy', 'unseen'].includes(seen.kind)
  const besides = [
    ...(actions.length > 1 && isChange ? [say.together] : []),
    ...(lasting.length > 0 ? [say.lasting(quoted(lasting))] : []),
    ...(begun.length > 0 ? [say.begun(begun.map(faultText))] : []),
    ...(ended.length > 0 ? [say.ended(ended.map(faultText))] : []),
  ]
  const at = moment(tenths(seen.atMs))
  if (isCoincident) return grammar.sentences([say.recoveredAt(at), ...besides, say.uncredited])
  if (actions.length === 0) return grammar.sentences([say.unprompted(at, duration(WATCHED_MS)), ...besides])
  const named = grammar.and(actions.map((one) => say.actionAt(actionName(one), moment(tenths(one.atMs)))))
  const subject = actions.length === 1 ? named : say.lastOf(named)
  const after = roughly(seen.atMs - actions.at(-1)!.atMs)
  const sentence =
    'before' in seen
      ? say.changes[seen.kind](subject, after, roughShare(seen.before), roughShare(seen.after))
      : say.seen[seen.kind](subject, after)
  return grammar.sentences([sentence, ...besides])
}
