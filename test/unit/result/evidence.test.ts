import { expect, it } from 'vitest'
import { blocksOf } from '@shared/result/document'
import { describeRun } from '@shared/result/describe'
import { evidenceText, placeText } from '@shared/result/sections/causes'
import type { Finding } from '@shared/run/diagnosis'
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

it('the same advice is given once for each incident', () => {
  const crashed = (...nodes: string[]): Finding => ({
    cause: 'crash',
    nodes,
    links: [],
    detail: null,
    fromMs: 0,
    toMs: 1,
    foundMs: 1,
    agreement: 1,
    evidence: [],
  })
  const incident = {
    fromMs: 0,
    toMs: 1,
    alert: null,
    symptom: null,
    findings: [crashed('n1'), crashed('n2'), crashed('n2')],
  }
  const lists = blocksOf(describeRun({ ...model, diagnosis: { incidents: [incident], truth: [] } })).flatMap((block) =>
    block.kind === 'list' ? [block.items] : [],
  )
  const advice = lists.flat().filter((item) => /^(Start|If a majority)/.test(String(item)))
  expect(advice).toEqual([
    'Start n1 again, and read the end of its log.',
    expect.stringContaining('If a majority'),
    'Start n2 again, and read the end of its log.',
  ])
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
