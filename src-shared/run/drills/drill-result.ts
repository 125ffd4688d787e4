/**
 * The result of a drill as a file that a trainee hands back. It has the figures of the debrief, and no records. Files
 * come from other people, so every value has a bound, and texts lose their control characters.
 */
import { z } from 'zod'
import { drillCauses } from '../../vocabulary/diagnosis'
import { declarations, drillParts } from '../../vocabulary/drills'
import { isRightFor } from '../figures/diagnosis'
import type { ReportModel } from '../report'
import { CAUSES_MAX, type Debrief, declaredAfterMs, incidentFromMs, meantCause } from './drill'

export const RESULT_VERSION = 1
export const RESULT_EXTENSION = 'drill-result'
export const RESULT_BYTES_MAX = 64 * 1024
export const NAME_LENGTH_MAX = 60
const FAILURES_MAX = 100

/** These would control a terminal, or reverse the direction of the text around them. */
const SPACES_AND_CONTROLS = /[\s\p{Cc}\p{Bidi_Control}]+/gu

const line = (lengthMax: number) =>
  z
    .string()
    .max(lengthMax)
    .overwrite((text) => text.replace(SPACES_AND_CONTROLS, ' ').trim())
const amount = z.number().min(0).max(1e9)
const points = z.number().int().min(-1_000).max(100)

export const traineeName = line(NAME_LENGTH_MAX).regex(/[^\p{C}\p{Z}\p{Default_Ignorable_Code_Point}]/u)

export const drillResult = z.object({
  faultlineDrillResult: z.literal(RESULT_VERSION),
  trainee: traineeName,
  /** identifies the attempt */
  run: z.string().regex(/^\d{8}-\d{6}-\w{4}$/),
  started: z.iso.datetime(),
  drill: z.object({ id: line(128).min(1), service: line(60), level: z.number().int().min(1).max(4) }),
  /** null = the drill is void */
  points: points.nullable(),
  /** null = the part can't be judged */
  parts: z.record(z.enum(drillParts), points.nullable()),
  /**
   * - `declared`, `missed`: users were affected
   * - `false-alarm`: declared without affected users, or before the incident
   * - `calm`: rightly not declared
   */
  declaration: z.enum(declarations),
  /** from the first visible sign; null unless it was `declared` */
  declared_ms: amount.nullable(),
  /** the faults that users felt, and whether the last hypothesis named their cause; null = no cause fits */
  failures: z.array(z.object({ cause: z.enum(drillCauses).nullable(), named: z.boolean() })).max(FAILURES_MAX),
  /** the last hypothesis; no causes = nothing is wrong; null = there was none */
  suspected: z.object({ causes: z.array(z.enum(drillCauses)).max(CAUSES_MAX), text: line(500) }).nullable(),
  /** in user-seconds; `unattended` is null if it was not measured */
  damage: z.object({ trainee: amount, unattended: amount.nullable() }),
  hints: z.number().int().min(0).max(100),
})
export type DrillResult = z.infer<typeof drillResult>

/** Returns what a trainee hands back of a debrief. That of a void drill doesn't tell what failed. */
export function drillResultOf(
  drill: Debrief,
  { report, startedAt, diagnosis }: Pick<ReportModel, 'startedAt' | 'diagnosis'> & { report: { run: string } },
  trainee: string,
): DrillResult {
  const hypothesis = drill.entries.findLast((entry) => entry.what === 'hypothesis')?.hypothesis
  const suspected = hypothesis?.causes.map(({ cause }) => cause) ?? []
  const felt = drill.truth.filter(({ isFelt }) => isFelt && drill.total !== null)
  const answers = drill.answers?.map(({ cause }) => cause) ?? []
  const declaration = declarationOf(drill, felt.length > 0)
  return drillResult.parse({
    faultlineDrillResult: RESULT_VERSION,
    trainee,
    run: report.run,
    started: startedAt,
    drill: { id: drill.drill, service: drill.service, level: drill.level },
    points: drill.total,
    parts: Object.fromEntries(drill.parts.map(({ part, earned }) => [part, earned])) as DrillResult['parts'],
    declaration,
    declared_ms: declaration === 'declared' ? declaredAfterMs(drill) : null,
    // An author's first answer names the problem, which the faults may only have triggered.
    failures: felt.slice(0, FAILURES_MAX).map((fault) => ({
      cause: answers[0] ?? fault.cause,
      named: suspected.some((said) =>
        [meantCause(said, fault, diagnosis?.incidents ?? []), ...answers].some((right) => isRightFor(said, right)),
      ),
    })),
    suspected: hypothesis ? { causes: suspected.slice(0, CAUSES_MAX), text: hypothesis.text } : null,
    damage: { trainee: drill.damage.trainee, unattended: drill.damage.reference?.unattended ?? null },
    hints: drill.entries.filter(({ what }) => what === 'hint').length,
  } satisfies DrillResult)
}

export function declarationOf(drill: Debrief, isFelt: boolean): DrillResult['declaration'] {
  const declared = drill.entries.find(({ what }) => what === 'declared')
  if (!declared) return isFelt ? 'missed' : 'calm'
  return isFelt && declared.atMs >= incidentFromMs(drill) ? 'declared' : 'false-alarm'
}
