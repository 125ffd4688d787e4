/**
 * `sim election`: measures how long a cluster has no leader after a crash, in virtual time. Prints a table and a curve.
 */
import { texts } from '@shared/languages'
import { message } from '@shared/languages/message'
import { widthOf } from '@shared/result/words/width'
import {
  ELECTION_LIMIT_MS,
  type ElectionOptions,
  electionResult,
  type ElectionResult,
  electionTimes,
  type ElectionTimes,
} from '../../raft/sim/election'
import { rightAligned } from '../layout'
import { withDefault } from '../options'
import { StatusLine } from '../progress'
import { choice, integer, usageError, type ValueType } from '../values'
import { form } from '../verb'

const help = texts.help.verbs.sim.election
const say = texts.simulator.election

const MOST_NODES = 15
const MOST_TRIALS = 1_000_000
const LONGEST_TIMEOUT_MS = 60_000
const LONGEST_BROADCAST_MS = 10_000
const TRIALS_PER_STATUS = 100
const CURVE_COLUMNS = 60
const LEVELS = ' ▁▂▃▄▅▆▇█'

const milliseconds = (least: number, most: number): ValueType<number> => ({
  placeholder: 'MS',
  read(text, option) {
    const value = /^\s*\d+(\.\d+)?\s*$/.test(text) ? Number(text) : NaN
    if (value >= least && value <= most) return value
    throw usageError(message.usage.invalidValue(option, text), message.simulator.election.writeMs(least, most))
  },
})

const timeouts: ValueType<[number, number]> = {
  placeholder: 'MIN..MAX',
  read(text, option) {
    const { writeRange, reversed, shorterFirst } = message.simulator.election
    const ends = text.split('..')
    if (ends.length !== 2) throw usageError(message.usage.invalidValue(option, text), writeRange)
    const [minMs, maxMs] = ends.map((end) => milliseconds(1, LONGEST_TIMEOUT_MS).read(end, option)) as [number, number]
    if (minMs > maxMs) throw usageError(reversed(option, text), shorterFirst)
    return [minMs, maxMs]
  },
}

export const simElection = form({
  action: 'election',
  help: help.summary,
  options: {
    nodes: withDefault(integer(3, MOST_NODES), 5, help.nodes),
    timeout: withDefault(timeouts, '150..300', help.timeout),
    broadcast: withDefault(milliseconds(0, LONGEST_BROADCAST_MS), 15, help.broadcast),
    trials: withDefault(integer(1, MOST_TRIALS), 1000, help.trials),
    seed: withDefault(integer(0), 1, help.seed),
    logs: withDefault(choice('KIND', ['handicapped', 'equal']), 'handicapped', help.logs),
  },
  async run({ options: { nodes, timeout: timeoutMs, broadcast: broadcastMs, trials, seed, logs }, out }) {
    const options = { nodes, timeoutMs, broadcastMs, trials, seed, logs }
    const startMs = performance.now()
    using status = new StatusLine()
    const times = electionTimes(
      options,
      (done) => done % TRIALS_PER_STATUS === 0 && status.show(say.progress(done, trials)),
    )
    status.erase()
    const seconds = Math.round(performance.now() - startMs) / 1000
    const result = electionResult(options, times)
    for (const line of describe(options, result, times)) out.line(line)
    out.line(say.took(seconds.toFixed(2)))
    out.document({ ...result, seconds })
  },
})

function describe(options: ElectionOptions, result: ElectionResult, times: ElectionTimes): string[] {
  const { nodes, timeoutMs, broadcastMs, logs, seed } = options
  const columns = [say.mean, 'p50', 'p90', 'p99', say.max, say.closedForm]
  const { mean_ms, p50_ms, p90_ms, p99_ms, max_ms, closed_form_ms } = result
  const figures = [mean_ms, p50_ms, p90_ms, p99_ms, max_ms, closed_form_ms].map((ms) =>
    ms === null ? '–' : ms.toFixed(1),
  )
  const row = (cells: string[]) => cells.map((cell, i) => rightAligned(cell, i === 5 ? 13 : 10)).join('')
  return [
    say.settings(nodes, timeoutMs.join('–'), broadcastMs, logs, seed),
    say.heading(result.trials),
    row(columns),
    row(figures),
    ...(logs === 'handicapped' && closed_form_ms !== null ? [say.closedFormNote] : []),
    ...(result.censored > 0 ? [say.censored(result.censored, result.trials, ELECTION_LIMIT_MS / 1000)] : []),
    ...curve(times),
  ]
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
    `${say.curve}  |${bars.join('')}|`,
    `${' '.repeat(widthOf(say.curve) + 2)}0${`${endMs.toFixed(0)} ms`.padStart(CURVE_COLUMNS)}`,
  ]
}
