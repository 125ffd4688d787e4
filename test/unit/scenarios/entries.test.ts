/** The scenarios in the window, each with the newest run of its plan. */
import { createHash } from 'node:crypto'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { expect, it } from 'vitest'
import { contract } from '@shared/api/contract'
import type { RunSummary } from '@shared/run/run-summary'
import { readFileOrStdin } from '../../../src-main/cli/plan-file'
import { readPlanText, variantPath } from '../../../src-main/plans/plan-files'
import { recordedRuns, scenarioEntries, scenarioPlanText } from '../../../src-main/studies/scenarios/entries'
import { scenarios } from '../../../src-main/studies/scenarios/scenario'
import { isAsExpected } from '../../../src-renderer/stores/lists'

const all = scenarios(fileURLToPath(new URL('../../../resources/scenarios', import.meta.url))).found
const runOf = (run: string, text: string): RunSummary => ({
  run,
  title: 'same title',
  started: '2026-01-01T00:00:00.000Z',
  end: 'COMPLETED',
  verdict: 'NOT_HELD',
  valid: true,
  invalid: [],
  sha256: createHash('sha256').update(text).digest('hex'),
  note: '',
  tags: [],
  duration_ms: 60_000,
  figures: null,
})

it('follows the contract, and every listed plan can be started', () => {
  const entries = scenarioEntries(() => [], all)
  expect(entries.length).toBeGreaterThan(0)
  expect(contract['scenarios:list'].response.safeParse({ scenarios: entries, unreadable: [] }).error).toBeUndefined()
  for (const { configurations } of entries) {
    for (const { plan, text } of configurations) {
      expect(scenarioPlanText(plan, all)).toBe(text)
      expect(contract['run:start'].request.safeParse({ plan }).success).toBe(true)
    }
  }
  expect(scenarioPlanText('01-nothing/bad', all)).toBeNull()
})

it('lists the newest run of each configuration with the same plan text, and whether its verdict was expected', () => {
  const { bad, good } = all[0]!.plans
  const runs = [runOf('new', bad.text), runOf('old', bad.text), runOf('good', good.text)]
  const [badEntry, goodEntry] = scenarioEntries(recordedRuns(runs, { planText: () => '' }), all)[0]!.configurations
  expect([badEntry!.last!.run, goodEntry!.last!.run]).toEqual(['new', 'good'])
  expect([isAsExpected(badEntry!), isAsExpected(goodEntry!), isAsExpected({ last: null, wanted: 'HELD' })]).toEqual([
    true,
    false,
    null,
  ])
  expect(isAsExpected({ last: { ...runs[0]!, valid: false }, wanted: 'NOT_HELD' })).toBeNull()
})

it('finds runs from before the words of a plan were changed, but not those of another experiment', () => {
  const { bad } = all.find(({ id }) => id === '07-leader-hears-nobody')!.plans
  const texts: Record<string, string> = {
    longer: bad.text.replace('for: 8s', 'for: 9s'),
    reworded: `# Another comment\n${bad.text.replace(/title: .*/, 'title: Deaf leader')}`,
    broken: 'faultline: 99',
  }
  const runs = Object.entries(texts).map(([run, text]) => runOf(run, text))
  expect(recordedRuns(runs, { planText: (run) => texts[run]! })(bad).map(({ run }) => run)).toEqual(['reworded'])
})

it('reads the plans that were files of their own in the first version', () => {
  const folder = fileURLToPath(new URL('../../../resources/scenarios/07-leader-hears-nobody', import.meta.url))
  const { bad } = all.find(({ id }) => id === '07-leader-hears-nobody')!.plans
  expect(variantPath(join(folder, 'plan.yaml'), 'bad')).toBe(join(folder, 'bad.yaml'))
  expect(readFileOrStdin(join(folder, 'bad.yaml'))).toBe(bad.text)
  expect(readPlanText(join(folder, 'bad.yaml'))).toBe(bad.text)
  expect(() => readFileOrStdin(join(folder, 'ugly.yaml'))).toThrow('does not exist')
})
