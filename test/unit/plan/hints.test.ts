/** Warnings about plans that are valid, but may not say what their author means. */
import { readdirSync, readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { describe, expect, it } from 'vitest'
import { addItem, applyEdit, applyEdits } from '@shared/yaml/edit'
import { fixesOf } from '@shared/plan/editing/fix'
import { retargetSameAs } from '@shared/plan/editing/timeline-edit'
import { expand } from '@shared/plan/expand'
import { parsePlan } from '@shared/plan/parse'
import { emptyPlan, NEW_PLAN } from '@shared/plan/templates/new-plan'
import { hintsOf } from '@shared/plan/validation/hints'
import { noDescriptions } from '@shared/descriptions/in-plan'
import type { Problem } from '@shared/yaml/source'
import { systemsFrom } from '../../../src-main/applications/loading/read-system'
import { validPlan } from './valid-plan'

const SLOW = '{ id: slow, at: 1s, for: 5s, fault: latency, latency: 400ms, target: leader }'
const CRASH = '{ id: crash-1, at: 8s, for: 3s, fault: crash, target: follower }'
const LINEARIZABLE = '{ metric: linearizable, is: "ok" }'
const AVAILABLE = '{ metric: availability, is: ">= 90%" }'

const planWith = (timeline: string[], expected: string[], hypothesis = 'It keeps serving.'): string =>
  `faultline: 1\ntitle: Hints\nhypothesis: "${hypothesis}"\ntimeline: [${timeline.join(', ')}]\nexpect: [${expected.join(', ')}]\n`
const problemsOf = (text: string): Problem[] => [
  ...parsePlan(text, noDescriptions).problems,
  ...hintsOf(text, noDescriptions),
]
const said = (text: string): string[] => problemsOf(text).map(({ message, suggestion }) => `${message} → ${suggestion}`)
const fixed = (text: string, choice = 0): string => applyEdit(text, fixesOf(text, problemsOf(text)[0]!)[choice]!.edit)

describe('a share in the hypothesis', () => {
  const WRITES = '99 % of the writes succeed'

  it('that only `linearizable` stands for is one warning, whose fix checks it', () => {
    const text = planWith([SLOW], [LINEARIZABLE], WRITES)
    expect(problemsOf(text)).toMatchObject([{ severity: 'warning', line: 3, path: 'hypothesis' }])
    expect(said(text)).toEqual([
      'the hypothesis says "99 % of the writes", but no expectation checks that → { metric: availability, op: write, phase: faults, is: ">= 99%" }',
    ])
    expect(said(fixed(text))).toEqual([])
    expect(validPlan(fixed(text)).expect[1]).toMatchObject({ metric: 'availability', op: 'write', value: 0.99 })
  })

  it.each([
    [WRITES, '{ metric: availability, op: write, is: ">= 95%" }', 'op: write, phase: faults, is: ">= 99%"'],
    [WRITES, '{ metric: availability, op: write, is: "<= 99%" }', 'op: write, phase: faults, is: ">= 99%"'],
    [WRITES, '{ metric: availability, is: ">= 99%" }', 'op: write, phase: faults, is: ">= 99%"'],
    ['We keep 99.9% availability', AVAILABLE, 'availability, phase: faults, is: ">= 99.9%"'],
    ['99% 的读取成功', AVAILABLE, 'op: read, phase: faults, is: ">= 99%"'],
    ['99 % of the requests succeed', '{ metric: availability, op: read, is: ">= 99%" }', 'availability, phase'],
  ])('"%s" is not checked by %s', (hypothesis, expectation, suggestion) => {
    expect(said(planWith([SLOW], [expectation], hypothesis))).toEqual([expect.stringContaining(suggestion)])
  })

  it.each([
    [WRITES, '{ metric: availability, op: write, fault: slow, during: fault, is: ">= 99.5%" }'],
    ['99 % of the requests are answered within 250 ms', '{ metric: latency.p99, is: "<= 250ms" }'],
    ['90 % of the requests succeed', ['read', 'write'].map((op) => AVAILABLE.replace('is:', `op: ${op}, is:`)).join()],
    ['It survives 80 % packet loss', AVAILABLE],
    ['100 % of the writes fail', AVAILABLE],
    ['Fewer than 1 % of the requests are affected', AVAILABLE],
  ])('"%s" needs no more than %s', (hypothesis, expectation) => {
    expect(said(planWith([SLOW], [expectation], hypothesis))).toEqual([])
  })
})

describe('a fault that no expectation covers', () => {
  it('is named, and the fix adds an expectation about it', () => {
    const text = planWith([SLOW, CRASH], ['{ metric: recovery, fault: crash-1, is: "<= 2s" }'])
    expect(said(text)).toEqual([
      'no expectation measures the impact of slow, so the hypothesis can hold even if requests fail → { metric: availability, fault: slow, during: fault, is: ">= 95%" }',
    ])
    expect(said(fixed(text))).toEqual([])
  })

  it('shares one warning and one fix with the others', () => {
    const text = planWith([SLOW, CRASH], [LINEARIZABLE, '{ metric: availability, phase: baseline, is: ">= 99%" }'])
    expect(said(text)).toEqual([expect.stringMatching(/of slow and crash-1, .*phase: faults/)])
    expect(said(fixed(text))).toEqual([])
  })

  it('is not one that overlaps a covered fault, or whose hypothesis is about the data', () => {
    const during = '{ metric: availability, fault: slow, during: fault, is: ">= 90%" }'
    expect(said(planWith([SLOW, CRASH.replace('8s', '2s')], [during]))).toEqual([])
    expect(said(planWith([SLOW], [LINEARIZABLE], 'No read is stale.'))).toEqual([])
  })

  it('does not occur in a new plan, whatever is added', () => {
    expect(said(NEW_PLAN)).toEqual([])
    const adding = [SLOW, CRASH.replace('8s', '7s')].map((item) => (now: string) => addItem(now, 'timeline', item))
    expect(said(applyEdits(emptyPlan(), adding))).toEqual([])
  })
})

describe('a second fault on the leader', () => {
  const second = CRASH.replace('follower', 'leader')
  const text = planWith([SLOW, second], [AVAILABLE])

  it('asks which node is meant, until one of the answers is in the plan', () => {
    expect(said(text)).toEqual([
      'which node should crash-1 hit: the one that slow has hit, or whichever leads by then? → same as slow | current leader',
    ])
    expect([said(fixed(text, 0)), said(fixed(text, 1))]).toEqual([[], []])
    expect(validPlan(fixed(text, 0)).timeline[1]!.target).toMatchObject({ kind: 'same', entry: 'slow' })
  })

  it('follows the first fault to its new name', () => {
    const renamed = fixed(text, 0).replace('id: slow', 'id: first')
    const followed = applyEdits(renamed, retargetSameAs(renamed, 'slow', 'same as first'))
    expect(followed).toBe(renamed.replace('same as slow', 'same as first'))
    expect(retargetSameAs(followed, 'fir', 'leader')).toEqual([])
  })

  it('runs with `current leader` exactly as with `leader`', () => {
    expect(fixed(text, 1)).toContain('target: current leader')
    expect(expand(validPlan(fixed(text, 1)), 1)).toEqual(expand(validPlan(text), 1))
  })

  it('is asked about by time, not by the order of the text, and after a fault on the leader’s links', () => {
    const links = SLOW.replace('target: leader', 'target: "leader->*"')
    expect(problemsOf(planWith([second, links], [AVAILABLE]))).toMatchObject([{ path: 'timeline[0].target' }])
  })

  it('is clear while the first node is down, at the same moment, and after a fault on another node', () => {
    const first = '{ id: crash-0, at: 1s, for: 9s, fault: crash, target: leader }'
    for (const earlier of [first, SLOW.replace('1s', '8s'), SLOW.replace('leader', 'follower')])
      expect(said(planWith([earlier, second], [AVAILABLE]))).toEqual([])
  })
})

it('no plan that ships gets one of these warnings', () => {
  const found = ['plans', 'scenarios', 'comparisons', 'drills'].flatMap((name) => {
    const folder = resolve(import.meta.dirname, '../../../resources', name)
    return readdirSync(folder, { recursive: true, encoding: 'utf8' })
      .filter((file) => file.endsWith('.yaml'))
      .flatMap((file) => {
        const [text, systems] = [
          readFileSync(resolve(folder, file), 'utf8'),
          systemsFrom(dirname(resolve(folder, file))),
        ]
        const ofHypothesis = parsePlan(text, systems).problems.filter(({ path }) => path === 'hypothesis')
        return [...ofHypothesis, ...hintsOf(text, systems)].map(({ message }) => `${name}/${file}: ${message}`)
      })
  })
  expect(found).toEqual([])
})
