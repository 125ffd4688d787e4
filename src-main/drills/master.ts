/** The game master's part of a game day: the truth, and moves that the team can't make. */
import type { MasterView } from '@shared/api/drills'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { shortText } from '@shared/plan/faults/configured'
import { ADDED_ID, isAction, isAdded } from '@shared/plan/templates/drill-actions'
import type { MasterMove } from '@shared/run/drills/game-day'
import type { FaultState } from '../faults/active-fault'
import type { DrillSession } from './session'

type ShownFault = MasterView['faults'][number]

const STATES: Record<FaultState, ShownFault['state']> = {
  planned: 'planned',
  applying: 'active',
  active: 'active',
  undoing: 'over',
  gone: 'over',
  failed: 'failed',
}

export function masterViewOf(session: DrillSession): MasterView {
  const { title, section, isStarted, hintsLeft, messagesLeft, entries } = session
  const { cause, remedy, lesson } = section
  const faults = faultsOf(session)
  return { title, cause, remedy, lesson, isStarted, faults, hints: hintsLeft, messages: messagesLeft, entries }
}

function faultsOf({ run, plan }: DrillSession): ShownFault[] {
  if (!run.timedPlan)
    return plan.timeline.map(({ id, fault, target, values }) => ({
      ...{ id, fault, label: shortText(fault, values), targets: [target.text] },
      ...{ state: 'planned', reason: '', fromMs: null, isAdded: false },
    }))
  return run.faults
    .filter(({ active }) => !isAction(active.spec.id))
    .map(({ active: { spec, targets, state, failure }, fromMs }) => ({
      ...{ id: spec.id, fault: spec.fault, label: shortText(spec.fault, spec.values), targets },
      ...{ state: STATES[state], reason: failure ?? '', fromMs, isAdded: isAdded(spec.id) },
    }))
}

/** @throws FaultlineError when the move is not possible */
export async function makeMasterMove(session: DrillSession, move: MasterMove): Promise<void> {
  session.expectBegun()
  const { run } = session
  switch (move.kind) {
    case 'start':
      return session.start()
    case 'add-fault': {
      const { fault, target, values } = move
      if (!session.isStarted) throw new FaultlineError('usage', message.debriefs.errors.startFirst)
      return void (await run.inject({ fault, target, values }, ADDED_ID, 'faults'))
    }
    case 'end-fault':
      if (!isAdded(move.id)) throw new FaultlineError('not-found', message.lab.fault.notManual(move.id))
      return run.endFault(move.id)
    case 'message':
      return session.deliver(move)
    case 'hint':
      return void session.giveHint(move.text)
    case 'note':
      return session.record({ what: 'note', text: move.text })
    case 'finish':
      return session.endIncident('master')
  }
}
