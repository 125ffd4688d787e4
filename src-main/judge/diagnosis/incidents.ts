/**
 * Groups findings, symptoms and alerts that overlap in time into incidents. Findings are in order of time, and in order
 * of the rules if they begin together, because a cause precedes its effects. Only a crash overtakes earlier delays.
 */
import { message } from '@shared/languages/message'
import type { Evidence, DiagnosisFinding, Incident, Symptom } from '@shared/run/figures/diagnosis'
import { linkName } from '@shared/vocabulary/links'
import { median } from '@shared/stats/quantiles'
import type { Cause, SymptomKind } from '@shared/vocabulary/diagnosis'
import type { Alert } from './observed'
import { DELAYS } from './rule'
import { type Second, SECOND_MS } from './seconds'

/** With a longer gap between them, two findings belong to different incidents. */
const GAP_MS = 2_000

type Part = { fromMs: number; toMs: number } & ({ finding: DiagnosisFinding } | { symptom: Symptom })

/** @param all every second of the run */
export function incidentsOf(
  findings: readonly DiagnosisFinding[],
  symptoms: readonly Symptom[],
  alerts: readonly Alert[],
  all: readonly Second[],
): Incident[] {
  const parts: Part[] = [
    ...withoutAbsorbed(findings).map((finding) => ({ fromMs: finding.fromMs, toMs: finding.toMs, finding })),
    ...symptoms.map((symptom) => ({ fromMs: symptom.fromMs, toMs: symptom.toMs, symptom })),
  ].sort((a, b) => a.fromMs - b.fromMs)
  const groups: { fromMs: number; toMs: number; parts: Part[] }[] = []
  for (const part of parts) {
    const group = groups.at(-1)
    if (group && part.fromMs <= group.toMs + GAP_MS) {
      group.toMs = Math.max(group.toMs, part.toMs)
      group.parts.push(part)
    } else groups.push({ fromMs: part.fromMs, toMs: part.toMs, parts: [part] })
  }
  return groups.map(({ fromMs, toMs, parts: own }) => {
    const found = withCrashFirst(own.flatMap((part) => ('finding' in part ? [part.finding] : [])))
    return {
      fromMs,
      toMs,
      alert: alerts.find(({ atMs }) => atMs >= fromMs && atMs <= toMs + GAP_MS) ?? null,
      symptom:
        worst(own.flatMap((part) => ('symptom' in part ? [part.symptom] : []))) ??
        thinSymptom({ fromMs, toMs }, groups[0]!.fromMs, all),
      findings: found.map((finding) => {
        const second = all.find(({ atMs }) => atMs > finding.fromMs)!
        const others = found.filter((other) => other !== finding)
        return second.quorums.length === 0 ? finding : { ...finding, leaders: leadersDespite(finding, others, second) }
      }),
    }
  })
}

/** A slow disk, link or machine ends no process. So it isn't the cause of an incident in which a node then crashes. */
function withCrashFirst(findings: DiagnosisFinding[]): DiagnosisFinding[] {
  const first = findings.find(({ cause }) => cause !== 'machine' && !DELAYS.has(cause))
  return first?.cause === 'crash' ? [first, ...findings.filter((other) => other !== first)] : findings
}

/** Causes that look like another one at first: a flapping link like a partition, a narrow link like a flapping one. */
const TURNS_INTO: Partial<Record<Cause, Cause>> = { partition: 'flapping', flapping: 'bandwidth' }
const TURNS_WITHIN_MS = 30_000
/** When a machine becomes slow, single delays can be confirmed before most nodes are affected. */
const SLOWS_WITHIN_MS = 5_000

/** Removes findings that a later finding explains better. */
function withoutAbsorbed(findings: readonly DiagnosisFinding[]): DiagnosisFinding[] {
  return findings.filter((finding) => {
    const { cause, links } = finding
    return !findings.some((later) => {
      // Until the first late answer arrives, a long delay looks like no answer at all.
      if (cause === 'no-answer' && later.cause === 'latency')
        return (
          links.every((link) => later.links.includes(link)) &&
          isWithin(finding, later, TURNS_WITHIN_MS) &&
          finding.toMs < later.toMs
        )
      if (later.cause === 'machine') return DELAYS.has(cause) && isWithin(finding, later, SLOWS_WITHIN_MS)
      return (
        later.cause === TURNS_INTO[cause] &&
        links.every((link) => later.links.includes(link)) &&
        isWithin(finding, later, TURNS_WITHIN_MS)
      )
    })
  })
}

/** Returns whether a finding began at most `withinMs` before the later one and didn't outlast it. */
const isWithin = (finding: DiagnosisFinding, later: DiagnosisFinding, withinMs: number): boolean =>
  finding.fromMs >= later.fromMs - withinMs && finding.toMs <= later.toMs + GAP_MS

/** from the worst on */
const KINDS = ['unanswered', 'errors', 'slow'] as const

function worst(symptoms: readonly Symptom[]): Symptom | null {
  return symptoms.toSorted((a, b) => KINDS.indexOf(a.kind) - KINDS.indexOf(b.kind))[0] ?? null
}

/**
 * A second has a symptom if a tenth of its requests, and at least three, were bad. The onset of a fault has the same
 * limit.
 */
const BAD_RATIO = 0.1
const BAD_MIN = 3
/** Or if its median latency is three times the median of normal seconds, and 10 ms more. */
const SLOW_TIMES = 3
const SLOW_MORE_MS = 10
/** After a longer gap, a symptom counts as a new one. */
const SYMPTOM_GAP_S = 2
/** Without bad requests, slow answers have to last this long. One pause of the disk isn't a symptom. */
const SLOW_S_MIN = 3

