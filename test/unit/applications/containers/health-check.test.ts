/** When a health check that fails is given up. Its commands run in a local shell. */
import { spawnSync } from 'node:child_process'
import { expect, it } from 'vitest'
import { HealthCheck } from '../../../../src-main/applications/compose/health-check'

const run = async ([program, ...words]: readonly string[]) => {
  const { status, stderr } = spawnSync(program!, words, { encoding: 'utf8' })
  return { code: status!, output: stderr }
}

const newCheck = (isRequired = false) =>
  new HealthCheck({ run }, { isRequired, readyWithinMs: 180_000 }, () => undefined)

async function isReady(check: HealthCheck, line: string, afterS: number, intervalS = 0): Promise<boolean> {
  const Healthcheck = { Test: ['CMD-SHELL', line], Timeout: 0, StartPeriod: 0, Retries: 0, Interval: intervalS * 1e9 }
  const ms = afterS * 1000
  return (await check.failure({ Tty: false, Healthcheck }, { runningMs: ms, failingMs: ms })) === null
}

it.each([
  ['is awaited as long as the engine would call it starting', 'false', 89, 0, false],
  ['is given up then', 'false', 91, 0, true],
  ['is awaited for 30 s in any case', 'false', 29, 1, false],
  ['is given up before the whole start would fail', 'false', 150, 3_600, true],
  ['is given up at once without its program', 'no-such-tool -f || exit 1', 0, 0, true],
  ['is awaited if it has another program to try', 'no-such-tool -f || grep -q a /dev/null || exit 1', 0, 0, false],
])('a check that has never passed %s', async (_, line, afterS, intervalS, expected) => {
  expect(await isReady(newCheck(), line, afterS, intervalS)).toBe(expected)
})

it('a check that has passed before, or that another service waits for, is never given up', async () => {
  const check = newCheck()
  expect(await isReady(check, 'true', 0)).toBe(true)
  expect(await isReady(check, 'false', 1_000)).toBe(false)
  expect(await isReady(newCheck(true), 'false', 1_000)).toBe(false)
})
