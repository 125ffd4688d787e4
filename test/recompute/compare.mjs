/** Compares a report with its recomputation, figure by figure. */

/**
 * Permitted differences. The report rounds times to microseconds (so differences of two times can be off by two), rates
 * and means to thousandths, and cores to four digits. Everything else may differ only by floating-point errors.
 */
const ROUNDING = [
  [/^pool\./, 0.005], // from rounded cores
  [/_ms|latency.*observed|response.*observed|recovery|unavailability|leaderless|caught_up/, 0.0011],
  [/cores_mean/, 0.000051],
  [/_per_|_mean|(goodput|attempts)\.observed/, 0.0011],
  [/./, 1e-9],
]

/**
 * @returns {{ differences: string[], uncovered: string[], unreported: string[] }} figures that differ, fields of the
 *   report that were not recomputed, and recomputed fields that the report lacks
 */
export function compare(report, recomputed, path = '') {
  const found = { differences: [], uncovered: [], unreported: [] }
  const [reported, own] = [entriesOf(report), entriesOf(recomputed)]
  for (const name of new Set([...reported.keys(), ...own.keys()])) {
    const here = path === '' ? name : `${path}.${name}`
    const [value, mine] = [reported.get(name), own.get(name)]
    if (mine === undefined) found.uncovered.push(here)
    else if (value === undefined) found.unreported.push(here)
    else if (isMany(value) && isMany(mine)) {
      const inside = compare(value, mine, here)
      for (const kind of Object.keys(found)) found[kind].push(...inside[kind])
    } else if (!isSame(value, mine, roundingOf(here)))
      found.differences.push(`${here}: reported ${value}, recomputed ${mine}`)
  }
  return found
}

/** Identifies elements of a list by their name, if they have one. */
function entriesOf(many) {
  const named = (one, at) => [one?.id ?? one?.process ?? one?.name ?? `${at}${one?.metric ?? ''}`, one]
  const entries = Array.isArray(many) ? many.map(named) : Object.entries(many)
  return new Map(entries.filter(([, value]) => value !== undefined))
}

function isMany(value) {
  return typeof value === 'object' && value !== null
}

function isSame(value, own, rounding) {
  if (typeof value !== 'number' || typeof own !== 'number') return value === own
  return Math.abs(value - own) <= rounding
}

function roundingOf(figure) {
  return ROUNDING.find(([names]) => names.test(figure))[1]
}
