import { expect, it } from 'vitest'
import { describeRun } from '@shared/result/describe'
import { type Block, blocksOf } from '@shared/result/document'
import { evidenceText, placeText } from '@shared/result/sections/causes'
import type { DiagnosisFinding } from '@shared/run/figures/diagnosis'
import { changed, model } from '../report/model'

it('evidence has its unit and the baseline', () => {
  const reading = { what: 'round trip', atMs: 0 }
  expect(evidenceText({ ...reading, value: 83.61, usual: 1.1, unit: 'ms' })).toBe(
    'round trip: 83.6 ms, baseline 1.1 ms',
  )
  expect(evidenceText({ ...reading, value: 2_212, usual: null, unit: 'ms' })).toBe('round trip: 2.21 s')
  expect(evidenceText({ ...reading, value: 60, usual: 20, unit: '/s' })).toBe('round trip: 60/s, baseline 20/s')
})

it('a long list of links is shortened', () => {
  expect(placeText({ nodes: [], links: ['a->b', 'b->a', 'a->c', 'c->a', 'a->d'], detail: 'a is alone' })).toBe(
    'a is alone: a→b, b→a, a→c and 2 more',
  )
})

const crashed = (...nodes: string[]): DiagnosisFinding => ({
  ...{ cause: 'crash', nodes, links: [], detail: null },
  ...{ fromMs: 0, toMs: 1, foundMs: 1, agreement: 1, evidence: [] },
})

/** Returns the blocks of a result with one incident, in which the nodes `down` stay down and `failed` requests fail. */
function diagnosed(findings: DiagnosisFinding[], down: string[] = [], failed = 0): Block[] {
  const run = changed(({ timeline }) => {
    const { fromMs, toMs, bins } = timeline
    timeline.nodes = ['n1', 'n2'].map((id) => ({
      id,
      spans: [{ fromMs, toMs, state: down.includes(id) ? 'down' : 'follower' }],
    }))
    Object.assign(bins, { good: bins.ok, unknown: bins.ok.map(() => 0), fail: bins.ok.map((_, i) => (i ? 0 : failed)) })
  })
  const incident = { fromMs: 0, toMs: 1, alert: null, symptom: null, findings }
  return blocksOf(describeRun({ ...run, diagnosis: { incidents: [incident], truth: [] } }))
}

const adviceIn = (blocks: Block[]) =>
  blocks
    .flatMap((block) => (block.kind === 'list' ? block.items : []))
    .filter((item) => /^(Start|If a majority|Read what|Restore|Find why)/.test(String(item)))

it('the same advice is given once for each incident', () => {
  expect(adviceIn(diagnosed([crashed('n1'), crashed('n2'), crashed('n2')], ['n1', 'n2']))).toEqual([
    'Start n1 again, and read the end of its log.',
    expect.stringContaining('If a majority'),
    'Start n2 again, and read the end of its log.',
  ])
})

it('nobody is advised to start a node that runs again, or to restore a link that works again', () => {
  expect(adviceIn(diagnosed([crashed('n1')]))).toEqual(['Read what n1 logged before the crash.'])
  expect(adviceIn(diagnosed([crashed('n1', 'n2')], ['n2']))[0]).toBe('Start n2 again, and read the end of its log.')
  const cut: DiagnosisFinding = { ...crashed(), cause: 'partition', links: ['n1->n2'] }
  expect(adviceIn(diagnosed([cut]))).toEqual(['Find why the links were cut.'])
  expect(adviceIn(diagnosed([{ ...cut, toMs: model.timeline.toMs }]))[0]).toMatch(/^Restore the links/)
})

it('an incident names the failed requests that were too few for a symptom', () => {
  const effectOf = (failed: number) =>
    diagnosed([crashed('n1')], [], failed)
      .flatMap((block) => (block.kind === 'facts' ? block.facts : []))
      .find(({ name }) => name === 'Effect on clients')!.value
  expect([2, 0].map(effectOf)).toEqual(['2 requests failed or took too long.', 'No request failed at that time.'])
})

it('a run that something else made invalid doesn’t claim that all checks passed', () => {
  const summaryOf = (valid: boolean) =>
    describeRun(
      changed(({ report }) => {
        report.valid = valid
        report.fidelity.gates = report.fidelity.gates.slice(0, 1)
      }),
    )
      .parts.flatMap(({ sections }) => sections)
      .find(({ id }) => id === 'validity')!.summary
  expect([summaryOf(true), summaryOf(false)]).toEqual([
    '1 of 1 passed',
    '1 of 1 passed, but something else disturbed the run',
  ])
})
