/**
 * Recomputes `effects` of a run that went call by call, from its attempts. It covers systems whose effects are all new
 * rows, and whose requests leave the same each time.
 *
 * - The footprint is what the last sending before the first fault has left.
 * - An attempt is done twice if a table has more new rows than in the footprint, also together with the user's repeat.
 * - Otherwise, with fewer rows, it is lost after a success, and half done after an error that has left any row.
 */
import { inflateRawSync } from 'node:zlib'
import Database from 'better-sqlite3'

/** @param path a `faultline.db` with one run, opened read-only */
export function readAttempts(path) {
  const database = new Database(path, { readonly: true })
  try {
    const rows = database.prepare('SELECT body FROM attempt ORDER BY id').all()
    return rows.map(({ body }) => JSON.parse(inflateRawSync(body).toString()))
  } finally {
    database.close()
  }
}

/** Identifies a set of faults. */
export const faultsText = (faults) => faults.map((one) => `${one.fault} ${one.link} ${one.nth} ${one.call}`).join(' + ')

export function recomputeEffects(attempts) {
  const sent = attempts.filter(({ kind }) => kind === 'request')
  const learning = sent.slice(0, sent.findIndex(hasFaults))
  const footprints = new Map(learning.map(({ request, first }) => [request, rowsOf(first)]))
  const outcomes = new Map(sent.map((one) => [one.number, outcomeOf(one, footprints.get(one.request))]))
  const trials = Map.groupBy(sent.filter(hasFaults), ({ request, faults }) => `${request} ${faultsText(faults)}`)
  const hit = [...trials.values()].flatMap(
    (same) => same.findLast(({ faults }) => faults.every((one) => one.isHit)) ?? [],
  )
  const idleCalls = attempts.flatMap(({ seen }) => seen?.calls ?? [])
  const [first, last] = [attempts[0], attempts.at(-1)]
  return {
    attempts: attempts.length,
    faults_hit: hit.length,
    not_hit: trials.size - hit.length,
    took_ms: Math.round((last.atNs - first.atNs) / 1e6 + last.tookMs),
    background: [...new Set(idleCalls.map(({ link, call }) => `${link} ${call}`))].sort(),
    /** by request: the new rows of each table */
    footprints,
    /** by the number of an attempt: its `kind`, and the `rows` of each table that differs */
    outcomes,
    /** the last attempt of each set of faults that has hit */
    hit,
  }
}

const hasFaults = ({ faults }) => faults.length > 0

function rowsOf(...sendings) {
  const rows = {}
  for (const { table, gained } of sendings.flatMap(({ changes }) => changes))
    if (gained > 0) rows[table] = (rows[table] ?? 0) + gained
  return rows
}

function outcomeOf({ first, again }, footprint) {
  const tables = Object.keys(footprint)
  const result = (kind, left) => ({
    kind,
    rows: Object.fromEntries(tables.filter((one) => left[one] !== footprint[one]).map((one) => [one, left[one] ?? 0])),
  })
  const hasMore = (left) => tables.some((table) => left[table] > footprint[table])
  const hasLess = (left) => tables.some((table) => (left[table] ?? 0) < footprint[table])
  const once = rowsOf(first)
  if (hasMore(once)) return result('done-twice', once)
  if (first.answer.outcome === 'ok') return result(hasLess(once) ? 'lost' : 'fine', once)
  const hasLeftAny = tables.some((table) => once[table] > 0)
  if (hasLeftAny && hasLess(once)) return result('half-done', once)
  const both = again ? rowsOf(first, again) : once
  return hasMore(both) ? result('done-twice', both) : result(hasLeftAny ? 'failed_but_done' : 'failed_cleanly', once)
}
