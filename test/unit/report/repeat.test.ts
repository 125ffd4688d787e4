/** The result of a repeat: how often the plan held, the spread of each expectation, and its reports. */
import { describe, expect, it } from 'vitest'
import { blocksOf } from '@shared/result/document'
import { repeatFormatNames } from '@shared/result/formats'
import { describeRepeat, type RepeatModel } from '@shared/result/studies/repeat'
import { compareRepeats, describeRepeatComparison, repeatOfOne } from '@shared/result/studies/repeat-comparison'
import { renderDocument, renderRepeat } from '../../../src-main/report/formats'
import { schemaProblems } from './junit-schema'
import { model } from './model'
import { textOfHtml } from './read-back'
import { repeated, runOf } from './repeated'

const times = [100, 120, 140, 160, 180, 200, 220, 240, 260]
const nineOfTen = repeated([...times.map((ms, i) => runOf(i + 1, ms)), runOf(10, 2_400)])

describe('the result of ten runs, of which one failed', () => {
  it('says how often the plan held, and names the run that failed first', () => {
    const { result } = nineOfTen
    expect(result).toMatchObject({ held: 9, not_held: 1, of: 10, verdict: 'NOT_HELD', valid: true })
    expect(result.summary).toBe(
      'The expectations were not met in 1 of 10 runs: recovery for the crash of n2 missed once.',
    )
    expect(result.runs.map(({ run }) => run).slice(0, 2)).toEqual(['run-10', 'run-1'])
  })

  it('names no node if the runs have hit different ones', () => {
    const faults = runOf(2, 100).faults.map((one) => ({ ...one, targets: ['n3'] }))
    const { summary } = repeated([runOf(1, 2_400), runOf(2, 100, { faults })]).result
    expect(String(summary)).toContain('recovery for the crash missed once')
  })

  /**
   * The interval of ten values lies between the second and the ninth (binomial with p = ½: 97.9 %; between the third
   * and the eighth, 89.1 %).
   */
  it('has the median, its 95 % interval and the worst value of each expectation, in its own direction', () => {
    const [recovery, availability, linearizable] = nineOfTen.result.expectations
    expect(recovery).toMatchObject({
      held: 9,
      missed: 1,
      of: 10,
      median: 190,
      low: 120,
      high: 260,
      worst: 2_400,
      censored: 0,
    })
    expect(availability).toMatchObject({ held: 10, worst: 0.99 })
    expect(linearizable).toMatchObject({ held: 10, median: null, worst: 'ok' })
    expect(nineOfTen.result.share!.low).toBeCloseTo(0.555, 3)
  })

  it('is exported in all formats, with one test case for each expectation', async () => {
    const print = async (html: string): Promise<Uint8Array> => Buffer.from(`%PDF ${textOfHtml(html)}`)
    const files = Object.fromEntries(
      await Promise.all(
        repeatFormatNames.map(async (format) => [format, String(await renderRepeat(nineOfTen, format, print))]),
      ),
    )
    for (const format of ['html', 'pdf', 'md', 'csv', 'junit'])
      expect(files[format], format).toContain('NOT HELD IN 1 OF 10 RUNS')
    expect(JSON.parse(files['json']!)).toEqual(nineOfTen.result)
    expect(schemaProblems(files['junit']!)).toEqual([])
    expect(files['junit']!.match(/<testcase [^>]*name="([^"]*)"/g)).toHaveLength(3)
    expect(files['junit']).toContain(
      'recovery of crash-1: expected &lt;= 2s, met in 9 of 10 runs, median 190 ms, 95 % interval 120 to 260 ms, worst 2.40 s. Report: faultline report repeat-1',
    )
    expect(files['csv']).toMatch(/recovery of crash-1 \(ms\),availability \(%\),linearizable\r\nrun-10,10,2400,99,ok/)
  })
})

