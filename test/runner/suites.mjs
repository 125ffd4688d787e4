/** Divides the test files between `npm test` and `npm run test:long`. Each file belongs to exactly one of them. */
import fs from 'node:fs'
import { LONG_UNIT_TESTS, TESTS_OF_FEATURES } from '../everyday.mjs'
import { LAST_SUBJECTS } from '../last.mjs'

const WITHOUT_PROCESSES = ['test/checks.test.ts', 'test/{unit,transcripts}/**/*.test.ts']
const WITH_PROCESSES = ['test/{integration,containers}/**/*.test.ts', 'test/e2e/*.spec.ts']

/**
 * Returns the files of both suites, as paths from the checkout.
 * @param {string} checkout
 * @returns {{ everyday: string[], long: string[] }}
 */
export function findSuites(checkout) {
  /** @param {string[]} patterns */
  const find = (patterns) => fs.globSync(patterns, { cwd: checkout }).toSorted()
  const [without, real] = [find(WITHOUT_PROCESSES), find(WITH_PROCESSES)]
  const [longUnit, ofFeatures] = [LONG_UNIT_TESTS, Object.values(TESTS_OF_FEATURES).flat()].map(
    (files) => new Set(files.map((file) => `test/${file}`)),
  )
  const everyday = new Set([...without.filter((file) => !longUnit.has(file)), ...ofFeatures])
  return { everyday: [...everyday], long: [...without, ...real].filter((file) => !everyday.has(file)) }
}

/**
 * Divides files into those that always run, and the subjects that follow while there is time.
 * @param {string[]} files paths from the checkout
 * @returns {{ first: string[], subjects: { subject: string, files: string[] }[] }}
 */
export function splitOffLast(files) {
  const subjects = Object.entries(LAST_SUBJECTS)
    .map(([subject, own]) => ({
      subject,
      files: own.map((file) => `test/${file}`).filter((one) => files.includes(one)),
    }))
    .filter((one) => one.files.length > 0)
  return { first: files.filter((file) => !subjects.some((one) => one.files.includes(file))), subjects }
}
