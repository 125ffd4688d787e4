/**
 * What the player of a run needs: the states of nodes and links, events, bad requests and log lines, on the time axis of
 * the result. A film's file contains it as JSON.
 */
import { filmWords, texts, words } from '../languages'
import { translated } from '../languages/translated'
import { outlineOf } from '../plan/parse'
import { directionsOf, linksOfCalls } from '../result/facts/fault-links'
import { type FaultFacts, listFaultFacts } from '../result/facts/faults'
import { callGraphOf } from '../result/maps/call-graph'
import { nearFaultText } from '../result/sections/declared-checks'
import { type LogLine, logLines } from '../result/words/events'
import { omissionsOf, reasonText, whyNoLogs } from '../result/words/logs'
import { byteCount, factor } from '../result/words/numbers'
import { withoutActions } from '../run/drills/without-actions'
import { hasCalls } from '../run/figures/impact'
import type { BadRequests } from '../run/figures/bad-requests'
import { failedShareOf } from '../run/figures/response'
import type { ProcessLine } from '../run/records/logs'
import type { ReportModel } from '../run/report'
import { hasRun, type Span, type Timeline } from '../run/timeline'
import { noDescriptions } from '../descriptions/in-plan'
import type { CallGraph } from '../services/service'
import type { FaultFamily, NodeState } from '../vocabulary/runs'

export interface FilmFault {
  id: string
  /** kind, delay and targets: `crash on n2`, `latency 80ms on n4` */
  text: string
  family: FaultFamily
  fromMs: number
  toMs: number
  /** nodes that it acts on directly or through their clients; empty if only links between nodes are affected */
  nodes: string[]
  /** directed links between nodes: `n1->n2` */
  links: string[]
  /** those of `nodes` that it acts on through their clients */
  clients: string[]
  /** its delay or its HTTP status, as in the plan; may be empty */
  size: string
  effect: 'cut' | 'slow' | 'touched'
  /** added to each of the links in one direction; 0 = none */
  delayMs: number
}

export interface Film extends Pick<Timeline, 'fromMs' | 'toMs' | 'leadership'> {
  nodes: { id: string; spans: (Span<NodeState> & { label?: string })[] }[]
  faults: FilmFault[]
  bins: Pick<Timeline['bins'], 'widthMs' | 'availability' | 'max' | 'failedP50'> & {
    /** ratio of the requests in the window of each bin that failed */
    failedShare: (number | null)[]
  }
  /** null for a cluster */
  services: FilmServices | null
  /** oldest first */
  events: LogLine[]
  /** with the text of each reason */
  badRequests: (BadRequests & { reason: string })[]
  /** the declared checks that are violated */
  violations: FilmViolations[]
  lines: ProcessLine[]
  /** what stands in place of bad requests that were not recorded, and below the lines; '' = nothing */
  notes: { badRequests: string; lines: string }
  stateNames: Record<NodeState, string>
  words: typeof filmWords
}

export interface FilmViolations {
  check: string
  /** in the whole run */
  count: number
  /** those that the result names, oldest first */
  examples: { atMs: number; text: string }[]
}

export interface FilmServices {
  graph: CallGraph
  /** For each bin: what passes a link for each request of a user, as text, and as a number if these are calls. */
  links: { link: string; labels: (string | null)[]; calls: (number | null)[] }[]
  /** the name of the users on the map */
  users: string
  /** explains the labels of the links */
  caption: string
}