describe('a run that', () => {
  const runs = [runOf(1, 100), runOf(2, 100)]

  it('was disturbed is listed, and the second one with its seed counts', () => {
    const disturbed = runOf(2, 5_000, { run: 'first-try', valid: false, invalid: ['The computer was busy.'] })
    const { result } = repeated([runs[0]!, disturbed, runs[1]!], 2)
    expect(result).toMatchObject({ held: 2, of: 2, verdict: 'HELD' })
    expect(result.runs.at(-1)).toMatchObject({ run: 'first-try', counts: false })
  })

  it('was disturbed twice has no verdict, so the plan did not hold every time', () => {
    const disturbed = [1, 2].map((n) => runOf(2, 100, { run: `try-${n}`, valid: false }))
    expect(repeated([runs[0]!, ...disturbed], 2).result).toMatchObject({
      held: 1,
      not_held: 0,
      of: 2,
      verdict: 'INCONCLUSIVE',
    })
  })

  it('did not hold is never replaced by a later one with its seed', () => {
    expect(
      repeated([runOf(1, 5_000), { ...runs[0]!, report: { ...runs[0]!.report, run: 'later' } }], 1).result,
    ).toMatchObject({ held: 0, not_held: 1, of: 1 })
  })

  it('was stopped by a person does not count', () => {
    const stopped = runOf(2, 100, { end: 'CANCELED', stopped_by: 'person', verdict: 'INCONCLUSIVE' })
    expect(repeated([runs[0]!, stopped], 3).result).toMatchObject({
      held: 1,
      of: 1,
      planned: 3,
      verdict: 'INCONCLUSIVE',
    })
  })

  it('ended because the window closed does not count either', () => {
    const closed = runOf(1, 100, { end: 'CANCELED', stopped_by: 'the window closed', verdict: 'INCONCLUSIVE' })
    expect(repeated([closed]).result).toMatchObject({ of: 0, planned: 1 })
  })

  it('never recovered ranks last', () => {
    const [recovery] = repeated([...times.slice(0, 5).map((ms, i) => runOf(i + 1, ms)), runOf(6, null)]).result
      .expectations
    expect(recovery).toMatchObject({ median: 150, low: 100, high: null, worst: null, censored: 1 })
  })
})

describe('two repeats', () => {
  const slower = (by: number, bySeed = (_seed: number) => 0): RepeatModel => {
    const runs = times.map((ms, i) => runOf(i + 1, ms))
    for (const { report } of runs)
      report.faults = [
        {
          ...report.faults[0]!,
          effective_ms: 0,
          restored_ms: (report.expectations[0]!.observed as number) + by + bySeed(report.plan.seed),
        },
      ]
    return repeated(runs)
  }

  it('differ only if chance hardly explains it', () => {
    const varying = slower(10, (seed) => (seed % 2 === 0 ? 40 : -40))
    expect(compareRepeats(slower(0), varying).summary).toBe('Same plan and seed: no difference beyond chance')
    expect(compareRepeats(slower(0), slower(10)).summary).toBe('Same plan and seed: Longest recovery 180 ms → 190 ms')
    const { summary, metrics } = compareRepeats(slower(0), {
      ...slower(300),
      planText: `${model.planText}load: { rate: 60/s }\n`,
    })
    expect(summary).toBe('Only rate differs: Longest recovery 180 ms → 480 ms')
    expect(metrics.at(-1)).toMatchObject({ metric: 'recovery_ms', a: 180, b: 480, difference: 300 })
  })

  it('are described with the number of runs that a proof needs', async () => {
    const html = textOfHtml(
      (await renderDocument(describeRepeatComparison(slower(0), repeatOfOne(runOf(1, 100))), 'html', () =>
        Promise.reject(new Error('nothing is printed')),
      )) as string,
    )
    expect(html).toContain('Runs that held 9 of 9 1 of 1')
    expect(html).toMatch(/No difference can be proven with fewer than \d runs each/)
  })
})

it('says what a few runs can’t show', () => {
  const textsOf = (one: RepeatModel): string =>
    blocksOf(describeRepeat(one))
      .flatMap((block) => (block.kind === 'text' && block.look === 'note' ? [String(block.text)] : []))
      .join(' ')
  expect(textsOf(repeated([runOf(1, 100), runOf(2, 100), runOf(3, 100)]))).toBe(
    'The expectations were met in all 3 runs. 3 runs without a failure can’t rule out that up to 71 % of all runs fail. A median has a 95 % interval only from six runs on.',
  )
})
