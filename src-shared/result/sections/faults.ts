/** Each fault: how service recovered from it, and its details from the plan to the last call. */
import { grammar, texts, words } from '../../languages'
import { translated } from '../../languages/translated'
import { type FaultRecord, type FaultResult, had, type Report, type ReportModel } from '../../run/report'
import { meanOf, median } from '../../stats/quantiles'
import {
  type Block,
  type Cell,
  code,
  columnsOf,
  type Details,
  facts,
  note,
  paragraph,
  plain,
  present,
  type Section,
  section,
  strong,
  table,
  type Table,
  cellText,
} from '../document'
import { atPrecision, recoveryOf } from '../facts/recovery'
import { atLeastText, keyFigures } from '../outcome'
import { logLines } from '../words/events'
import { count, duration, moment, NONE } from '../words/numbers'
import { faultText } from '../words/fault-name'
import { sizeText } from '../words/size'
import { linkTitle } from '../charts/link-charts'

const say = words.faults

export function faults(model: ReportModel): Section | null {
  const { report } = model
  if (report.faults.length === 0 || model.drill) return null // the debrief has the recovery of a drill
  const longest = keyFigures(report)[2]!
  return section(
    'faults',
    say.title,
    [
      recoveryTable(report),
      ...report.faults.map((fault) => strayFailures(fault, report)),
      note(say.note),
      report.hold_ms !== undefined && note(texts.recovering.result.hold(report.hold_ms)),
      [...kindsOf(report).values()].some(({ length }) => length > 1) && recoveryByKind(report),
    ],
    {
      summary: say.summary(report.faults.length, plain(cellText(longest.value, longest.quantity))),
    },
  )
}

function strayFailures({ id, effective_ms, stray_failures: strays }: FaultResult, report: Report): Block | null {
  if (strays === undefined) return null
  const [first, last] = [strays.first_ms, strays.last_ms].map((atMs) => duration(Math.round(atMs - effective_ms!)))
  return paragraph(say.strays(faultText(id, report.faults), strays.requests, first!, last!))
}

function recoveryTable(report: Report): Table {
  const hasAlerts = report.faults.some(({ alert_ms }) => alert_ms !== undefined)
  const isLed = had(report, 'leader')
  const columns = columnsOf(say.columns, {
    ...({ fault: null, kind: null, targets: null, effective: 'moment', impact: 'duration' } as const),
    ...(hasAlerts && ({ alert: 'duration' } as const)),
    ...(had(report, 'raft') && ({ campaign: 'duration' } as const)),
    ...(isLed && ({ elected: 'duration' } as const)),
    ...({ restored: 'duration', recovered: 'duration', undone: 'moment' } as const),
  })
  return table(
    'recovery',
    columns,
    report.faults.map((fault): Cell[] => [
      { kind: 'fault', id: fault.id },
      fault.fault,
      targetsText(fault.targets.map((node) => (fault.process ? grammar.noted(node, fault.process) : node))),
      fault.effective_ms ?? (fault.not_shown ? translated(fault.not_shown) : say.notVerified),
      impact(fault, report),
      ...(hasAlerts ? [between(fault.effective_ms, fault.alert_ms ?? null)] : []),
      ...(had(report, 'raft') ? [between(fault.effective_ms, fault.detected_ms ?? null)] : []),
      ...(isLed ? [between(fault.effective_ms, fault.elected_ms ?? null)] : []),
      reached(fault, fault.restored_ms, report),
      reached(fault, fault.recovered_ms, report),
      fault.undone_ms,
    ]),
  )
}

/** `->` could break at the end of a line. */
const targetsText = (targets: readonly string[]): string | null =>
  targets.length === 0 ? null : linkTitle(targets.join(', '))

function impact(fault: FaultResult, report: Report): Cell {
  const { kind } = recoveryOf(fault)
  if (kind === 'not measured') return words.outcome.notMeasured
  if (kind === 'no impact') return words.outcome.noImpact
  return atPrecision(Math.max(0, fault.onset_ms! - fault.effective_ms!), report) // the first bad request may have been due before the effect
}

/** @param atMs when service, or its P99, was restored */
function reached(fault: FaultResult, atMs: number | null, report: Report): Cell {
  const recovery = recoveryOf(fault)
  if (recovery.kind === 'not measured' || recovery.kind === 'no impact') return null
  if (atMs !== null) return atPrecision(Math.max(0, atMs - fault.effective_ms!), report)
  if (recovery.kind === 'restored') return say.notSeen // its P99 stayed high, or too few requests followed
  if (recovery.atLeastMs === null) return words.outcome.notRestored
  return atLeastText({ atLeastMs: atPrecision(recovery.atLeastMs, report) })
}

