/** What happens in a drill, and its debrief. Times `*Ms` count from load start. */
import { z } from 'zod'
import type { Text } from '../../languages/text'
import type { Capability } from '../../plan/capabilities'
import { drillActions, isAdded } from '../../plan/templates/drill-actions'
import { causes, type DrillCause, drillCauses } from '../../vocabulary/diagnosis'
import {
  type DrillAction,
  type DrillPart,
  type DrillView,
  drillViews,
  serviceCauses,
  type Severity,
  type SignalKind,
} from '../../vocabulary/drills'
import type { Evidence, Incident } from '../figures/diagnosis'
import { type Roles, roles, severity, typedText } from './game-day'

/** A game master can add faults to a scenario that already has two. */
export const CAUSES_MAX = 4

/**
 * What the trainee believes: what is wrong, and where. No causes = nothing is wrong. Among services, `nodes` can also
 * name a service, or a link such as `web->db`.
 */
export const hypothesis = z.object({
  causes: z
    .array(z.object({ cause: z.enum(drillCauses), nodes: z.array(z.string().max(100)).max(50) }))
    .max(CAUSES_MAX),
  text: z.string().max(500),
})
export type Hypothesis = z.infer<typeof hypothesis>

/** Services have links with calls, and deployments, but no metrics that Faultline knows. */
export const drillViewsFor = (capabilities: readonly Capability[]): DrillView[] =>
  drillViews.filter((at) => (capabilities.includes('services') ? at !== 'metrics' : at !== 'calls' && at !== 'changes'))

/** Returns the causes that a trainee can choose from. */
export const causesFor = (capabilities: readonly Capability[]): readonly DrillCause[] =>
  capabilities.includes('services')
    ? serviceCauses
    : causes.filter((one) => one !== 'error-answers' && one !== 'no-answer')

export const drillAction = z.enum(Object.keys(drillActions) as [DrillAction, ...DrillAction[]])

/** A move of the trainee. */
export const drillMove = z.discriminatedUnion('kind', [
  /** the players know what normal looks like */
  z.object({ kind: z.literal('ready') }),
  z.object({ kind: z.literal('declare') }),
  z.object({ kind: z.literal('hypothesis'), hypothesis }),
  /** `node`: the subject of the action, which need not be a node; '' if it takes none */
  z.object({ kind: z.literal('act'), action: drillAction, node: z.string().max(200) }),
  /** ends an action that lasts */
  z.object({ kind: z.literal('end-action'), id: z.string().max(100) }),
  /** `node`: whose metrics, status or log; null = the others */
  z.object({ kind: z.literal('look'), at: z.enum(drillViews), node: z.string().max(40).nullable() }),
  z.object({ kind: z.literal('hint') }),
  z.object({ kind: z.literal('roles'), roles }),
  z.object({ kind: z.literal('severity'), severity }),
  z.object({ kind: z.literal('status'), text: typedText }),
  /** ends the drill; the debrief follows */
  z.object({ kind: z.literal('finish') }),
])
export type DrillMove = z.infer<typeof drillMove>

/**
 * Damage in user-seconds: each request that was not good, in a second outside the objective, is one user who waited for
 * a second.
 */
export const drillReference = z.object({
  /** of the measured drill */
  seed: z.number().int().min(0),
  /** nobody acts */
  unattended: z.number().min(0),
  /** the remedy is applied at once; null = the drill names none */
  byTheBook: z.number().min(0).nullable(),
  /** when the objective was first missed, and when the first page fired, both since the first fault; null = never */
  visibleMs: z.number().nullable(),
  pageMs: z.number().nullable(),
})
export type DrillReference = z.infer<typeof drillReference>

