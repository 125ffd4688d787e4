/**
 * Writes the figures and charts of the handbook on measured timeouts. The pages' sentences are written by hand; what is
 * measured stands between a pair of markers, and only that is replaced.
 */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { parsePlan } from '@shared/plan/parse'
import { plotSvg } from '@shared/result/charts/plot-svg'
import { type Block, blocksOf, plain } from '@shared/result/document'
import { describeConfigurations, settingsBlocks } from '@shared/result/studies/configurations'
import { duration, utcTime } from '@shared/result/words/numbers'
import type { Comparison, ElectionTrial } from '@shared/run/studies/comparison'
import { ascending, median, quantile } from '@shared/stats/quantiles'
import { medianInterval } from '@shared/stats/ranks'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { markdownTable } from '../../../src-main/report/markdown'
import { forecastTimes } from '../../../src-main/raft/sim/forecast'
import { chart } from '../elections/chart'
import { replaced } from '../elections/page'
import { paperTimesMs, settings } from '../elections/paper'

const RESOURCES = new URL('../../../resources/', import.meta.url)
const HANDBOOK = new URL('handbook/evidence/', RESOURCES)

/**
 * @param timeouts, figure16 output folders of `faultline compare --out`; without one, its part of the page stays as it
 *   is
 */
export function writePage(timeouts?: string, ...figure16: string[]): void {
  if (timeouts) {
    const measured = read(timeouts)
    writePart('which-timeout.md', 'figures', timeoutFigures(measured))
    writePart('which-timeout.md', 'settings', settingsBlocks(measured.comparison).map(settingText).join('\n\n'))
  }
  if (figure16.length > 0) writePart('raft.md', 'paper', besideThePaper(figure16.map(read)))
}

function writePart(page: string, part: string, content: string): void {
  const file = new URL(page, HANDBOOK)
  writeFileSync(file, replaced(readFileSync(file, 'utf8'), part, content))
}

interface Measured {
  comparison: Comparison
  trials: ElectionTrial[]
}

function read(dir: string): Measured {
  const comparison = JSON.parse(readFileSync(join(dir, 'comparison.json'), 'utf8')) as Comparison
  const names = comparison.configurations.map(({ name }) => name)
  const rows = readFileSync(join(dir, 'trials.csv'), 'utf8').trim().split('\n').slice(1)
  const time = (text = ''): number | null => (text === '' ? null : Number(text))
  const trials = rows.map((row): ElectionTrial => {
    const [name = '', block, order, leaderless, commit] = row.split(',')
    return {
      configuration: names.indexOf(name),
      block: Number(block),
      order: Number(order),
      leaderlessMs: time(leaderless),
      firstCommitMs: time(commit),
    }
  })
  return { comparison, trials }
}

function timeoutFigures({ comparison, trials }: Measured): string {
  const blocks = blocksOf(describeConfigurations(comparison, trials))
  const table = blocks.find((block) => block.kind === 'table' && block.id === 'configurations')
  const images = blocks.flatMap((block) => {
    if (block.kind !== 'plot' || !['recovered', 'price'].includes(block.plot.id)) return []
    const name = `timeouts-${block.plot.id}.svg`
    writeFileSync(new URL(name, HANDBOOK), `${standalone(plotSvg(block.plot))}\n`)
    return [`![${block.plot.title}](${name})`]
  })
  const { recommendation, started, system, difference_ms } = comparison
  const measured = `Measured on ${utcTime(started)} with ${system}. Differences below ${duration(difference_ms)} don’t matter here.`
  return [
    `**${recommendation.sentence}**`,
    measured,
    table?.kind === 'table' ? markdownTable(table) : '',
    ...images,
  ].join('\n\n')
}

/** Settings are copied from the page, so they keep their lines. */
function settingText(block: Block): string {
  if (block.kind === 'code')
    return `**${block.title?.replace(/, version (\S+) or later$/, ' ($1+)')}**\n\n\`\`\`\n${block.text}\n\`\`\``
  return block.kind === 'text' ? plain(block.text) : ''
}

/** An image has no surroundings that could give it a font or a colour. */
const standalone = (svg: string): string =>
  svg.replace(
    /(<svg[^>]*)font-family="inherit"([^>]*>)/,
    '$1font-family="system-ui, sans-serif"$2\n<style>svg { color: #1a2027; background: #fff } @media (prefers-color-scheme: dark) { svg { color: #e6e9ec; background: #14171a } }</style>',
  )

function besideThePaper(measurements: readonly Measured[]): string {
  const planned = ['raft-figure-16', 'raft-figure-16-narrow'].flatMap(
    (name) =>
      parsePlan(readFileSync(new URL(`comparisons/${name}.yaml`, RESOURCES), 'utf8'), noDescriptions).comparison!
        .configurations,
  )
  const limitMs = measurements[0]!.comparison.limit_ms
  const panels = settings.map((setting) => {
    const name = setting.timeoutMs.join('-')
    const own = measurements.flatMap(({ comparison, trials }) =>
      trials.filter(({ configuration }) => comparison.configurations[configuration]?.name === name),
    )
    const measured = ascending(own.flatMap(({ leaderlessMs }) => leaderlessMs ?? []))
    const all = forecastTimes(planned.find((one) => one.name === name)!.plan, 1_000)
    const simulated = all.filter((ms) => ms < limitMs)
    const paper = ascending(paperTimesMs(setting))
    return {
      name: setting.timeoutMs.join('–'),
      paper,
      simulated: { sortedMs: simulated, trials: all.length },
      measured: { sortedMs: measured, trials: own.length },
    }
  })
  const drawing = chart(
    panels.map(({ name, paper, simulated, measured }) => ({
      title: `${name} ms`,
      curves: [
        { name: 'paper', className: 'paper', sortedMs: paper, trials: paper.length },
        { name: 'simulator', className: 'stated', ...simulated },
        { name: 'real processes', className: 'fitted', ...measured },
      ],
    })),
    'Time without a leader after a leader crash: the paper, the simulator and real processes',
  )
  writeFileSync(new URL('timeouts-figure-16.svg', HANDBOOK), drawing)
  /** Trials without a result rank last. */
  const timesOf = ({ sortedMs, trials }: { sortedMs: ArrayLike<number>; trials: number }): number[] =>
    Array.from({ length: trials }, (_, i) => sortedMs[i] ?? Infinity)
  const digits = (ms: number): string => ms.toLocaleString('en', { maximumSignificantDigits: 3 })
  const text = (ms: number | null): string | null =>
    ms === null ? null : ms === Infinity ? `>${digits(limitMs)}` : digits(ms)
  const rows = panels.map(({ name, paper, simulated, measured }) => {
    const real = timesOf(measured)
    const interval = medianInterval(real)
    return [
      name,
      text(quantile(paper, 0.5)),
      text(median(timesOf(simulated))),
      text(median(real)),
      interval && [...new Set([text(interval.low), text(interval.high)])].join(' to '),
      String(real.length),
    ]
  })
  const columns = ['Timeouts (ms)', 'Paper', 'Simulator', 'Real processes', '95 % interval', 'Crashes'].map((name, i) =>
    i === 0 ? { name } : { name, quantity: 'duration' as const },
  )
  const busy = measurements
    .flatMap(({ comparison }) => [...comparison.invalid, ...comparison.warnings])
    .map((text) => `Disturbed: ${text}`)
  return [
    `![Ten settings, each with the curves of the paper, the simulator and real processes](timeouts-figure-16.svg)`,
    markdownTable({ kind: 'table', id: 'paper', columns, rows }),
    ...busy,
  ].join('\n\n')
}
