/** Where vitest and Playwright leave their results. Stages may run side by side, so each has a folder of its own. */
import path from 'node:path'
import { inRoot } from '../../src-main/setup/places.mjs'

export const resultsFolder = () => process.env['FAULTLINE_TEST_RESULTS'] ?? inRoot('test-results')

/** @param {string} folder */
export const reportIn = (folder) => path.join(folder, 'report.json')
