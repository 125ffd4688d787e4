/** The seed of all random tests. It is fixed, so that a failure repeats. FAULTLINE_TEST_SEED explores other cases. */
import fc from 'fast-check'

const given = process.env['FAULTLINE_TEST_SEED'] || '1'
if (!/^\d{1,9}$/.test(given)) throw new Error(`FAULTLINE_TEST_SEED must be a whole number of up to 9 digits: ${given}`)

export const TEST_SEED = Number(given)

fc.configureGlobal({ seed: TEST_SEED })
