/** What a check-up concludes from its rows: the weaknesses, what each request needs, and what was not examined. */
import type { BrokenCall } from '../call-by-call/effects'
import type { Acceptance } from '../descriptions/sections/accepted'
import type { Text } from '../languages/text'
import type { LoggedError } from '../logged-error'
import type { FindingKind, Reliance, WeaknessKind } from '../vocabulary/checkup'

export type { LoggedError }

/** One thing to fix. Several rows can show it, and one row can show several. */
export interface Weakness {
  /** its kind and its place, such as `long-wait:orders->payments`. It is the same in the next check-up */
  id: string
  /** the id that earlier versions gave it. They numbered further weaknesses with the same one: `ID:2`, `ID:3` */
  former_id?: string
  /** the ids that it has if another fault or experiment shows it. `accepted` may name any of them */
  other_ids?: string[]
  /** of call by call: the ids that a load would give to its damage. `accepted` may name one that fits no other weakness */
  ids_under_load?: string[]
  kind: WeaknessKind
  /** what is wrong, in a few words */
  title: Text
  /** what was seen: the requests, their error, and how the link behaved */
  sentence: Text
  /** what usually fixes it. This is general advice, which no run has tested; absent = there is none */
  advice?: Text
  /** its worst symptom; null = no promise was broken, as with a single point of failure */
  finding: FindingKind | null
  /** present if that symptom is `degraded`, and nearly all requests of a name failed */
  is_outage?: true
  /** whether a row has confirmed that symptom */
  confirmed: boolean
  /** `risk`: it may be harmless. `by-repeat`: only the user's repeat of a request without a key does it. Absent = neither */
  doubt?: 'risk' | 'by-repeat'
  /** the findings that it explains, the worst first. Each finding of a row belongs to at least one weakness */
  shown_by: { row: string; finding: FindingKind | null }[]
  /** the run that the sentence describes */
  run: string
  /** the names of the requests that suffered */
  requests: string[]
  /** their commonest error; absent = they had none */
  error?: string
  /** the link that is blamed, or else the one that was broken. In a system of services, this or `service` is present */
  link?: string
  /** the service or node that has to change. If nothing is blamed: the one that was broken, or that gets the requests */
  service?: string
  /** It is no discovery, as that a request needs its database. The headline neither names nor counts it */
  is_expected?: true
  /** the error that a service logged meanwhile; absent = none logged a stack trace */
  logged?: LoggedError
  /** absent if it shows only after other faults, and in the results of earlier versions */
  retest?: Retest
  /** for the other kinds of run that have shown it with a cause of their own. A fix can hold for one kind only */
  other_retests?: Retest[]
  /** the id of the experiment that puts a load through the same fault; absent = a load has shown it, or none would */
  under_load?: string
  /** why the description accepts it; absent = it doesn't */
  accepted?: string
}

/** What has to run to see whether a weakness is still there. */
export type Retest =
  | { kind: 'timeouts'; links: string[]; requests: string[] }
  | { kind: 'call-by-call'; request: string; faults: BrokenCall[]; also?: BrokenCall[] }
  | { kind: 'load'; experiment: string }

/** An entry, and what became of it. exceeded: the weakness has a worse symptom. unmatched: it was not found. */
export type AppliedAcceptance = Acceptance & { state: 'applied' | 'exceeded' | 'unmatched' }

/** Requests × dependencies, as observed. */
export interface Matrix {
  services: string[]
  /** `cells` has one entry for each of `services` */
  requests: { name: string; cells: Reliance[] }[]
}

/** Something that a check-up says nothing about. */
export interface NotExamined {
  kind: 'experiments' | 'links' | 'requests' | 'data' | 'faults'
  /** the ids of the experiments, or the names of the links, requests or services; empty for `faults` */
  names: string[]
  /** names them, and says why */
  sentence: Text
}
