/** What an experiment of a check-up consists of, and what a family of experiments is given. */
import type { Message } from '@shared/languages/text'
import type { Plan, PlanNode } from '@shared/plan/plan'
import type { ExpectationResult, Report } from '@shared/run/report'
import type { Description } from '@shared/descriptions/description'
import type { PlanService } from '@shared/services/service'
import type { Timeouts } from '@shared/timeouts/timeouts'
import type { Written } from './metrics'

/** What an experiment tries, with how likely it is to find something. The lowest rank runs first. */
export const RANKS = {
  // One request at a time, without a load.
  timeouts: -2,
  'call-by-call': -1,
  control: 0,
  // Many links or services at once.
  together: 18,
  // A dependency, as its callers meet it.
  silent: 10,
  down: 20,
  slow: 30,
  failing: 40,
  'dead-connections': 32,
  stalled: 42,
  errors: 43,
  garbled: 44,
  'cut-short': 46,
  throttled: 47,
  fallback: 48,
  'just-in-time': 49,
  outage: 51,
  'too-late': 53,
  prolonged: 54,
  // More load than usual.
  spike: 56,
  'spike-with-errors': 57,
  'spike-with-delays': 58,
  // The processes of a service.
  deployment: 22,
  'start-without': 32,
  bounce: 42,
  'replica-dies': 45,
  'replica-frozen': 46,
  'replica-slow': 47,
  'store-power-cut': 55,
  // The members of a cluster.
  'power-cut': 15,
  'member-dies': 25,
  'member-cut-off': 35,
  'member-frozen': 50,
  'member-slow': 55,
  'rolling-restart': 60,
} as const
export type ExperimentKind = keyof typeof RANKS

/** How much of the service users can expect while the fault lasts. */
export type Demand =
  /** all of it, because there is no fault */
  | { kind: 'steady' }
  /** all of it after a short outage, because other nodes can take over */
  | { kind: 'failover' }
  /** several short outages at most */
  | { kind: 'rolling' }
  /** the requests that don't need this service, and a quick error for the others. `isCut`: no call reaches it */
  | { kind: 'dependency'; service: string; isCut: boolean }
  /** nothing for a moment; what counts is how a process stops, and how it returns */
  | { kind: 'restart' }
  /** nothing, because nothing is left that could serve */
  | { kind: 'return' }
  /** nothing, because the fault asks too much, as an overload does. Only the recovery counts */
  | { kind: 'recovery' }

/** The keys of a fault in a timeline, without its id and its times. */
export type FaultKeys = { fault: string; target: string } & Partial<Record<string, string>>

/** An entry in the timeline of an experiment. */
export interface ExperimentFault {
  /** The judged entry has the id of its experiment. */
  id: string
  keys: FaultKeys
  /** since the start of the phase `faults`; absent = 0 */
  atMs?: number
  /** absent = it ends with the judged entry, which lasts for the length of the experiment */
  forMs?: number
  /** without `forMs`: it ends this long before the judged entry */
  endsEarlyMs?: number
}

export type TimedEntry = Required<Omit<ExperimentFault, 'endsEarlyMs'>>

export type GroupId = `all-${'apis-failing' | 'stores-failing' | 'dead-connections' | 'outage' | 'restart'}`

export interface Membership {
  id: GroupId
  /** the links that the group breaks for the member */
  links: string[]
  /** the requests that may fail with its service although they don't use it. The group has to judge one of them */
  exposed?: string[]
  /** its service has to get ready while its link refuses connections */
  mustNotWait?: boolean
}