/** Returns what clients noticed, whatever the cause: no answers, errors or slow answers. */
export function symptomsOf(all: readonly Second[]): Symptom[] {
  const groups: { index: number; kind: SymptomKind }[][] = []
  const normalMs: number[] = []
  for (const [index, { clients }] of all.entries()) {
    const kind = kindOf(clients, median(normalMs))
    if (kind === null) {
      if (clients.p50Ms !== null) normalMs.push(clients.p50Ms)
      continue
    }
    const group = groups.at(-1)
    if (group && index - group.at(-1)!.index <= SYMPTOM_GAP_S) group.push({ index, kind })
    else groups.push([{ index, kind }])
  }
  return groups.flatMap((group) => symptomOf(group, all, median(normalMs)))
}

function kindOf(
  { judged, bad, good, errors, p50Ms }: Second['clients'],
  baselineMs: number | null,
): SymptomKind | null {
  if (bad >= BAD_MIN && bad >= BAD_RATIO * judged)
    return good === 0 ? 'unanswered' : errors * 2 >= bad ? 'errors' : 'slow'
  const isSlow =
    p50Ms !== null && baselineMs !== null && p50Ms >= SLOW_TIMES * baselineMs && p50Ms >= baselineMs + SLOW_MORE_MS
  return isSlow ? 'slow' : null
}

function symptomOf(
  group: readonly { index: number; kind: SymptomKind }[],
  all: readonly Second[],
  baselineMs: number | null,
): Symptom[] {
  const kinds = group.map(({ kind }) => kind)
  const kind = KINDS.find((one) => kinds.includes(one))!
  const own = group.map(({ index }) => all[index]!)
  const hasBad = own.some(({ clients }) => clients.bad >= BAD_MIN)
  if (!hasBad && group.length < SLOW_S_MIN) return []
  const worstSecond = own.reduce((most, one) => (badShare(one) > badShare(most) ? one : most))
  const slowest = own.reduce((most, one) => ((one.clients.p50Ms ?? 0) > (most.clients.p50Ms ?? 0) ? one : most))
  const slowestMs = slowest.clients.p50Ms ?? 0
  const evidence: Evidence[] = []
  if (badShare(worstSecond) > 0)
    evidence.push({
      what: message.evidence.badRequests,
      value: 100 * badShare(worstSecond),
      usual: null,
      unit: '%',
      atMs: worstSecond.atMs,
    })
  if (slowestMs > SLOW_TIMES * (baselineMs ?? 0))
    evidence.push({
      what: message.evidence.medianResponse,
      value: slowestMs,
      usual: baselineMs,
      unit: 'ms',
      atMs: slowest.atMs,
    })
  return [{ kind, fromMs: own[0]!.atMs - SECOND_MS, toMs: own.at(-1)!.atMs, evidence }]
}

/**
 * Returns the bad requests during an incident of services that are too few to show in single seconds, as when only a
 * rare request fails. They count if they are three times as frequent as before the first incident.
 */
function thinSymptom(
  { fromMs, toMs }: Pick<Symptom, 'fromMs' | 'toMs'>,
  firstMs: number,
  all: readonly Second[],
): Symptom | null {
  const totalOf = (some: readonly Second[], count: 'bad' | 'judged' | 'errors'): number =>
    some.reduce((sum, { clients }) => sum + clients[count], 0)
  const percentOf = (some: readonly Second[]): number => (100 * totalOf(some, 'bad')) / (totalOf(some, 'judged') || 1)
  const own = all.filter(({ atMs, dependencies }) => dependencies.size > 0 && atMs > fromMs && atMs <= toMs)
  const [value, usual] = [percentOf(own), percentOf(all.filter(({ atMs }) => atMs <= firstMs))]
  if (totalOf(own, 'bad') < BAD_MIN || value < 3 * usual) return null
  const kind = 2 * totalOf(own, 'errors') >= totalOf(own, 'bad') ? 'errors' : 'slow'
  return { kind, fromMs, toMs, evidence: [{ what: message.evidence.badRequests, value, usual, unit: '%', atMs: toMs }] }
}

const badShare = ({ clients }: Second): number => (clients.judged === 0 ? 0 : clients.bad / clients.judged)

type Affected = Pick<DiagnosisFinding, 'nodes' | 'links' | 'fromMs' | 'toMs'>

/**
 * Returns the nodes that reach a majority without any affected node or link. A commit needs the disk of the leader, the
 * disks of further nodes up to a majority, and the links between the leader and them. Advice to move or keep the
 * leadership depends on it.
 *
 * @param others findings of the same incident; those that overlap in time count too
 */
function leadersDespite(
  finding: Affected,
  others: readonly Affected[],
  { quorums }: Pick<Second, 'quorums'>,
): string[] {
  const together = [finding, ...others.filter(({ fromMs, toMs }) => fromMs < finding.toMs && finding.fromMs < toMs)]
  const nodes = new Set(together.flatMap((one) => one.nodes))
  const links = new Set(together.flatMap((one) => one.links))
  const isReached = (leader: string, voter: string): boolean =>
    voter === leader ||
    (!nodes.has(voter) && !links.has(linkName(leader, voter)) && !links.has(linkName(voter, leader)))
  const canLead = (leader: string): boolean =>
    !nodes.has(leader) &&
    quorums.every((voters) => voters.filter((voter) => isReached(leader, voter)).length * 2 > voters.length)
  return [...new Set(quorums.flat())].filter(canLead)
}
