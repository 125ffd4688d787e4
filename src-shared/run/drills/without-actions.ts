/**
 * A trainee's actions are performed and recorded as faults, but they are none. The debrief shows them, so the rest of a
 * drill's result leaves them out.
 */
import { ACTION_ID } from '../../plan/templates/drill-actions'
import type { DeclaredResult } from '../figures/declared-checks'
import type { ImpactRow } from '../figures/impact'
import type { LogEntry, Report, ReportModel, Timeline } from '../report'

export const isAction = (id: string | null): boolean => id?.startsWith(ACTION_ID) ?? false

/** Returns a result as it is shown. That of another run stays as it is, whatever its faults are called. */
export function withoutActions<Model extends ReportModel>(model: Model): Model {
  const { drill, report, faults, timeline, diagnosis } = model
  if (!drill) return model
  return {
    ...model,
    report: reportWithout(report),
    faults: faults.filter(isFault),
    timeline: {
      ...timeline,
      faults: timeline.faults.filter(isFault).map((fault) => untilRestarted(fault, timeline)),
      log: timeline.log.filter(isNotOfAction),
    },
    ...(diagnosis && { diagnosis: { ...diagnosis, truth: diagnosis.truth.filter(isFault) } }),
  }
}

const isFault = ({ id }: { id: string }): boolean => !isAction(id)
const isOfFault = ({ fault }: { fault: string | null }): boolean => !isAction(fault)

/** The engine undoes a crash or a pause only at its planned end, although the trainee's restart has ended its effect. */
function untilRestarted(fault: Timeline['faults'][number], { faults }: Timeline): Timeline['faults'][number] {
  if (fault.effective === null || (fault.fault !== 'crash' && fault.fault !== 'pause')) return fault
  const [fromMs, toMs] = fault.effective
  const restartsMs = (node: string): number[] =>
    faults.flatMap(({ id, fault: kind, targets, effective }) =>
      isAction(id) && kind === 'restart' && targets.includes(node) && effective && effective[0] > fromMs
        ? effective[0]
        : [],
    )
  const lastMs = Math.max(fromMs, ...fault.targets.map((node) => Math.min(toMs, ...restartsMs(node))))
  return { ...fault, effective: [fromMs, lastMs] }
}

function isNotOfAction(entry: LogEntry): boolean {
  if (!('event' in entry)) return !`${entry.source} ${entry.text}`.includes(ACTION_ID)
  const { event } = entry
  return event.kind === 'fault' ? isFault(event) : event.kind !== 'cleanup' || !String(event.what).includes(ACTION_ID)
}

function reportWithout(report: Report): Report {
  const { impact, aftermath, links, goodput, checks, forced_stops, skipped_stops, lab_failovers } = report
  return {
    ...report,
    faults: report.faults.filter(isFault),
    ...(impact && { impact: impact.filter(isOfFault).map(rowWithout) }),
    ...(aftermath && { aftermath: aftermath.filter(isOfFault) }),
    ...(links && { links: links.map((link) => ({ ...link, periods: link.periods.filter(isOfFault) })) }),
    ...(goodput && { goodput: { ...goodput, stretches: goodput.stretches.filter(isOfFault) } }),
    ...(checks && { checks: checks.map(checkWithout) }),
    ...(forced_stops && { forced_stops: forced_stops.filter(isOfFault) }),
    ...(skipped_stops && { skipped_stops: skipped_stops.filter(isOfFault) }),
    ...(lab_failovers && { lab_failovers: lab_failovers.filter(isOfFault) }),
  }
}

function rowWithout({ with: all = [], ...row }: ImpactRow): ImpactRow {
  const others = all.filter((id) => !isAction(id))
  return others.length > 0 ? { ...row, with: others } : row
}

const checkWithout = (check: DeclaredResult): DeclaredResult => ({
  ...check,
  examples: check.examples.map((example) => {
    const faults = example.faults.filter((id) => !isAction(id))
    return { ...example, faults, when: faults.length > 0 ? example.when : null }
  }),
})