/** A repeating entry of the plan has its own row, because its parameters can differ. */
function kindOf({ id, fault }: FaultResult): string {
  const entry = /^(.*)\.\d+$/.exec(id)?.[1] // `crash-1.2` is the second time of the entry `crash-1`
  return entry === undefined || entry === fault ? fault : `${fault} (${entry})`
}

/** Leaves out faults that never took effect. */
const kindsOf = ({ faults }: Report): Map<string, FaultResult[]> =>
  Map.groupBy(
    faults.filter((fault) => recoveryOf(fault).kind !== 'not measured'),
    kindOf,
  )

/** Compares the recovery from each kind of fault, over all times that it was injected. */
export function recoveryByKind(report: Report): Table {
  const rows = [...kindsOf(report)].map(([name, results]): Cell[] => {
    const recoveriesMs = results.flatMap((fault) => {
      const recovery = recoveryOf(fault)
      if (recovery.kind === 'restored') return [recovery.ms]
      return recovery.kind === 'no impact' ? [0] : []
    })
    const rounded = (ms: number | null): number | null => (ms === null ? null : atPrecision(ms, report))
    const hasAlerts = results.some(({ alert_ms }) => alert_ms !== undefined)
    const alertDelaysMs = results.flatMap(({ alert_ms, effective_ms }) =>
      alert_ms == null || effective_ms === null ? [] : [alert_ms - effective_ms],
    )
    return [
      name,
      targetsText([...new Set(results.flatMap(({ targets }) => targets))]),
      results.length,
      rounded(meanOf(recoveriesMs)?.mean ?? null),
      rounded(median(recoveriesMs)),
      rounded(recoveriesMs.length === 0 ? null : Math.max(...recoveriesMs)),
      results.length - recoveriesMs.length,
      hasAlerts ? `${alertDelaysMs.length}/${results.length}` : null,
      median(alertDelaysMs),
    ]
  })
  const columns = columnsOf(say.byKindColumns, {
    fault: null,
    targets: null,
    times: 'count',
    mean: 'duration',
    median: 'duration',
    max: 'duration',
    notRecovered: 'count',
    alerts: null,
    alertDelay: 'duration',
  })
  return table('recovery-by-kind', columns, rows, say.byKind)
}

/** The id of a fault's details in the document. */
export const faultDetailsId = (fault: string): string => `fault-${fault}`

export function faultDetails(model: ReportModel): Section | null {
  return model.faults.length === 0
    ? null
    : section(
        'fault-details',
        say.details,
        model.faults.map((fault) => detailsOf(fault, model)),
        { summary: say.detailsSummary },
      )
}

function detailsOf(fault: FaultRecord, { report, timeline, drill }: ReportModel): Details {
  const result = report.faults.find(({ id }) => id === fault.id)
  const nodes = fault.targets.map(({ name, role }) => (role === null ? name : `${name} (${role})`)).join(', ')
  const events = logLines(timeline.log).filter(({ source }) => source === fault.id)
  const { size } = fault
  return {
    kind: 'details',
    id: faultDetailsId(fault.id),
    summary: [strong(fault.id), ...(fault.id.includes(fault.fault) ? [] : [fault.fault]), nodes || fault.target],
    blocks: present([
      facts([
        [say.target, fault.target],
        [say.nodes, nodes || NONE],
        fault.when !== null && [say.when, fault.when],
        ...fault.parameters.map(({ name, value }) => [name, value] as const),
        size && [say.size, say.sizeText(translated(size.what), sizeText(size), count(size.n))],
        result?.dropped_bytes !== undefined && [texts.powerCut.droppedLabel, count(result.dropped_bytes)],
        [say.effect, fault.not_shown ? translated(fault.not_shown) : say.confirmed],
      ]),
      fault.caution !== null && note(translated(fault.caution)),
      ...(result && result.effective_ms !== null && !drill ? anatomy(result, report) : []),
      fault.moments.length > 0 && stages(fault),
      ...calls(say.calls, fault.calls.map(translated)),
      ...calls(say.undo, fault.undo.map(translated)),
      events.length > 0 && code(events.map(({ atMs, text }) => `${moment(atMs)}  ${text}`).join('\n')),
    ]),
  }
}

/** Whether the system reports a step. Others than Raft only show who leads, and some have no leader. */
function isReported(step: AnatomyStep['name'], report: Report): boolean {
  if (step === 'suspected' || step === 'campaign') return had(report, 'raft')
  if (step === 'committed') return had(report, 'leader') && !had(report, 'services')
  return step !== 'elected' || had(report, 'leader')
}

