// The results of tests: how a repeat changes them, and the last lines of `npm test`.
import { stripVTControlCharacters } from 'node:util'

/**
 * @typedef {object} Result
 * @property {string} name of a test; of a file that failed outside its tests, for example in a hook; or of an error
 * @property {'passed' | 'flaky' | 'failed' | 'skipped'} state flaky = it failed, and passed when it was repeated
 * @property {string} [file] absent for an error that belongs to no test, such as an unhandled rejection
 * @property {string} [why] the message of the error
 * @property {string} [whyAgain] that of the repeat, if it has failed too
 */

/** The further lines of all errors together have at most this length, so that they fit into the end of a log. */
const DETAILS_LENGTH_MAX = 4_000

/** Returns whether a repeat may pass. An error outside of all tests always fails the run. @param {Result} result */
export const isRepeatable = ({ state, file }) => state === 'failed' && file !== undefined

/**
 * Combines the results of a run with those of its repeat. A failure stays unless the repeat shows the opposite.
 * @param {Result[]} first
 * @param {Result[]} second
 * @returns {Result[]}
 */
export function afterRepeat(first, second) {
  const repeated = second.filter(({ state }) => state !== 'skipped')
  const outcomes = Map.groupBy(repeated, ({ name }) => name)
  const ofFiles = Map.groupBy(repeated, ({ file }) => file)
  const updated = first.map((result) => {
    const again = (result.name === result.file ? ofFiles : outcomes).get(result.name)
    if (again === undefined || result.file === undefined) return result
    const failure = again.find(({ state }) => state === 'failed')
    if (result.state === 'failed') return failure ? { ...result, whyAgain: failure.why } : { ...result, state: 'flaky' }
    return failure ?? again[0]
  })
  const known = new Set(first.map(({ name }) => name))
  return [...updated, ...repeated.filter(({ name }) => !known.has(name))]
}

/**
 * Returns a failure for each file of which no test has run or was skipped, so that no file drops out of a suite.
 * @param {string[]} files paths from the checkout
 * @param {Result[]} results
 * @returns {Result[]}
 */
export function filesWithoutResult(files, results) {
  const seen = new Set(results.flatMap(({ name, file }) => (file ? [`test/${file}`, `test/e2e/${file}`] : name)))
  return files.filter((file) => !seen.has(file)).map((name) => ({ name, state: 'failed', why: 'no test ran' }))
}

/**
 * Returns the errors that have several lines, a line for each test that is flaky or failed, the two closing lines, and
 * the exit code.
 * @param {Result[]} results
 */
export function conclusionOf(results) {
  const [passed, flaky, failed, skipped] = ['passed', 'flaky', 'failed', 'skipped'].map((state) =>
    results.filter((result) => result.state === state),
  )
  const skips = skipped.length > 0 ? `, ${skipped.length} skipped` : ''
  return {
    details: detailsOf([...flaky, ...failed]),
    problems: [...flaky, ...failed].map(({ state, name, why }) => `${state}: ${name}: ${why?.split('\n')[0]}`),
    totals: `${flaky.length} flaky\n${passed.length} passed, ${failed.length} failed${skips}\n`,
    exitCode: failed.length > 0 ? 1 : 0,
  }
}

/** Returns what the first lines of the errors leave out. A failure gets twice the room of a flaky test. @param {Result[]} problems */
function detailsOf(problems) {
  const errors = problems.flatMap(({ state, name, why = '', whyAgain = why }) => {
    const share = state === 'failed' ? 2 : 1
    return [
      ...(why.includes('\n') ? [{ title: name, text: why, share }] : []),
      ...(whyAgain === why ? [] : [{ title: `${name} (repeated)`, text: whyAgain, share }]),
    ]
  })
  const shares = errors.reduce((sum, { share }) => sum + share, 0)
  return errors.map(({ title, text, share }) => {
    const length = Math.floor((DETAILS_LENGTH_MAX * share) / shares)
    return `${title}\n${text.length > length ? `${text.slice(0, length)}…` : text}`.replaceAll('\n', '\n    ')
  })
}

/** @param {import('@playwright/test/reporter').JSONReport} report @returns {Result[]} */
export function resultsOfPlaywright({ suites, errors }) {
  const specsIn = (suite) => [...suite.specs, ...(suite.suites ?? []).flatMap(specsIn)]
  const states = { expected: 'passed', flaky: 'flaky', unexpected: 'failed', skipped: 'skipped' }
  return [
    ...suites.flatMap(specsIn).flatMap(({ file, title, tests }) =>
      tests.map(({ status, results }) => ({
        name: `${file}: ${title}`,
        file,
        state: states[status],
        why: plain(results.flatMap((result) => result.errors)[0]?.message),
      })),
    ),
    ...errors.map(({ message }) => ({ name: 'error outside of tests', state: 'failed', why: plain(message) })),
  ]
}

/** Returns a message without colors and empty lines. @param {string | undefined} message */
export const plain = (message) =>
  stripVTControlCharacters(message ?? '')
    .trim()
    .replaceAll(/\n\s*\n/g, '\n') || 'see above'