/** @param logs more lines than the result has */
export function filmOf(model: ReportModel, logs = model.logs): Film {
  const shown = withoutActions(model)
  const { report, timeline, planText, badRequests } = shown
  const { fromMs, toMs, nodes, leadership, bins } = timeline
  const ids = nodes.map(({ id }) => id)
  const services = filmServicesOf(timeline, planText)
  return {
    ...{ fromMs, toMs, leadership, services },
    nodes: nodes.map(({ id, spans }) => ({
      id,
      spans: spans.map(({ label, ...span }) => (label === undefined ? span : { ...span, label: translated(label) })),
    })),
    bins: {
      widthMs: bins.widthMs,
      availability: bins.availability,
      max: bins.max,
      failedP50: bins.failedP50,
      failedShare: failedShares(timeline),
    },
    faults: listFaultFacts(shown).flatMap((facts) => {
      const fault = timeline.faults.find(({ id }) => id === facts.id)
      return fault?.effective ? acting(fault, fault.effective, facts, ids, services !== null) : []
    }),
    events: logLines(timeline.log).filter(({ atMs }) => atMs >= fromMs && atMs <= toMs),
    badRequests: (badRequests ?? []).map((group) => ({ ...group, reason: reasonText(group) })),
    violations: (report.checks ?? [])
      .filter(({ examples }) => examples.length > 0)
      .map(({ name, violations, examples }) => ({
        check: name,
        count: violations,
        examples: examples.map((one) => ({
          atMs: one.at_ms,
          text: [one.request, translated(one.found), nearFaultText(one)].join(' · '),
        })),
      })),
    lines: logs?.lines ?? [],
    notes: {
      badRequests: badRequests ? '' : texts.course.noRequests,
      lines: whyNoLogs({ report, logs }) ?? texts.grammar.sentences(omissionsOf(logs!)),
    },
    stateNames: words.timeline.states,
    words: filmWords,
  }
}

/** The plan of a run has the outline of its services, so today's description is not read. */
function filmServicesOf({ links, nodes }: Timeline, planText: string): FilmServices | null {
  const plan = links && nodes.length > 0 ? outlineOf(planText, noDescriptions)?.plan : null
  const graph = plan && callGraphOf(plan)
  if (!links || !graph) return null
  const ran = nodes.filter(hasRun).map(({ id }) => id)
  const services = graph.services.map((one) => ({ ...one, nodes: one.nodes.filter((id) => ran.includes(id)) }))
  return {
    graph: { ...graph, services },
    links: links.map((series) => ({
      link: series.link,
      labels: series.perRequest.map((value) =>
        value === null ? null : hasCalls(series) ? `${factor(value)}×` : byteCount(value),
      ),
      calls: hasCalls(series) ? series.perRequest : [],
    })),
    users: texts.liveServices.users,
    caption: texts.liveServices.perRequest,
  }
}

function acting(
  { id, fault, family, targets }: Timeline['faults'][number],
  [fromMs, toMs]: [number, number],
  { record, definition, delay, size = '' }: FaultFacts,
  ids: readonly string[],
  hasAnswers: boolean,
): FilmFault {
  const called = record === undefined ? [] : (hasAnswers ? directionsOf : linksOfCalls)(record, ids)
  const all = called.length > 0 ? called : targets.filter((target) => target.includes('->'))
  const links = all.filter((link) => !link.startsWith('client->'))
  const reached = all.flatMap((link) => (link.startsWith('client->') ? [link.slice('client->'.length)] : []))
  const effect = definition?.takesOut({}) === 'links' ? 'cut' : delay === undefined ? 'touched' : 'slow'
  const nodes = all.length > 0 ? reached : targets.filter((target) => ids.includes(target))
  return {
    id,
    text: words.timeline.faultOn(delay === undefined ? fault : `${fault} ${delay}`, targets),
    family,
    fromMs,
    toMs,
    nodes,
    links,
    clients: reached,
    size,
    effect,
    delayMs: delay === undefined ? 0 : msOf(delay),
  }
}

/** Reads a duration as the result shows it: `80ms`, `1.5s`. */
const msOf = (duration: string): number => parseFloat(duration) * (duration.endsWith('ms') ? 1 : 1_000)

function failedShares({ bins, availabilityWindowMs }: Timeline): (number | null)[] {
  const windowBins = Math.round(availabilityWindowMs / bins.widthMs)
  return bins.startMs.map((_, bin) => {
    const sumOf = (counts: readonly number[]): number =>
      counts.slice(Math.max(0, bin - windowBins + 1), bin + 1).reduce((sum, count) => sum + count, 0)
    const ok = sumOf(bins.ok)
    return failedShareOf({ ok, total: ok + sumOf(bins.fail) + sumOf(bins.unknown) })
  })
}
