/**
 * The checks that a description declares, from the tables of a run.
 *
 * - A request violates `then` if its last reading failed, and began at least `within` after the load. The check is ok if
 *   every acknowledged request was found or excused, and at least one was found.
 * - A request violates `atMostOnce` if it has more than one row. For calls, the violations are the largest lead that
 *   answered calls ever had over the requests that were due. A good answer that a fault has taken counts,
 *   and calls with one idempotency key count once.
 *
 * The rules that make a check unknown although something is missing or repeated are not recomputed.
 */
import { inflateRawSync } from 'node:zlib'
import Database from 'better-sqlite3'
import { parse } from 'yaml'

/** Returns the figures of each check as `report.json` has them, without sentences and examples. */
export function declaredChecks(path, run) {
  const database = new Database(path, { readonly: true })
  try {
    const { id, plan_text, load_start_ns } = database.prepare('SELECT * FROM run WHERE run = ?').get(run)
    const rows = (table) => database.prepare(`SELECT * FROM ${table} WHERE run_id = ?`).all(id)
    const [operations, readings] = [rows('operation'), rows('check_reading')]
    const calls = rows('link_calls').flatMap(({ body }) => callsIn(body, load_start_ns))
    return parse(plan_text).cluster.outline.checks.map((check) => {
      const own = readings.filter(({ name }) => name === check.name).map(({ body }) => JSON.parse(body))
      const requests = operations.filter(({ op }) => op === check.each)
      const figures = check.kind === 'one-call' ? ofCalls(check, requests, calls) : ofReadings(check, requests, own)
      return { name: check.name, ...figures }
    })
  } finally {
    database.close()
  }
}

function ofReadings({ kind, withinMs }, requests, readings) {
  const found = (what) => readings.filter((one) => one.found === what)
  const acknowledged = requests.filter(({ outcome }) => outcome === 'ok').length
  const of = { finally: 1, effect: acknowledged, 'one-row': Math.max(acknowledged, readings.length) }[kind]
  const violations = found('fails').filter(({ waitedMs }) => waitedMs >= withinMs).length
  const [held, excused] = [found('holds').length, found('excused').length]
  const unread = of - violations - held - excused
  const verdict = violations > 0 ? 'violated' : unread === 0 && held > 0 ? 'ok' : 'unknown'
  return { verdict, of, violations, unread, excused }
}

function ofCalls({ link, call }, requests, all) {
  const isCall = (name) => name === call || name?.startsWith(`${call} `) // an operation may follow the path
  const answered = all.filter((one) => one.link === link && isCall(one.request) && one.isAnswered && one.ns >= 0)
  const calls = answered.filter(({ key }, at) => !key || answered.findIndex((one) => one.key === key) === at)
  const steps = [...requests.map((one) => [one.intended_ns, -1]), ...calls.map(({ ns }) => [ns, 1])]
  let [lead, violations] = [0, 0]
  for (const [, step] of steps.toSorted((a, b) => a[0] - b[0])) violations = Math.max(violations, (lead += step))
  return { verdict: violations > 0 ? 'violated' : 'ok', of: requests.length, violations, calls: calls.length }
}

/** A row has one list for each field, and each time as the step from the one before. */
function callsIn(body, loadStartNs) {
  const {
    atNs,
    link,
    request = [],
    status = [],
    error = [],
    lostAnswer = [],
    keyHash = [],
  } = JSON.parse(inflateRawSync(body))
  let ns = -loadStartNs
  return atNs.map((step, at) => ({
    ns: (ns += step),
    link: link[at],
    request: request[at],
    key: keyHash[at],
    isAnswered: (lostAnswer[at]?.status ?? status[at] ?? NaN) < 400 && !(lostAnswer[at]?.error ?? error[at]),
  }))
}