function anatomy(fault: FaultResult, report: Report): Block[] {
  const detection = detectionOf(fault)
  if (!had(report, 'raft')) detection.cluster ??= undefined // it may have noticed without an election
  const noticed = (['client', 'cluster', 'alert'] as const).flatMap((by) => {
    const afterMs = detection[by]
    return afterMs === undefined
      ? []
      : [[say.noticed[by], afterMs === null ? say.notNoticed : say.after(duration(Math.max(0, afterMs)))] as const]
  })
  const reachedAt = ({ at_ms, not_by_ms, is_needless }: AnatomyStep): Cell => {
    if (is_needless) return say.neverInterrupted
    return not_by_ms === null ? at_ms : say.notBy(moment(not_by_ms))
  }
  const rows = anatomyOf(fault)
    .filter(({ name }) => isReported(name, report))
    .map((one) => [say.steps[one.name], reachedAt(one), one.from_injection_ms, one.from_heal_ms])
  return [
    facts(noticed),
    table(
      `steps-${fault.id}`,
      columnsOf(say.stepColumns, { step: null, at: 'moment', fromInjection: 'duration', fromHeal: 'duration' }),
      rows,
    ),
  ]
}

function stages({ id, moments }: FaultRecord): Table {
  const rows = moments.map((one, i) => [
    say.stages[one.name],
    one.at_ms,
    i === 0 ? null : one.at_ms - moments[i - 1]!.at_ms,
    translated(one.detail ?? ''),
  ])
  return table(
    `stages-${id}`,
    columnsOf(say.stageColumns, { stage: null, at: 'moment', after: 'duration', detail: null }),
    rows,
  )
}

const calls = (title: string, lines: readonly string[]): Block[] =>
  lines.length === 0 ? [] : [paragraph(strong(title)), code(lines.join('\n'))]

/** The steps of a fault from its request to the restored service, and when clients, cluster and alerts noticed it. */
const anatomySteps = ['requested', 'effective', 'suspected', 'campaign', 'elected', 'committed', 'restored'] as const

interface AnatomyStep {
  name: (typeof anatomySteps)[number]
  /** ms since load start; null = it did not happen */
  at_ms: number | null
  /** ms since the fault took effect; negative for its request */
  from_injection_ms: number | null
  /** ms since it was undone; null = before that */
  from_heal_ms: number | null
  /** it had not happened when the observation ended, because the run ended or the next fault began */
  not_by_ms: number | null
  /** the step doesn't apply, because service was never interrupted */
  is_needless: boolean
}

/** Returns all steps of a fault. Only `restored` is expected to happen, and only if clients noticed the fault. */
export function anatomyOf(fault: FaultResult): AnatomyStep[] {
  const at: Record<AnatomyStep['name'], number | null | undefined> = {
    requested: fault.requested_ms,
    effective: fault.effective_ms,
    suspected: fault.suspected_ms,
    campaign: fault.detected_ms,
    elected: fault.elected_ms,
    committed: fault.committed_ms,
    restored: fault.restored_ms,
  }
  return anatomySteps.map((name) => {
    const at_ms = at[name] ?? null
    return {
      name,
      at_ms,
      from_injection_ms: between(fault.effective_ms, at_ms),
      from_heal_ms: at_ms !== null && at_ms < (fault.undone_ms ?? 0) ? null : between(fault.undone_ms, at_ms),
      not_by_ms: name === 'restored' && at_ms === null ? fault.censored_at_ms : null,
      is_needless: name === 'restored' && recoveryOf(fault).kind === 'no impact',
    }
  })
}

/** How long after its effect a fault was noticed, in ms; null = not at all, undefined = not observed. */
interface Detection {
  /** requests began to fail */
  client: number | null | undefined
  /** a node campaigned; without a campaign, it suspected its leader or was elected */
  cluster: number | null | undefined
  /** an alert fired */
  alert: number | null | undefined
}

export function detectionOf(fault: FaultResult): Detection {
  return {
    client: recoveryOf(fault).kind === 'not measured' ? undefined : between(fault.effective_ms, fault.onset_ms),
    cluster: between(fault.effective_ms, fault.detected_ms ?? fault.suspected_ms ?? fault.elected_ms ?? null),
    alert: fault.alert_ms === undefined ? undefined : between(fault.effective_ms, fault.alert_ms),
  }
}

function between(fromMs: number | null, toMs: number | null): number | null {
  return fromMs === null || toMs === null ? null : Math.round((toMs - fromMs) * 1e3) / 1e3
}
