/**
 * Runs the tests of a file two at a time, each in a sandbox with ports of its own. That suits tests on small systems,
 * which mostly wait: two of them leave a processor to each.
 */
import { test } from 'vitest'
import { Sandbox } from './command-line'

/**
 * A line for a plan that must give a valid run. Requests may be sent late by 5 % of the objective's latency, which is
 * 200 ms here. So the start of the other test's system doesn't make the run invalid.
 */
export const WIDE_OBJECTIVE = 'slos: [{ name: availability, objective: 99%, good: { within: 4s } }]'

const [first, last] = process.env['FAULTLINE_PORTS']!.split('-').map(Number) as [number, number]
const middle = Math.floor((first + last) / 2)
const freeRanges = [`${first}-${middle}`, `${middle + 1}-${last}`]
/** the tests that wait for a range, in their order */
const waiting: ((ports: string) => void)[] = []

/** Use it as `it.concurrent`. The time limit of a test includes its wait for a turn. */
export const it = test.extend<{ sandbox: Sandbox }>({
  // vitest reads a fixture's dependencies from the pattern; this one has none
  // oxlint-disable-next-line no-empty-pattern
  sandbox: async ({}, use) => {
    const ports = freeRanges.pop() ?? (await new Promise<string>((resolve) => waiting.push(resolve)))
    const sandbox = new Sandbox()
    sandbox.env['FAULTLINE_PORTS'] = ports
    await use(sandbox)
    await sandbox.close().finally(() => (waiting.length > 0 ? waiting.shift()!(ports) : freeRanges.push(ports)))
  },
})
