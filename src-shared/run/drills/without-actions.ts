/**
 * A trainee's actions are performed and recorded as faults, but they are none. The debrief shows them, so the rest of a
 * drill's result leaves them out.
 */
import { ACTION_ID, isAction } from '../../plan/templates/drill-actions'
import type { DeclaredResult } from '../figures/declared-checks'
import type { ImpactRow } from '../figures/impact'
import type { Report, ReportModel } from '../report'
import type { LogEntry, Timeline } from '../timeline'
import { earlyEndOf, trueFaultsOf } from './true-faults'

/** Returns a result as it is shown. That of another run stays as it is, whatever its faults are called. */
export function withoutActions<Model extends ReportModel>(model: Model): Model {
  const { drill, report, faults, timeline, diagnosis } = model
  if (!drill) return model
  return {
    ...model,
    drill: { ...drill, truth: trueFaultsOf(drill, model) },
    report: reportWithout(report),
    faults: faults.filter(isFault),
    timeline: {
      ...timeline,
      faults: timeline.faults.filter(isFault).map((fault) => untilUndone(fault, model)),
      log: timeline.log.filter(isNotOfAction),
    },
    ...(diagnosis && { diagnosis: { ...diagnosis, truth: diagnosis.truth.filter(isFault) } }),
  }
}

const isFault = ({ id }: { id: string }): boolean => !isAction(id)
const isOfFault = ({ fault }: { fault: string | null }): boolean => !isAction(fault)

function untilUndone(fault: Timeline['faults'][number], model: ReportModel): Timeline['faults'][number] {
  const end = earlyEndOf(fault, model)
  return end && fault.effective ? { ...fault, effective: [fault.effective[0], end.atMs] } : fault
}

function isNotOfAction(entry: LogEntry): boolean {
  if (!('event' in entry)) return !`${entry.source} ${entry.text}`.includes(ACTION_ID)
  const { event } = entry
  return event.kind === 'fault' ? isFault(event) : event.kind !== 'cleanup' || !String(event.what).includes(ACTION_ID)
}

function reportWithout(report: Report): Report {
  const { impact, aftermath, links, goodput, checks, closing_drops, forced_stops, skipped_stops, lab_failovers } =
    report
  return {
    ...report,
    faults: report.faults.filter(isFault),
    ...(impact && { impact: impact.filter(isOfFault).map(rowWithout) }),
    ...(aftermath && { aftermath: aftermath.filter(isOfFault) }),
    ...(links && { links: links.map((link) => ({ ...link, periods: link.periods.filter(isOfFault) })) }),
    ...(goodput && { goodput: { ...goodput, stretches: goodput.stretches.filter(isOfFault) } }),
    ...(checks && { checks: checks.map(checkWithout) }),
    ...(closing_drops && { closing_drops: closing_drops.filter((id) => !isAction(id)) }),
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
