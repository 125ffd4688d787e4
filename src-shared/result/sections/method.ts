/** How reliable the result is, and how to repeat the run. */
import { texts, words } from '../../languages'
import { isAbout } from '../../languages/message'
import { translated } from '../../languages/translated'
import type { FidelityGate } from '../../run/figures/fidelity'
import { had, hadLoad, ranElsewhere, type Report, type ReportModel } from '../../run/report'
import type { Deciles } from '../../stats/quantiles'
import {
  type Block,
  code,
  columnsOf,
  facts,
  list,
  note,
  paragraph,
  type Section,
  section,
  table,
  type RichText,
  toned,
} from '../document'
import { objectivesOf } from '../outcome'
import { count, duration } from '../words/numbers'

export function validity({ report }: ReportModel): Section | null {
  if ((ranElsewhere(report) || !hadLoad(report)) && report.valid) return null
  const say = words.validity
  if (!hadLoad(report)) return section('validity', say.title, [list(report.invalid.map(translated))])
  const { gates } = report.fidelity
  const value = ({ unit }: FidelityGate, of: number | null): string => (unit === 'ms' ? duration(of) : count(of))
  const checks = gates.map((gate) => [
    say.checks[gate.gate],
    value(gate, gate.measured),
    value(gate, gate.limit),
    toned(gate.passed, say.yes, say.no),
  ])
  return section(
    'validity',
    say.title,
    [
      report.invalid.length > 0 && list(report.invalid.map(translated)),
      table('checks', columnsOf(say.columns, { check: null, measured: null, limit: null, passed: null }), checks),
    ],
    { summary: say.summary(gates.filter((gate) => gate.passed).length, gates.length, report.valid) },
  )
}

export function overhead({ report }: ReportModel): Section | null {
  if (ranElsewhere(report)) return null
  const { calibration, cpu } = report
  const say = words.overhead
  const hop = calibration?.hops.find(({ path }) => path === 'client') ?? calibration?.hops[0]
  const hasContainers = calibration?.missing.some((what) => isAbout(what, 'containerLinks.overhead.notMeasured'))
  const summary = hasContainers ? texts.containerLinks.overhead.tapOnly : say.summary
  const use = cpu.map((one) => [one.process, one.cores_mean, one.rss_bytes_max])
  return section(
    'overhead',
    say.title,
    [
      ...(calibration ? overheadBlocks(calibration) : [paragraph(say.none)]),
      cpu.length > 0 &&
        table(
          'processes',
          columnsOf(say.processColumns, { process: null, cores: 'factor', memory: 'bytes' }),
          use,
          say.processes,
        ),
    ],
    { summary: hop ? summary(duration(hop.added_ms), hop.path) : words.outcome.notMeasured },
  )
}

/** Median with the 10th to 90th percentile. */
const spread = ({ p10, p50, p90 }: Deciles): RichText => [
  duration(p50),
  { kind: 'note', text: words.overhead.range(duration(p10), duration(p90)) },
]

function overheadBlocks({
  hops,
  fsync_ms,
  timer_lag_ms,
  missing,
}: NonNullable<Report['calibration']>): (Block | false)[] {
  const say = words.overhead
  const trips = hops.map(({ path, direct_ms, proxied_ms, added_ms, added_spread_ms }) => {
    const added = `${duration(added_ms)}${added_spread_ms === null ? '' : ` ± ${duration(added_spread_ms)}`}`
    return [say.paths[path], spread(direct_ms), spread(proxied_ms), added, direct_ms.n]
  })
  return [
    hops.length > 0 &&
      table(
        'round-trips',
        columnsOf(
          { ...say.columns, ...(hops[0]!.path === 'tap' && { proxied: say.withTap }) },
          { path: null, direct: null, proxied: null, added: null, pairs: 'count' },
        ),
        trips,
      ),
    facts([fsync_ms && [say.fsync, spread(fsync_ms)], timer_lag_ms && [say.timer, spread(timer_lag_ms)]]),
    note(say.note),
    missing.length > 0 && note(say.missing(missing.map(translated))),
  ]
}

export function limits({ report }: ReportModel): Section {
  const say = words.limits
  if (ranElsewhere(report)) return section('limits', say.title, [list(say.elsewhere)])
  const items = report.host.system?.startsWith('etcd') ? [...say.all, ...say.etcd] : say.all
  return section('limits', say.title, [list(items)], { summary: say.summary })
}

export function reproduce({ report, startedAt }: ReportModel): Section | null {
  if (ranElsewhere(report)) return null
  const say = words.reproduce
  const { host, plan, cleanup } = report
  return section(
    'reproduce',
    say.title,
    [
      code(`faultline run plan.yaml --seed ${plan.seed}`),
      note(reproduceNote(report)),
      facts([
        [say.run, code(report.run)],
        [say.started, { kind: 'time', iso: startedAt }],
        report.load_start != null && [say.loadStart, code(report.load_start)],
        report.continues !== undefined && [say.continues, code(report.continues)],
        [say.seed, code(String(plan.seed))],
        [say.sha, code(plan.sha256)],
        [say.os, host.os],
        [say.cpu, say.cores(host.cpu, host.cores)],
        [say.versions, say.versionsText(host.node, host.toxiproxy, host.system ?? host.raft)],
        [say.cleanup, say.cleanupText(cleanup.done, cleanup.of)],
      ]),
    ],
    { summary: say.summary(plan.seed) },
  )
}

function reproduceNote(report: Report): string {
  if (had(report, 'timeouts')) return texts.timeoutReport.reproduceNote
  if (!hadLoad(report)) return texts.callReport.reproduceNote
  return had(report, 'services') && !had(report, 'leader') ? texts.impact.reproduceNote : words.reproduce.note
}

export function plan({ planText }: ReportModel): Section {
  const text = planText.trimEnd()
  return section('plan', words.plan.title, [code(text)], { summary: words.plan.summary(text.split('\n').length) })
}

export function terms({ report }: ReportModel): Section {
  const say = words.terms
  const { outcomes, general, ofObjective, ofLeader, ofRegister } = say
  const all = [
    had(report, 'register') ? outcomes : [outcomes[0], texts.impact.outcomeTerm],
    ...general,
    ...(objectivesOf(report).length > 0 ? ofObjective : []),
    ...(had(report, 'leader') ? ofLeader : []),
    ...(had(report, 'register') ? ofRegister : []),
  ]
  return section('terms', say.title, [facts(all.map(([name, value]) => [name!, value!]))], { summary: say.summary })
}
