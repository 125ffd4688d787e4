/**
 * A comparison on real clusters: it can be interrupted in any way, leaves nothing behind, and continues where it was
 * cut off.
 */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import type { Comparison } from '@shared/run/studies/comparison'
import { findElectron } from '../../../src-main/setup/electron.mjs'
import { openStore } from '../../../src-main/store/store'
import { textOfPdf } from '../../unit/report/read-back'
import { until } from '../../until'
import { type RunningCommand, Sandbox, untilLogged } from './command-line'
import { expectGone, expectNothingLeft } from './mid-run'

const PLAN = `
faultline: 1
title: Two timeouts
cluster: { nodes: 3 }
compare:
  vary: { cluster.raft.electionTimeout: [[60ms, 120ms], [600ms, 1200ms]] }
  trials: 5
`

const electron = await findElectron({ make: false })

/** The tests continue the same comparison, one after the other. */
const sandbox = new Sandbox()
const words = ['compare', sandbox.file('plan.yaml', PLAN), '--json', '--out', join(sandbox.dir, 'out')]
afterAll(() => sandbox.close())

/** Starts or continues the comparison, and waits until it has stored this many trials that count. */
async function startedUntil(trials: number): Promise<{ going: RunningCommand; ports: number[] }> {
  const going = sandbox.start(words)
  await untilLogged(going, ' trials: ')
  const store = openStore(join(sandbox.data, 'faultline.db'))
  const done = (): number => store.trials.load(store.studies.list('trials')[0]!.study).trials.length
  await until(`${trials} trials are done`, () => done() >= trials || going.child.exitCode !== null, 150_000)
  store.close()
  if (going.child.exitCode !== null) throw new Error(`it ended with ${going.child.exitCode}: ${going.stderr()}`)
  return { going, ports: await sandbox.ports() }
}

it('keeps its trials when a person stops it', async () => {
  const { going, ports } = await startedUntil(4)
  going.child.kill('SIGINT')
  const { code, stdout } = await going.ended
  expect(code).toBe(130)
  const comparison = JSON.parse(stdout) as Comparison
  expect(comparison.end).toBe('CANCELED')
  expect(comparison.configurations.reduce((sum, { trials }) => sum + trials, 0)).toBeGreaterThan(0)
  expect(comparison.recommendation).toMatchObject({ name: null, provisional: true, settings: [] })
  await expectNothingLeft(sandbox, { ports })
})

it('continues, also after the engine was killed, and finds that the shorter timeout recovers faster', async () => {
  const mid = await startedUntil(8)
  mid.going.child.kill('SIGKILL')
  await expectGone(sandbox, mid)
  const { stdout, stderr, code } = await sandbox.run(...words, ...(electron.ok ? ['--format', 'pdf'] : []))
  expect(stderr).toContain('which was interrupted')
  const comparison = JSON.parse(stdout) as Comparison
  expect(code).toBe(comparison.valid ? 0 : 98)
  if (comparison.valid)
    expect(comparison.recommendation.name, 'the shorter one replaces leaders that only stall').toBe('600–1200 ms')
  expect(comparison.configurations.map(({ trials, censored }) => [trials, censored])).toEqual([
    [5, 0],
    [5, 0],
  ])
  expect(comparison.pairs).toMatchObject([{ a: '60–120 ms', b: '600–1200 ms', answer: 'different' }])
  expect(comparison.pairs[0]!.difference_ms).toBeLessThan(-300)
  const [header, ...rows] = readFileSync(join(sandbox.dir, 'out', 'trials.csv'), 'utf8')
    .trimEnd()
    .split('\n')
  expect(header).toBe('configuration,trial,order,leaderless_ms,first_commit_ms,censored')
  expect(rows.filter((row) => row.startsWith('60–120 ms,'))).toHaveLength(5)
  expect(rows).toHaveLength(10)
  if (electron.ok) {
    const pdf = readFileSync(join(sandbox.dir, 'out', `Two-timeouts-${comparison.comparison}.pdf`))
    expect(textOfPdf(pdf).replaceAll(/\s+/g, ' ')).toContain(comparison.recommendation.sentence)
  }
  await expectNothingLeft(sandbox, { ports: [] })
})
