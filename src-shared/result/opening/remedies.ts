/** The usual remedies, each with what the records must show for it. Runs and check-ups give none without that. */
import { message } from '../../languages/message'
import type { Message } from '../../languages/text'
import { findFault } from '../../plan/faults'
import type { Exit } from '../../run/figures/service-facts'
import type { Report } from '../../run/report'
import type { WeaknessKind } from '../../vocabulary/checkup'
import { deriveProcessFacts, type ProcessFacts } from '../facts/facts'

/** The link and the service that are blamed, as far as that is known. */
type Place = { link?: string | undefined; service?: string | undefined }

type Seen = ProcessFacts & { report: Report }

/** Returns undefined if the run doesn't support the remedy. */
export const remedyFor = (kind: WeaknessKind, report: Report, place: Place = {}): Message | undefined =>
  (EVIDENCE[kind]?.({ report, ...deriveProcessFacts(report) }, place) ?? true)
    ? message.weaknesses.advice[kind]
    : undefined

/** For the other kinds, the metric or the cause that names them is the evidence. */
const EVIDENCE: Partial<Record<WeaknessKind, (seen: Seen, place: Place) => boolean>> = {
  'lost-writes': wereLostInExit,
  // A client library is not to blame for a lack of memory, nor for a death under load alone.
  died: ({ report, deaths }, { service }) =>
    report.faults.some(({ fault }) => familyOf(fault) !== 'traffic') &&
    ofService(deaths, service).some(({ out_of_memory, at_ms }) => !out_of_memory && at_ms >= firstFaultMs(report)),
  'no-restart': ({ exits }, { service }) =>
    exits.some((exit) => exit.by_lab && exit.service === service && exit.signal === 'SIGKILL'),
  // A process that is dead neither reconnects nor keeps state.
  'stuck-worker': ({ lastingDeaths }, { service }) => ofService(lastingDeaths, service).length === 0,
  'no-recovery': ({ exits }) => exits.every(({ back_ms }) => back_ms !== null),
  // Nor can a leader step down while it is dead or frozen.
  'no-failover': ({ report }) => report.faults.some(({ fault }) => familyOf(fault) !== 'process'),
  // No link is blamed if its calls were quick, or had a short timeout.
  'long-wait': (_, { link }) => link !== undefined,
  'unprotected-fallback': (_, { link }) => link !== undefined,
}

const familyOf = (fault: string): string | undefined => findFault(fault)?.family

const firstFaultMs = ({ faults }: Report): number => Math.min(...faults.map(({ requested_ms: ms }) => ms ?? Infinity))

const ofService = (exits: readonly Exit[], service: string | undefined): Exit[] =>
  exits.filter((exit) => service === undefined || exit.service === service)

/** The times of a request and of an exit are recorded by different processes. */
const SKEW_MS = 100

/**
 * Whether each missing effect was acknowledged before a process ended, and can have been lost with it. A write that is
 * still in its queue is missing too, but then later ones are as well, or a consumer has stopped for good.
 */
function wereLostInExit({ report, exits, silences }: Seen): boolean {
  if (report.lost_writes) return true
  const hasStopped = silences.length > 0 || exits.some(({ back_ms }) => back_ms === null)
  const lastExitMs = Math.max(...exits.map(({ at_ms }) => at_ms))
  const missing = (report.checks ?? []).flatMap(({ kind, doubled, around }) =>
    kind === 'effect' && !doubled ? around : [],
  )
  return !hasStopped && missing.length > 0 && missing.every(({ last_ms }) => last_ms <= lastExitMs + SKEW_MS)
}
