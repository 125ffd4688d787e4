/** The result of a game day as a file. It belongs to a team, so it has roles instead of a trainee, and no points. */
import { z } from 'zod'
import { declaredAfterMs, entriesOf } from './drill'
import { declarationOf, type DrillResult, drillResult, traineeName } from './drill-result'
import { roles, severity } from './game-day'
import { type DrillModel, ServiceHistory } from './outages'
import { holdersOf, worstSeverity } from './teamwork'

/** A version of Faultline without game days refuses this file, and doesn't take it for one person's attempt. */
export const GAME_DAY_VERSION = 2
const HOLDERS_MAX = 60

export const gameDayResult = z.object({
  faultlineDrillResult: z.literal(GAME_DAY_VERSION),
  ...drillResult.pick({ run: true, started: true, drill: true, declaration: true, declared_ms: true }).shape,
  /** everybody who had a role, also for a part of the time */
  team: z.array(z.object({ role: roles.keyof(), name: traineeName })).max(HOLDERS_MAX),
  /** why it is void: it ended before the incident, or the lab failed; null = it isn't */
  void: z.enum(['early', 'lab']).nullable(),
  /** `calm`: requests met the objective throughout */
  recovery: z.enum(['recovered', 'not-recovered', 'calm']),
  /** from the first sign to the end of the last outage; null unless it `recovered` */
  recovered_ms: drillResult.shape.declared_ms,
  /** the worst that was set; null = none */
  severity: severity.nullable(),
  updates: z.number().int().min(0).max(10_000),
})
export type GameDayResult = z.infer<typeof gameDayResult>

/** A file that was handed back, of either version. */
export const handedResult = z.discriminatedUnion('faultlineDrillResult', [drillResult, gameDayResult])
export type HandedResult = DrillResult | GameDayResult

export const isGameDayResult = (result: HandedResult): result is GameDayResult =>
  result.faultlineDrillResult === GAME_DAY_VERSION

export function gameDayResultOf(model: DrillModel): GameDayResult {
  const { drill, report, startedAt } = model
  const { impact, recoveryMs } = new ServiceHistory(model)
  const declaration = declarationOf(drill, impact !== null || drill.truth.some(({ isFelt }) => isFelt))
  return gameDayResult.parse({
    faultlineDrillResult: GAME_DAY_VERSION,
    run: report.run,
    started: startedAt,
    drill: { id: drill.drill, service: drill.service, level: drill.level },
    declaration,
    declared_ms: declaration === 'declared' ? declaredAfterMs(drill) : null,
    team: holdersOf(drill)
      .filter(({ name }) => traineeName.safeParse(name).success)
      .slice(-HOLDERS_MAX),
    void: drill.void?.kind ?? null,
    recovery: impact === null ? 'calm' : impact.isOver ? 'recovered' : 'not-recovered',
    recovered_ms: recoveryMs,
    severity: worstSeverity(drill),
    updates: entriesOf(drill.entries, 'status').length,
  } satisfies GameDayResult)
}
