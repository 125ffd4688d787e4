// Reads the JSON reports of vitest and Playwright, and counts their tests for the closing line of `npm test`.
import path from 'node:path'
import { stripVTControlCharacters } from 'node:util'
import { inRoot } from './places.mjs'

/**
 * @typedef {object} Result
 * @property {string} name of a test; of a file that failed outside its tests, for example in a hook; or of a program
 * @property {'passed' | 'failed' | 'skipped'} state
 * @property {string} [why] the first line of the error
 */

/** @param {import('vitest/node').JsonTestResults} report @returns {Result[]} */
export const resultsOfVitest = ({ testResults }) =>
  testResults.flatMap(({ name, status, message, assertionResults }) => {
    const file = path.relative(inRoot('test'), name)
    const tests = assertionResults.map((test) => ({
      name: `${file}: ${test.fullName}`,
      state: test.status === 'passed' || test.status === 'failed' ? test.status : 'skipped',
      why: firstLine(test.failureMessages?.[0]),
    }))
    const isExplained = status === 'passed' || tests.some(({ state }) => state === 'failed')
    return isExplained ? tests : [...tests, { name: file, state: 'failed', why: firstLine(message) }]
  })

/** @param {import('@playwright/test/reporter').JSONReport} report @returns {Result[]} */
export function resultsOfPlaywright({ suites, errors }) {
  const specsIn = (suite) => [...suite.specs, ...(suite.suites ?? []).flatMap(specsIn)]
  const states = { expected: 'passed', flaky: 'passed', unexpected: 'failed', skipped: 'skipped' }
  return [
    ...suites
      .flatMap(specsIn)
      .flatMap(({ file, title, tests }) =>
        tests.map(({ status, results }) => ({
          name: `${file}: ${title}`,
          state: states[status],
          why: firstLine(results.flatMap((result) => result.errors)[0]?.message),
        })),
      ),
    ...errors.map(({ message }) => ({ name: 'Playwright', state: 'failed', why: firstLine(message) })),
  ]
}

/** @param {string | undefined} message */
const firstLine = (message) =>
  stripVTControlCharacters(message ?? '')
    .trim()
    .split('\n')[0] || 'see above'

/**
 * Combines the results of a run with those of a second run, which repeated all failed tests.
 * @param {Result[]} first
 * @param {Result[]} second
 * @returns {{ results: Result[], notes: string[] }} notes: one for each test that passed only the second time
 */
export function combined(first, second) {
  const repeated = second.filter(({ state }) => state !== 'skipped')
  const states = new Map(repeated.map(({ name, state }) => [name, state]))
  const saved = first.filter(({ name, state }) => state === 'failed' && states.get(name) !== 'failed')
  return {
    results: [...first.filter(({ name, state }) => state !== 'failed' && !states.has(name)), ...repeated],
    notes: saved.map(({ name, why }) => `passed only when repeated alone: ${name}: ${why}`),
  }
}

/** @param {Result[]} results */
export function closingLine(results) {
  const [passed, failed, skipped] = ['passed', 'failed', 'skipped'].map(
    (state) => results.filter((result) => result.state === state).length,
  )
  return `${passed} passed, ${failed} failed${skipped > 0 ? `, ${skipped} skipped` : ''}`
}
