/**
 * Combines the results of a team. Whoever repeats a drill has read its debrief, so only each person's first attempt at
 * a drill says what they find unaided. The later ones show progress.
 */
import type { DrillCause } from '../../vocabulary/diagnosis'
import type { DrillResult } from './drill-result'
import { type GameDayResult, type HandedResult, isGameDayResult } from './game-day-result'

export const RESULTS_MAX = 2_000

export interface Team {
  /** by level, then by the name of the service */
  drills: DrillResult['drill'][]
  /** by name: the report ranks nobody */
  people: Person[]
  /** the most often missed first */
  failures: FailureTally[]
  /** oldest first. They are nobody's attempts */
  gameDays: GameDayResult[]
  /** attempts that don't count, and game days that ended before their incident */
  void: number
}

export interface Person {
  name: string
  /** those that count, oldest first */
  attempts: DrillResult[]
}

/** A cause in the first attempts. An attempt counts once for it, however many of its faults have this cause. */
export interface FailureTally {
  cause: DrillCause
  met: number
  undeclared: number
  /** who did not name it, once for each such attempt */
  missedBy: string[]
  /** the wrong causes that they named, each once */
  takenFor: DrillCause[]
}

/** Names that differ only in case or in the width of their letters are one person. */
export const personKey = (name: string): string => name.normalize('NFKC').toLowerCase()

/** @param results an attempt counts once; of several copies, the last one */
export function teamOf(results: readonly HandedResult[]): Team {
  const distinct = [...new Map(results.map((result) => [result.run, result])).values()]
  const gameDays = distinct
    .filter(isGameDayResult)
    .filter((day) => day.void !== 'early')
    .toSorted(byStart)
  const counting = distinct
    .filter((result): result is DrillResult => !isGameDayResult(result) && result.points !== null)
    .toSorted(byStart)
  const people = [...Map.groupBy(counting, ({ trainee }) => personKey(trainee)).values()]
    .map((attempts): Person => ({ name: attempts.at(-1)!.trainee, attempts }))
    .toSorted((a, b) => a.name.localeCompare(b.name))
  const drills = [...new Map(counting.map(({ drill }) => [drill.id, drill])).values()].toSorted(
    (a, b) => a.level - b.level || a.service.localeCompare(b.service),
  )
  const left = distinct.length - counting.length - gameDays.length
  return { drills, people, failures: failuresOf(people), gameDays, void: left }
}

/** Returns a person's attempts at each drill, by its id. */
export const byDrill = ({ attempts }: Person): Map<string, DrillResult[]> =>
  Map.groupBy(attempts, ({ drill }) => drill.id)

export const firstAttempts = (person: Person): DrillResult[] => [...byDrill(person).values()].map(([first]) => first!)

/** Returns the day of the newest result, such as `2026-11-23`, for the name of a report. */
export const newestDay = ({ people, gameDays }: Team): string =>
  [...people.flatMap(({ attempts }) => attempts), ...gameDays]
    .map(({ started }) => started.slice(0, 'YYYY-MM-DD'.length))
    .toSorted()
    .at(-1) ?? 'void'

const byStart = (a: HandedResult, b: HandedResult): number => a.started.localeCompare(b.started, 'en')

function failuresOf(people: readonly Person[]): FailureTally[] {
  const meetings = people.flatMap((person) =>
    firstAttempts(person).flatMap((attempt) =>
      [...Map.groupBy(attempt.failures, ({ cause }) => cause)].flatMap(([cause, faults]) =>
        cause === null ? [] : [{ cause, name: person.name, attempt, isNamed: faults.some(({ named }) => named) }],
      ),
    ),
  )
  return [...Map.groupBy(meetings, ({ cause }) => cause)]
    .map(([cause, met]): FailureTally => {
      const missed = met.filter(({ isNamed }) => !isNamed)
      return {
        cause,
        met: met.length,
        undeclared: met.filter(({ attempt }) => attempt.declaration === 'missed').length,
        missedBy: missed.map(({ name }) => name),
        takenFor: [...new Set(missed.flatMap(({ attempt }) => wrongCauses(attempt)))],
      }
    })
    .toSorted((a, b) => b.missedBy.length - a.missedBy.length || a.met - b.met)
}

const wrongCauses = ({ suspected, failures }: DrillResult): DrillCause[] =>
  (suspected?.causes ?? []).filter((said) => failures.every(({ cause }) => cause !== said))