/** An entry of a drill's record. */
export type DrillEntry =
  | {
      what: 'begun'
      drill: string
      service: string
      level: number
      /** as the plan's text has it, without the wait for the players */
      onsetMs: number | null
      reference: DrillReference | null
      isGameDay?: true
    }
  | { what: 'ready' }
  | { what: 'message'; from: string; text: string }
  | { what: 'declared' }
  | { what: 'hypothesis'; hypothesis: Hypothesis }
  /** `id` of its fault; `node`: its subject; `refused`: why it could not be carried out */
  | { what: 'action'; id: string; action: DrillAction; node: string; refused: Text | null }
  | { what: 'action-ended'; id: string }
  | { what: 'look'; at: DrillView; node: string | null }
  | { what: 'hint'; number: number; text: Text }
  | { what: 'roles'; roles: Roles }
  | { what: 'severity'; severity: Severity }
  /** what the team told the others */
  | { what: 'status'; text: string }
  /** of the game master; the team sees it only in the debrief */
  | { what: 'note'; text: string }
  /** held: the service has been within its objective for a while after the incident */
  | { what: 'over'; why: 'held' | 'time' | 'trainee' | 'master' }

/** An entry of one kind, with its time. */
export type DrillLogEntry<W extends DrillEntry['what']> = Extract<DrillEntry, { what: W }> & { atMs: number }

export const entriesOf = <W extends DrillEntry['what']>(entries: Debrief['entries'], what: W): DrillLogEntry<W>[] =>
  entries.filter((entry) => entry.what === what) as DrillLogEntry<W>[]

/** what each hint costs */
export const HINT_POINTS = 5

/** Points of one part. `earned` can be negative; null = it can't be judged, and doesn't count. */
export interface PartScore {
  part: DrillPart
  earned: number | null
  of: number
}

/** When something could first be noticed, and where. */
export interface Signal {
  atMs: number
  kind: SignalKind
  /** node, alert or check; '' = the kind is enough */
  text: Text
  /** only for the kind `evidence` */
  evidence?: Evidence
}

/** Returns when the incident began: with the first fault, unless users felt only those that a game master added. */
export function incidentFromMs({ truth, onsetMs }: Pick<Debrief, 'truth' | 'onsetMs'>): number {
  const felt = truth.filter(({ isFelt }) => isFelt)
  const isOnlyAdded = felt.length > 0 && felt.every(({ id }) => isAdded(id))
  return isOnlyAdded ? Math.min(...felt.map(({ fromMs }) => fromMs)) : (onsetMs ?? 0)
}

/** Returns when a trainee could first know that users are affected. Of harm to data, only their messages tell. */
export function firstSignMs(drill: Pick<Debrief, 'entries' | 'signals' | 'truth' | 'onsetMs'>): number | undefined {
  const { entries, signals } = drill
  const harmMs = signals.find(({ kind }) => kind === 'harm')?.atMs
  const signs = [
    ...signals.filter(({ kind }) => kind === 'requests' || kind === 'page'),
    ...entriesOf(entries, 'message').filter(({ atMs }) => atMs >= (harmMs ?? Infinity)),
  ]
  const firstMs = signs.length > 0 ? Math.min(...signs.map(({ atMs }) => atMs)) : harmMs
  return firstMs === undefined ? undefined : Math.max(firstMs, incidentFromMs(drill))
}

/** Returns the time from the first visible sign to the declaration; null = either is missing. */
export function declaredAfterMs(drill: Debrief): number | null {
  const visibleMs = firstSignMs(drill)
  const declaredMs = drill.entries.find(({ what }) => what === 'declared')?.atMs
  return visibleMs === undefined || declaredMs === undefined ? null : Math.max(0, Math.round(declaredMs - visibleMs))
}

/** A right diagnosis. Without `nodes`, any place is right. */
export type RightDiagnosis = Hypothesis['causes'][number]

/**
 * Returns the cause with which an answer is compared: the answer itself if it looks the same as the fault. No fault
 * makes clients stay with a former leader, so if they did, that answer stands for the faults that led to it.
 */
