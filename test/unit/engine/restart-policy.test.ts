import { expect, it } from 'vitest'
import { RestartPolicy } from '../../../src-main/applications/compose/restart-policy'

/** Returns the pause after each exit of a container that is started again whenever its policy says so. */
function pausesOf(policy: RestartPolicy, ranMs: number[], hasFailed = true): (number | null)[] {
  return ranMs.map((ms) => {
    policy.started()
    return policy.afterExit(hasFailed, ms)
  })
}

it.each([
  ['no', null, null],
  ['always', 100, 100],
  ['unless-stopped', 100, 100],
  ['on-failure', 100, null],
])('restart: %s after a failure, and after exit code 0', (rule, afterFailure, afterSuccess) => {
  expect(pausesOf(new RestartPolicy(rule), [0])).toEqual([afterFailure])
  expect(pausesOf(new RestartPolicy(rule), [0], false)).toEqual([afterSuccess])
})

it('the pause doubles up to a minute, and begins anew after 10 s of running', () => {
  const pausesMs = pausesOf(new RestartPolicy('always'), [...Array(11).fill(9_999), 10_000])
  expect(pausesMs).toEqual([100, 200, 400, 800, 1_600, 3_200, 6_400, 12_800, 25_600, 51_200, 60_000, 100])
})

it('on-failure:N gives up after N restarts, until a fault starts the container', () => {
  expect(pausesOf(new RestartPolicy('on-failure:2'), [0, 0, 0, 0])).toEqual([100, 200, null, 100])
})
