// What the terminal tells about a run, and what it must not tell.
import { describe, expect, it } from 'vitest'
import { message } from '@shared/languages/message'
import type { EventDetails } from '@shared/run/records/event'
import type { FaultResult, Report } from '@shared/run/report'
import type { FaultStage } from '@shared/vocabulary/runs'
import { recoveryLines, Story } from '../../../src-main/cli/story'

type Counts = Parameters<Story['requests']>[0]

const ready = (node: string): EventDetails => ({ kind: 'node-ready', node, pid: 1, boot: 'a' })
const leads = (node: string, term: number): EventDetails => ({ kind: 'role', node, role: 'leader', term, leader: node })
const crash = (stage: FaultStage): EventDetails => ({
  kind: 'fault',
  id: 'crash-1',
  fault: 'crash',
  stage,
  targets: ['n1'],
})
const exited = (expected: boolean): EventDetails => ({
  kind: 'node-exited',
  node: 'n1',
  pid: 1,
  code: null,
  signal: 'SIGKILL',
  expected,
})
const requests = (counts: Partial<Counts> = {}): Counts => ({
  ok: 20,
  good: 20,
  fail: 0,
  unknown: 0,
  overdue: 0,
  ...counts,
})

const START: EventDetails[] = [
  { kind: 'node-started', node: 'n1', pid: 1 },
  ...['n1', 'n2', 'n3'].map(ready),
  leads('n1', 1),
  { kind: 'load-start' },
  { kind: 'phase', phase: 'faults' },
]

function told(...steps: (EventDetails | Counts)[]): string[] {
  const story = new Story()
  return steps.flatMap((step) => ('kind' in step ? story.event(step) : story.requests(step)) ?? [])
}

/** Returns the lines after the one about the start. */
const afterStart = (...steps: (EventDetails | Counts)[]): string[] => told(...START, ...steps).slice(1)

it('a leader crash has a start, the fault, what clients noticed, the new leader and an end', () => {
  expect(
    told(
      ...START,
      requests(),
      crash('requested'),
      crash('acknowledged'),
      exited(true),
      crash('observed'),
      requests({ fail: 3 }),
      { kind: 'campaign', node: 'n2', term: 2, pre: false },
      requests({ unknown: 1 }),
      leads('n2', 2),
      crash('undo-requested'),
      crash('undone'),
      ready('n1'),
      { kind: 'load-end' },
      { kind: 'phase', phase: 'cleanup' },
      leads('n3', 3),
      { kind: 'cleanup', what: 'ports closed', ok: true },
    ),
  ).toEqual([
    'The load starts on 3 nodes. n1 is the leader.',
    'The crash of n1 begins.',
    'Clients see requests fail.',
    'n2 is the new leader.',
    'The crash of n1 ends.',
    'n1 is running again.',
    'The load ends.',
  ])
})

it('a fault that nobody notices has no line about clients or leaders', () => {
  expect(afterStart(crash('acknowledged'), requests(), leads('n1', 1), requests(), crash('undone'))).toHaveLength(2)
})

it('a fault that could not be injected does not begin', () => {
  expect(afterStart(crash('requested'), crash('failed'))).toEqual([expect.not.stringContaining('begins')])
})

it('a system without a leader is told without one', () => {
  expect(told(ready('n1'), { kind: 'load-start' })).toEqual(['The load starts on 1 node.'])
})

it('waiting and late requests are not called failures, and those of the warm-up are left out', () => {
  expect(afterStart(requests({ overdue: 2 }), requests({ good: 15 }))).toEqual([
    'Clients have been waiting for more than a second.',
    'Clients get responses that miss the SLO.',
  ])
  expect(afterStart({ kind: 'phase', phase: 'warmup' }, requests({ fail: 1 }))).toEqual([])
})

it('a storm of elections takes four lines, and a leader of an old term is not new', () => {
  expect(afterStart(...Array.from({ length: 50 }, (_, i) => leads(`n${2 + (i % 2)}`, i + 2)))).toHaveLength(4)
  expect(afterStart(leads('n2', 3), leads('n3', 2), leads('n2', 4))).toEqual([
    'n2 is the new leader.',
    'n2 is elected leader again.',
  ])
})

it.each<EventDetails>([
  exited(false),
  { kind: 'instrument', what: 'the generator was late' },
  { kind: 'note', level: 'warning', text: 'the janitor was restarted' },
  { kind: 'guard', when: 'availability < 20% for 2s', observed: 0.1 },
  { kind: 'cleanup', what: 'ports closed', ok: false },
])('trouble is told, once: $kind', (event) => expect(afterStart(event, event)).toHaveLength(1))

describe('the recovery is that of the result', () => {
  const judged = {
    id: 'crash-1',
    fault: 'crash',
    targets: ['n1'],
    effective_ms: 6_000,
    onset_ms: 6_010,
    restored_ms: 6_260,
    censored_at_ms: null,
  }

  it.each<[Partial<FaultResult>, string[]]>([
    [{}, ['The service recovered 260 ms after the crash of n1 began.']],
    [{ onset_ms: null, restored_ms: null }, ['No outage was measured for the crash of n1.']],
    [{ restored_ms: null, censored_at_ms: 9_000 }, ['The service was not seen to recover from the crash of n1.']],
    [
      { onset_ms: null, restored_ms: null, censored_at_ms: 6_100 },
      ['The recovery from the crash of n1 could not be measured.'],
    ],
    [
      { onset_ms: null, restored_ms: null, not_shown: 'it hit nothing' },
      ['The effect of the crash of n1 was not confirmed.'],
    ],
    [
      { onset_ms: null, restored_ms: null, good_before: 0.2 },
      ['The service was already failing before the crash of n1.'],
    ],
    [
      { not_shown: 'Not exercised: no call came', unexercised: true },
      ['The crash of n1 was not exercised: no call came.'],
    ],
    [{ effective_ms: null }, []],
  ])('%j', (changes, lines) => {
    expect(recoveryLines({ faults: [{ ...judged, ...changes }] } as Report)).toEqual(lines)
  })
})

it('tells that only one process of a node has ended, and no other note', () => {
  const story = new Story()
  const told = [message.systems.node.processExited('store', 'n1'), message.systems.node.noStatus('n1')].map((text) =>
    story.event({ kind: 'note', level: 'info', text }),
  )
  expect(told).toEqual(['store on n1 exited; the other processes of n1 keep running.', null])
})