export interface Experiment {
  id: string
  name: Message
  kind: ExperimentKind
  /** the service that is broken, or whose links are; null = none */
  service: string | null
  /** the only link that is broken; absent = none, or all that lead to the service */
  link?: string
  /** empty = there is no fault */
  entries: ExperimentFault[]
  demand: Demand
  /** the ids of the experiments from whose runs it follows; until those are over, it is a placeholder */
  after?: string[]
  /** It would tell nothing new, so it runs only if `--only` names it. Later runs may change this. */
  onlyIfNamed?: boolean
  /** Returns how long the judged fault lasts, in ms. */
  lengthMs(basis: Basis): number
  /** Returns the expectations of its plan. The first one that names a fault must name the judged one. */
  expect(trial: TimedExperiment): Written[]
  /** Returns values that its plan has instead of the usual ones, by their paths. */
  values?(trial: TimedExperiment): Record<string, string>
  /** Returns why a run without a finding has not put the system to the test; null = it has. */
  whyUnmet?(report: Report): Message | null
  /** Single requests judge the requests that meet its fault. Unless it is named, it judges only the others, and what lasts. */
  isMeasured?: boolean
  /** the group that stands in for it. It runs if the group points at it */
  group?: Membership | undefined
  /** absent = that of its kind */
  rank?: number | undefined
  /** only for a group: the ids of the experiments that it stands in for */
  members?: string[]
  /** only for a group: its records have blamed the links of several members, so it keeps its finding and confirms it */
  blamesMembers?: boolean
  /** Returns its whole plan, if that has no load and no timeline. */
  planText?(basis: Basis): string
  /** the service or node that the fault takes away, if it has no other replica */
  onlyReplica?: string
  /** only for a group: the services without another replica to which users send requests, and which it takes away */
  singlePoints?: string[]
  /** the links without which no request can meet the fault; absent = that doesn't depend on links */
  links?: string[]
}

/** What the plans of all experiments are made from. */
export interface Basis {
  text: string
  plan: Plan
  description: Description | null
  /** how long a fault on a node lasts */
  faultMs: number
  /** the run without a fault; null = there is none yet */
  control: Report | null
  /** what single requests have shown about each call; null = that is not known */
  timeouts: Timeouts | null
  /** the time for the whole check-up; absent = it has no limit */
  budgetMs?: number | undefined
  /** true if the check-up passes only with a finished search call by call */
  isStrict?: boolean | undefined
}

/** An experiment whose times are settled. */
export interface TimedExperiment extends Basis {
  /** the id of the judged fault */
  fault: string
  lengthMs: number
  /** how long the system may take to recover */
  returnMs: number
}

/** What the runs of a check-up have shown so far. */
export interface EarlierResults {
  /** the run without a fault; null = there is none yet */
  control: Report | null
  /** what single requests have shown about each call; null = that is not known, or not yet */
  timeouts: Timeouts | null
  /** the usable runs by the id of their experiment: those on fresh systems first, and then the oldest */
  runs: ReadonlyMap<string, readonly Report[]>
  /** Returns the links on which a run shows a weakness; absent = runs are not diagnosed. */
  blamedIn?(report: Report, experiment: Experiment): Blame[]
}

export interface Blame {
  link: string
  /** the missed expectations of the run that the weakness explains */
  symptoms: ExpectationResult[]
  /** the requests that fail of it */
  requests: string[]
}

export const NOTHING_SEEN: EarlierResults = { control: null, timeouts: null, runs: new Map() }

/** The id of the run that measures `EarlierResults.timeouts`, for `after`. */
export const TIMEOUTS_ID = 'timeouts'

/** A service with its place in the system. */
export interface Subject {
  plan: Plan
  service: PlanService
  /** without spare ones */
  nodes: PlanNode[]
  /** the links that lead to it */
  inbound: string[]
  /** whether users send requests to it */
  isEntry: boolean
  /** `Experiment.links` for a fault on its nodes */
  ofNodes: Pick<Experiment, 'links'>
}

/** Returns the experiments of one family on a service. An id must mean the same plan once it has been returned. */
export type Family = (subject: Subject, seen: EarlierResults) => Experiment[]

/** Returns the id and the timeline of an experiment with one fault. */
export const single = (id: string, keys: FaultKeys): Pick<Experiment, 'id' | 'entries'> => ({
  id,
  entries: [{ id, keys }],
})

/** Returns the keys of the judged fault; null = the experiment has no fault. */
export const judgedKeys = ({ id, entries }: Pick<Experiment, 'id' | 'entries'>): FaultKeys | null =>
  entries.find((entry) => entry.id === id)?.keys ?? null

export const experimentRank = ({ kind, rank }: Experiment): number => rank ?? RANKS[kind]

/** Returns the service that the requests have to do without; null = the experiment is of another kind. */
export const missingIn = ({ demand }: Experiment): string | null =>
  demand.kind === 'dependency' ? demand.service : null

/** Whether an experiment breaks one dependency in one of the ways that every system gets, under the usual load. */
export const isPlain = ({ kind, demand }: Experiment): boolean =>
  demand.kind === 'dependency' && ['down', 'silent', 'slow', 'failing', 'power-cut'].includes(kind)

/** Returns an experiment as the id of a weakness names it. How high a spike was depends on the computer. */
export const placeIn = ({ id, kind }: Experiment): string => (kind === 'spike' ? kind : id)
