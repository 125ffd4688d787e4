/** A baseline is compared only with runs under its own conditions. */
import { expect, it, vi } from 'vitest'
import { parsePlan } from '@shared/plan/parse'
import type { GateBaseline } from '@shared/run/studies/gate'
import { noDescriptions } from '@shared/descriptions/in-plan'
import { VERSION } from '@shared/version'
import { baselineFor } from '../../../src-main/studies/repeat/baseline'
import { hostWith } from '../../../src-main/run/host'

const TEXT = `faultline: 1
title: Crash
cluster: { nodes: 3 }
load: { rate: 100/s }
phases: { warmup: 1s, baseline: 3s, faults: 3s, recovery: 7s }
timeline: [{ id: crash-1, at: 1s, for: 1s, fault: crash, target: leader }]
expect: [{ metric: recovery, is: "<= 2s" }]
`
const host = hostWith('', `faultline ${VERSION}`)
const saved: GateBaseline = { title: 'Crash', saved: '', host, planText: TEXT, expectations: [] }
const find = (
  baseline: GateBaseline,
  text = TEXT,
  onNote: (note: string) => void = () => undefined,
): Promise<GateBaseline | null> =>
  baselineFor({ plan: parsePlan(text, noDescriptions).plan!, text }, [baseline], onNote)

it('a change of the cluster or of a limit is what a gate judges', async () => {
  expect(await find(saved)).toBe(saved)
  expect(
    await find(
      saved,
      TEXT.replace('{ nodes: 3 }', '{ nodes: 3, raft: { electionTimeout: [300ms, 600ms] } }').replace('2s" }', '1s" }'),
    ),
  ).toBe(saved)
})

it.each([
  ['the operating system', { ...saved, host: { ...host, os: 'Plan9 4' } }, TEXT],
  ['the number of processor cores was 64', { ...saved, host: { ...host, cores: 64 } }, TEXT],
  ['the system was faultline 0.0.1', { ...saved, host: { ...host, system: 'faultline 0.0.1' } }, TEXT],
  ['`load.rate` was 100/s, and is 200/s', saved, TEXT.replace('100/s', '200/s')],
  ['`timeline[0].for` was 1s, and is 2s', saved, TEXT.replace('for: 1s', 'for: 2s')],
])('is refused when it differs: %s', async (reason, baseline, text) => {
  await expect(find(baseline, text)).rejects.toThrow(reason)
})

it('a plan without one is judged by its limits, and another processor is only named', async () => {
  const note = vi.fn()
  expect(await find({ ...saved, title: 'Another' }, TEXT, note)).toBeNull()
  expect(await find({ ...saved, host: { ...host, cpu: 'fast' } }, TEXT, note)).not.toBeNull()
  expect(note.mock.calls.map(([text]) => text)).toEqual([
    expect.stringContaining('no plan "Crash"'),
    expect.stringContaining('another processor'),
  ])
})
