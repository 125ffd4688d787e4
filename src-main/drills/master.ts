/** The game master's part of a game day: the truth, and moves that the team can't make. */
import type { DrillScenario, MasterView } from '@shared/api/drills'
import { FaultlineError } from '@shared/failure'
import { message } from '@shared/languages/message'
import { shortText } from '@shared/plan/faults/configured'
import { parsePlan } from '@shared/plan/parse'
import type { Plan } from '@shared/plan/plan'
import { drillSectionOf } from '@shared/plan/templates/drill'
import { ADDED_ID, isAction, isAdded } from '@shared/plan/templates/drill-actions'
import { hintsFor } from '@shared/result/words/drill-words'
import type { MasterMove } from '@shared/run/drills/game-day'
import { systemsFrom } from '../applications/loading/read-system'
import type { FaultState } from '../faults/active-fault'
import { bundledDrills } from './library'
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

/** Returns the drills that ship with their truth, by level. */
export function listScenarios(): DrillScenario[] {
  const systems = systemsFrom('.')
  const scenarios = bundledDrills().found.map(({ brief, text }) => {
    const plan = parsePlan(text, systems).plan!
    const { cause, remedy, lesson, messages } = drillSectionOf(plan)
    return {
      brief,
      title: plan.title,
      cause,
      remedy,
      lesson,
      faults: plannedFaults(plan),
      hints: hintsFor(plan),
      messages,
    }
  })
  return scenarios.toSorted((a, b) => a.brief.level - b.brief.level)
}

const plannedFaults = ({ timeline }: Plan): ShownFault[] =>
  timeline.map(({ id, fault, target, values }) => ({
    ...{ id, fault, label: shortText(fault, values), targets: [target.text] },
    ...{ state: 'planned', reason: '', fromMs: null, isAdded: false },
  }))

function faultsOf({ run, plan }: DrillSession): ShownFault[] {
  if (!run.timedPlan) return plannedFaults(plan)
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
