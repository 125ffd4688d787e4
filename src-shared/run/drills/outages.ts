/** What was true for the users of a drill's service, and when. Times `*Ms` count from load start. */
import { OUTAGE_REQUESTS_MIN } from '../figures/impact'
import type { RequestCounts } from '../figures/request-counts'
import { objectiveOf } from '../figures/slo'
import type { ReportModel } from '../report'
import { countBadIn } from '../timeline'
import type { Debrief } from './drill'
import { type TrueFault, trueFaultsOf } from './true-faults'

export interface DueAndBad {
  due: number
  bad: number
}

type NamedTally = DueAndBad & { name: string }

/** A time in which requests missed the objective. */
export interface Outage {
  fromMs: number
  toMs: number
  /**
   * the objective was then met for `SETTLED_MS`, or the drill ended because the service had held; false = the records
   * or the incident ended before that
   */
  isOver: boolean
}

export type DrillModel = ReportModel & { drill: Debrief }

export const isDrill = (model: ReportModel): model is DrillModel => model.drill !== undefined

/** An outage is over when the objective has been met for this long. The same time is looked at for "now". */
export const SETTLED_MS = 5_000

export const goodShare = ({ due, bad }: DueAndBad): number | null => (due === 0 ? null : 1 - bad / due)

export class ServiceHistory {
  readonly objective: number
  /** the earliest time of a hidden fault */
  readonly fromMs: number
  /** those of the incident, which ends at the debrief's `overMs` */
  readonly outages: Outage[]
  /** the hidden faults, each for as long as it had an effect */
  readonly faults: TrueFault[]
  private readonly counts: RequestCounts
  /** also those after the incident, while the team gave its last answer */
  private readonly allOutages: Outage[]

  constructor(private readonly model: DrillModel) {
    const { drill, report, timeline } = model
    this.counts = model.drillSeconds ?? countsOfTimeline(model)
    this.objective = objectiveOf(report)
    this.fromMs = timeline.phases.find(({ phase }) => phase === 'faults')?.fromMs ?? drill.overMs
    this.outages = this.outagesUntil(drill.overMs)
    this.allOutages = this.outagesUntil(timeline.toMs)
    this.faults = trueFaultsOf(drill, model)
  }

  /** From the first outage to the end of the last one; null = users were not affected. */
  get impact(): Outage | null {
    const last = this.outages.at(-1)
    return last ? { ...last, fromMs: this.outages[0]!.fromMs } : null
  }

  /** The time to recovery, from the first sign to the end of the last outage; null = there was no outage, or no end. */
  get recoveryMs(): number | null {
    const { impact } = this
    return impact?.isOver ? Math.round(impact.toMs - impact.fromMs) : null
  }

  /** what the checks of the system's data found in the whole run */
  get violations(): { check: string; count: number }[] {
    return [...Map.groupBy(this.model.timeline.violations ?? [], ({ check }) => check)].map(([check, groups]) => ({
      check,
      count: groups.reduce((sum, { count }) => sum + count, 0),
    }))
  }

  /** the length of all outages together */
  get affectedMs(): number {
    return this.outages.reduce((sum, { fromMs, toMs }) => sum + toMs - fromMs, 0)
  }

  /** the requests of each name in all outages together */
  get affectedRequests(): NamedTally[] {
    const each = this.outages.map(({ fromMs, toMs }) => this.byRequest(this.binStart(fromMs), toMs))
    return this.counts.requests.map(({ name }, i) => ({ name, ...totalOf(each.map((all) => all[i]!)) }))
  }

  /** Counts the requests of each name in the bins whose middle lies in this time. */
  byRequest(fromMs: number, toMs: number): NamedTally[] {
    const { counts } = this
    const binOf = (ms: number): number => Math.max(0, Math.round((ms - counts.fromMs) / counts.widthMs))
    const sum = (values: number[]): number => values.slice(binOf(fromMs), binOf(toMs)).reduce((a, b) => a + b, 0)
    return counts.requests.map(({ name, due, bad }) => ({ name, due: sum(due), bad: sum(bad) }))
  }

  tally(fromMs: number, toMs: number): DueAndBad {
    return totalOf(this.byRequest(fromMs, toMs))
  }

  /**
   * Returns what was true at a moment. `outage` is the one that went on, or else the last one before. `requests` are
   * the recent ones since it began or ended.
   */
  at(atMs: number): { outage: Outage | null; requests: NamedTally[]; faults: TrueFault[] } {
    const outage = this.allOutages.findLast(({ fromMs }) => fromMs <= atMs) ?? null
    const changedMs = outage === null ? 0 : outage.isOver && outage.toMs <= atMs ? outage.toMs : outage.fromMs
    const fromMs = Math.max(atMs - SETTLED_MS, this.binStart(changedMs))
    return {
      outage,
      requests: this.byRequest(fromMs, Math.max(atMs, fromMs + this.counts.widthMs)),
      faults: this.faults.filter((fault) => fault.fromMs <= atMs && atMs < fault.toMs),
    }
  }

  private binStart(ms: number): number {
    const { fromMs, widthMs } = this.counts
    return fromMs + Math.floor((ms - fromMs + 0.5) / widthMs) * widthMs
  }

  private outagesUntil(untilMs: number): Outage[] {
    const { widthMs } = this.counts
    const found: { fromMs: number; toMs: number; bad: number }[] = []
    for (let fromMs = this.binStart(this.fromMs); fromMs + widthMs / 2 < untilMs; fromMs += widthMs) {
      const tally = this.tally(fromMs, fromMs + widthMs)
      if ((goodShare(tally) ?? 1) >= this.objective) continue
      const [last, toMs] = [found.at(-1), Math.min(untilMs, fromMs + widthMs)]
      if (last && fromMs - last.toMs < SETTLED_MS) Object.assign(last, { toMs, bad: last.bad + tally.bad })
      else found.push({ fromMs, toMs, bad: tally.bad })
    }
    const { signals, why, overMs } = this.model.drill
    const firstBadMs = signals.find(({ kind }) => kind === 'requests')?.atMs ?? -Infinity
    return found
      .filter(({ bad }) => bad >= OUTAGE_REQUESTS_MIN)
      .map(({ fromMs, toMs }) => ({
        fromMs: firstBadMs >= fromMs && firstBadMs < Math.min(toMs, fromMs + widthMs) ? firstBadMs : fromMs,
        toMs,
        isOver: untilMs - toMs >= SETTLED_MS || (why === 'held' && toMs <= overMs),
      }))
  }
}

export const totalOf = (tallies: readonly DueAndBad[]): DueAndBad =>
  tallies.reduce((sum, { due, bad }) => ({ due: sum.due + due, bad: sum.bad + bad }), { due: 0, bad: 0 })

/** The result of an earlier version has only the bins of its timeline. They are joined to a second or more. */
function countsOfTimeline({ timeline: { fromMs, bins } }: ReportModel): RequestCounts {
  const joined = Math.ceil(1_000 / bins.widthMs)
  const sums = (of: (bin: number) => number): number[] =>
    [...Map.groupBy(bins.startMs.keys(), (bin) => Math.floor(bin / joined)).values()].map((own) =>
      own.reduce((sum, bin) => sum + of(bin), 0),
    )
  const dueIn = (bin: number): number => bins.ok[bin]! + bins.fail[bin]! + bins.unknown[bin]!
  const bad = sums((bin) => countBadIn(bins, bin))
  return { fromMs, widthMs: joined * bins.widthMs, requests: [{ name: '', due: sums(dueIn), bad }] }
}
