/**
 * `sim election`: measures how long a cluster has no leader after a crash, in virtual time. Prints a table and a curve.
 */
import { FaultlineError } from '@shared/failure'
import {
  ELECTION_LIMIT_MS,
  type ElectionOptions,
  electionResult,
  type ElectionResult,
  electionTimes,
  type ElectionTimes,
} from '../../sim/election'
import { StatusLine } from '../progress'
import { oneOf, wholeNumber } from '../values'
import type { VerbArguments } from '../verb'

export const electionHelp = [
  '  --nodes N            nodes of the cluster, including the leader that crashes (default 5)',
  '  --timeout MIN..MAX   shortest and longest election timeout in ms (default 150..300)',
  '  --broadcast MS       time for a request and its answer; one way takes half of it ± 10 % (default 15)',
  '  --trials N           number of crashes (default 1000)',
  '  --seed N             equal seeds give equal elections (default 1)',
  '  --logs NAME          equal: every survivor can win; handicapped (default): half of them have shorter logs and can not',
].join('\n')

const MOST_NODES = 15
const MOST_TRIALS = 1_000_000
const LONGEST_TIMEOUT_MS = 60_000
const LONGEST_BROADCAST_MS = 10_000
const TRIALS_PER_STATUS = 100
const CURVE_COLUMNS = 60
const LEVELS = ' ▁▂▃▄▅▆▇█'

export async function simElection({ values, out }: VerbArguments): Promise<void> {
  const unsupported = ['seeds', 'faults', 'keep'].find((name) => values[name] !== undefined)
  if (unsupported !== undefined) {
    const remedy = 'use --seed N for the random numbers and --trials N for the number of crashes'
    throw new FaultlineError('usage', `sim election takes no --${unsupported}`, remedy)
  }
  const options = readOptions(values)
  const startMs = performance.now()
  using status = new StatusLine()
  const times = electionTimes(
    options,
    (done) => done % TRIALS_PER_STATUS === 0 && status.show(`${done}/${options.trials} crashes`),
  )
  status.erase()
  const seconds = Math.round(performance.now() - startMs) / 1000
  const result = electionResult(options, times)
  for (const line of describe(options, result, times)) out.line(line)
  out.line(`${seconds.toFixed(2)} s`)
  out.document({ ...result, seconds })
}

function readOptions(values: VerbArguments['values']): ElectionOptions {
  return {
    nodes: wholeNumber('--nodes', values.nodes ?? 5, 3, MOST_NODES),
    timeoutMs: range(String(values.timeout ?? '150..300')),
    broadcastMs: milliseconds('broadcast', String(values.broadcast ?? '15'), 0, LONGEST_BROADCAST_MS),
    trials: wholeNumber('--trials', values.trials ?? 1000, 1, MOST_TRIALS),
    seed: wholeNumber('--seed', values.seed ?? 1, 0),
    logs: oneOf(['handicapped', 'equal'], values.logs ?? 'handicapped', 'value of --logs'),
  }
}

function milliseconds(name: string, text: string, least: number, most: number): number {
  const value = /^\s*\d+(\.\d+)?\s*$/.test(text) ? Number(text) : NaN
  if (value >= least && value <= most) return value
  throw new FaultlineError(
    'usage',
    `"${text}" is not a valid value for --${name}`,
    `use milliseconds from ${least} to ${most}, without a unit`,
  )
}

function range(text: string): [number, number] {
  const ends = text.split('..')
  const example = 'e.g. --timeout 150..300'
  if (ends.length !== 2)
    throw new FaultlineError('usage', `"${text}" is not a valid value for --timeout`, `use two times in ms, ${example}`)
  const [minMs, maxMs] = ends.map((end) => milliseconds('timeout', end, 1, LONGEST_TIMEOUT_MS)) as [number, number]
  if (minMs > maxMs)
    throw new FaultlineError(
      'usage',
      `--timeout ${text}: the range ends before it starts`,
      `put the shorter timeout first, ${example}`,
    )
  return [minMs, maxMs]
}

function describe(options: ElectionOptions, result: ElectionResult, times: ElectionTimes): string[] {
  const { nodes, timeoutMs, broadcastMs, logs, seed } = options
  const columns = ['mean', 'p50', 'p90', 'p99', 'max', 'closed form']
  const { mean_ms, p50_ms, p90_ms, p99_ms, max_ms, closed_form_ms } = result
  const figures = [mean_ms, p50_ms, p90_ms, p99_ms, max_ms, closed_form_ms].map((ms) =>
    ms === null ? '–' : ms.toFixed(1),
  )
  const row = (cells: string[]) => cells.map((cell, i) => cell.padStart(i === 5 ? 13 : 10)).join('')
  return [
    `${nodes} nodes, timeouts ${timeoutMs.join('–')} ms, broadcast ${broadcastMs} ms, ${logs} logs, seed ${seed}`,
    `time without a leader in ms, leader crashes: ${result.trials}`,
    row(columns),
    row(figures),
    ...(logs === 'handicapped' && closed_form_ms !== null ? ['(the closed form is for --logs equal)'] : []),
    ...(result.censored > 0 ? [censoredNote(result)] : []),
    ...curve(times),
  ]
}

function censoredNote({ censored, trials }: ElectionResult): string {
  const limit = `${ELECTION_LIMIT_MS / 1000} s`
  return `${censored} of ${trials} elections were not over after ${limit} of virtual time; they count with ${limit}, so the figures are lower bounds`
}

/**
 * Draws which share of elections is over by which time. It leaves out the slowest 1 %, which would compress the rest.
 */
function curve({ sortedMs, censored }: ElectionTimes): string[] {
  const ended = sortedMs.length - censored
  if (ended === 0) return []
  const endMs = sortedMs[Math.min(ended, Math.ceil(sortedMs.length * 0.99)) - 1]!
  let finished = 0
  const bars = Array.from({ length: CURVE_COLUMNS }, (_, column) => {
    const untilMs = (endMs * (column + 1)) / CURVE_COLUMNS
    while (finished < ended && sortedMs[finished]! <= untilMs) finished++
    return LEVELS[finished === 0 ? 0 : Math.max(1, Math.floor((finished / sortedMs.length) * (LEVELS.length - 1)))]
  })
  return [
    `share of elections   |${bars.join('')}|`,
    `${' '.repeat(21)}0${`${endMs.toFixed(0)} ms`.padStart(CURVE_COLUMNS)}`,
  ]
}