export function meantCause(
  said: DrillCause,
  { cause, alike = [] }: Debrief['truth'][number],
  incidents: readonly Incident[],
): DrillCause | null {
  const isStuck = incidents.some(({ findings }) => findings.some((found) => found.cause === 'stuck-clients'))
  return alike.includes(said) || (isStuck && said === 'stuck-clients') ? said : cause
}

/** A drill counts if a disturbance can have changed its total by at most this. */
export const UNCERTAIN_POINTS_MAX = 5

/**
 * Returns why the two runs of a reference can't be used; null = they can. A disturbance may leave a tenth of the
 * avoidable damage uncertain, which is 4 points, or as much as the users of two seconds.
 *
 * @param tolerated a reason for a void run that doesn't count here
 */
export function whyNoReference(
  unattended: Debrief,
  byTheBook: Debrief | null,
  ratePerS: number,
  tolerated: Text,
): Text | null {
  const runs = byTheBook ? [unattended, byTheBook] : [unattended]
  const failures = runs.flatMap((run) => (run.void?.kind === 'lab' ? [run.void.reason] : []))
  const disturbances = runs.flatMap((run) => run.disturbance ?? []).sort((a, b) => b.damage - a.damage)
  const uncertain = disturbances.reduce((sum, { damage }) => sum + damage, 0)
  const avoidable = unattended.damage.trainee - (byTheBook?.damage.trainee ?? 0)
  const isUncertain = uncertain > Math.max(avoidable / 10, 2 * ratePerS)
  return (
    failures.find((reason) => String(reason) !== String(tolerated)) ?? (isUncertain ? disturbances[0]!.reason : null)
  )
}

/** The key figures of a drill, for lists. */
export const drillFigures = z.object({
  drill: z.string(),
  /** null = the drill is void */
  points: z.number().nullable(),
  /** from the first visible sign to the declaration; null = nothing was declared, or there was nothing to see */
  declared_ms: z.number().nullable(),
  /** present if a team played it */
  game_day: z.literal(true).optional(),
})
export type DrillFigures = z.infer<typeof drillFigures>

/** The result of a drill. */
export interface Debrief {
  drill: string
  service: string
  level: number
  /** present if a team played it with a game master */
  isGameDay?: true
  /** the first fault; null = nothing happened */
  onsetMs: number | null
  /** end of the incident: the service had held, time was up, or the trainee ended it */
  overMs: number
  why: Extract<DrillEntry, { what: 'over' }>['why'] | null
  /** what really happened; empty = nothing that clients could feel */
  truth: {
    id: string
    fault: string
    cause: DrillCause | null
    /** other causes that look the same with a trainee's tools */
    alike?: DrillCause[]
    /** as in a hypothesis */
    nodes: string[]
    fromMs: number
    toMs: number
    isFelt: boolean
  }[]
  /** those of the drill's author. Each is as right as the causes of all planned faults together */
  answers?: RightDiagnosis[]
  signals: Signal[]
  /** everything that the trainee was told and did, oldest first */
  entries: (DrillEntry & { atMs: number })[]
  damage: {
    trainee: number
    reference: DrillReference | null
    /** the requests whose data was stored, and lost later; absent = none */
    lost?: number
    /** present if the trainee ended the drill while users were affected, or before that could show */
    isUnfinished?: true
  }
  /** present if the lab disturbed the run: by how much its delays can have changed the damage and the total */
  disturbance?: { reason: Text; damage: number; points: number }
  parts: PartScore[]
  /** 0…100, or below zero; null = the drill is void */
  total: number | null
  /**
   * why it is void: the lab failed, or the trainee ended the drill before anything could happen. The truth is then left
   * out
   */
  void: { kind: 'lab'; reason: Text } | { kind: 'early' } | null
  /** as the author wrote them: they know nothing of the faults that a game master has added */
  cause: string | null
  remedy: string | null
  lesson: string | null
}
