/**
 * Gives the labs of each worker of vitest and Playwright a range of ports of their own, since several files of tests
 * run at a time.
 */
const FIRST_PORT = 10_000
const PORTS_PER_WORKER = 2_500

/** Workers of vitest, which number themselves from 1. Those of Playwright follow; they count from 0. */
const VITEST_WORKERS = 5
/** Stages that run side by side have at most so many workers. */
const WORKERS_PER_LANE = 2

const { TEST_PARALLEL_INDEX: ofPlaywright, VITEST_POOL_ID: ofVitest, FAULTLINE_TEST_LANE: lane = 0 } = process.env
const worker = ofPlaywright === undefined ? Number(ofVitest) - 1 : VITEST_WORKERS + Number(ofPlaywright)
const first = FIRST_PORT + (Number(lane) * WORKERS_PER_LANE + worker) * PORTS_PER_WORKER
process.env['FAULTLINE_PORTS'] = `${first}-${first + PORTS_PER_WORKER - 1}`
