/**
 * Whether the history is linearizable (Herlihy & Wing 1990, who prove that each key can be checked separately): is
 * there an order of the operations in which each takes effect between its start and its end, and returns what the
 * register held?
 *
 * This is Wing and Gong's search: take any operation that started before every other one ended, apply it, and continue;
 * backtrack if nothing fits. Each configuration (operations taken, value of the register) is visited once. A failed
 * operation had no effect, a read without an answer contains no information, and an unknown write may take effect at
 * any later time, or never.
 */
export function linearizable(operations) {
  const keys = Object.values(Object.groupBy(operations, ({ key }) => key))
  const isAnswered = operations.some(({ outcome }) => outcome === 'ok') // without an answer, there is nothing to check
  return {
    verdict: !isAnswered ? 'unknown' : keys.every(isExplained) ? 'ok' : 'violated',
    operations: operations.length,
    keys: keys.length,
  }
}

function isExplained(operations) {
  const seen = seenValues(operations)
  const told = operations
    .filter(({ op, outcome }) => outcome === 'ok' || (outcome === 'unknown' && op !== 'get'))
    // No answer shows its value, and every answer contains the previous value. So it makes no difference whether it
    // took effect.
    .filter(
      ({ op, outcome, value }) => outcome === 'ok' || op === 'delete' || [...seen].some((text) => text.includes(value)),
    )
    .map((operation) => ({ ...operation, endNs: operation.outcome === 'ok' ? operation.end_ns : Infinity }))
    // Tries the order of the log first. Usually it is legal, and the search never backtracks.
    .sort((a, b) => (a.index ?? Infinity) - (b.index ?? Infinity) || a.start_ns - b.start_ns)
  const needed = told.filter(({ outcome }) => outcome === 'ok').length
  const looked = new Set()
  const path = [{ register: null, taken: new Set(), next: 0, done: 0 }]
  while (path.length > 0) {
    const here = path.at(-1)
    if (here.done === needed) return true
    const step = nextStep(told, here, looked)
    if (step === null) path.pop()
    else path.push(step)
  }
  return false
}

function nextStep(told, here, looked) {
  const firstEndNs = told.reduce(
    (least, { endNs }, at) => (here.taken.has(at) ? least : Math.min(least, endNs)),
    Infinity,
  )
  while (here.next < told.length) {
    const at = here.next++
    const operation = told[at]
    if (here.taken.has(at) || operation.start_ns > firstEndNs) continue
    const register = applied(operation, here.register)
    if (register === undefined) continue
    const taken = new Set(here.taken).add(at)
    const configuration = `${[...taken].sort((a, b) => a - b).join()} ${JSON.stringify(register)}`
    if (looked.has(configuration)) continue
    looked.add(configuration)
    return { register, taken, next: 0, done: here.done + (operation.outcome === 'ok' ? 1 : 0) }
  }
  return null
}

/** Returns the value after the operation (null: absent); undefined if its answer contradicts the value before. */
function applied({ op, outcome, value, expect, result, swapped, prior }, register) {
  if (outcome === 'ok' && op !== 'get' && prior !== undefined && prior !== register) return undefined
  switch (op) {
    case 'get':
      return result === register ? register : undefined
    case 'put':
      return value
    case 'delete':
      return null
    case 'append':
      return (register ?? '') + value
    case 'cas': {
      const fits = register === expect
      if (outcome === 'ok' && swapped !== fits) return undefined
      return fits ? value : register
    }
    default:
      throw new Error(`no such operation: ${op}`)
  }
}

function seenValues(operations) {
  const answers = operations.filter(({ outcome }) => outcome === 'ok').flatMap(({ result, prior }) => [result, prior])
  return new Set([...answers, ...operations.map(({ expect }) => expect)].filter((text) => typeof text === 'string'))
}
