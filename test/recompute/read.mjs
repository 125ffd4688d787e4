/**
 * Reads the records of a run: `history.jsonl` line by line, and the tables of `faultline.db` with SQL. Converts all
 * times to milliseconds since load start.
 */
import { createHash } from 'node:crypto'
import Database from 'better-sqlite3'
import { planOf } from './plan.mjs'
import { isSound } from './value.mjs'

/**
 * @param path a `faultline.db`, opened read-only
 * @param historyText the run's `history.jsonl`
 */
export function readRun(path, run, historyText) {
  const database = new Database(path, { readonly: true })
  try {
    const row = database.prepare('SELECT * FROM run WHERE run = ?').get(run)
    const rows = (sql) => database.prepare(sql).all(row.id)
    const sinceLoadMs = (ns) => (ns - row.load_start_ns) / 1e6
    const bodies = (table, columns) =>
      rows(`SELECT at_ns, ${columns}, body FROM ${table} WHERE run_id = ? ORDER BY at_ns, id`).map(
        ({ at_ns, body, ...rest }) => ({
          atMs: sinceLoadMs(at_ns),
          ...rest,
          ...JSON.parse(body),
        }),
      )
    const events = bodies('event', 'kind')
    const plan = planOf(row.plan_text, events.find(({ kind }) => kind === 'warmed-up')?.warmUp)
    return {
      plan,
      planSha256: createHash('sha256').update(row.plan_text).digest('hex'),
      seed: row.seed, // from the plan or the command line
      cores: JSON.parse(row.host).cores,
      end: row.end,
      stoppedBy: row.stopped_by,
      isStoppedEarly: row.end !== 'COMPLETED',
      labReasons: JSON.parse(row.invalid),
      notSent: row.not_sent,
      events,
      nodeSamples: bodies('node_sample', 'node'),
      labSamples: bodies('lab_sample', 'process'),
      acks: rows('SELECT node, term, at_ns FROM quorum_ack WHERE run_id = ? ORDER BY at_ns, id').map(
        ({ at_ns, ...ack }) => ({
          ...ack,
          atMs: sinceLoadMs(at_ns),
        }),
      ),
      sendLags: rows('SELECT second, send_lag_histogram AS lag FROM load_interval WHERE run_id = ?'),
      operations: operationsOf(historyText, rows(BESIDE_HISTORY), plan),
    }
  } finally {
    database.close()
  }
}

/** Returns what the public history lacks: when a request settled, which node answered, and the number of attempts. */
const BESIDE_HISTORY =
  'SELECT start_ns, settled_ns, node, attempts FROM operation WHERE run_id = ? ORDER BY start_ns, id'

function operationsOf(historyText, beside, { groups, timeLimitsMs }) {
  const limitMs = (client) => timeLimitsMs[client.includes('/') ? groups.indexOf(client.split('/')[0]) : 0]
  const lines = historyText
    .split('\n')
    .filter((line) => line !== '')
    .map((line) => JSON.parse(line))
  if (lines.length !== beside.length)
    throw new Error(`history.jsonl has ${lines.length} operations, the database ${beside.length}`)
  return lines.map((line, at) => {
    const { start_ns, settled_ns, node, attempts } = beside[at]
    if (line.start_ns !== start_ns) throw new Error(`operation ${at + 1} of history.jsonl is not that of the database`)
    return {
      ...line,
      intendedMs: line.intended_ns / 1e6,
      settledMs: settled_ns / 1e6,
      // How long a user waited, from the time at which the request was due.
      waitedMs: ((line.end_ns ?? settled_ns) - line.intended_ns) / 1e6,
      // The same for limits: a failed request counts at least at the client's time limit.
      latencyMs: Math.max((settled_ns - line.intended_ns) / 1e6, line.outcome === 'ok' ? 0 : limitMs(line.client)),
      isSound: isSound(line),
      answeredBy: node,
      attempts,
    }
  })
}
