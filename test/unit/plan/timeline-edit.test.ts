// What happens to a plan's text when faults are added and moved on the timeline.
import { expect, it } from 'vitest'
import { applyEdits, valueAt } from '@shared/yaml/edit'
import { previewOf, roundTripIn } from '@shared/plan/editing/preview'
import { movedFault, type NewFault, newFault } from '@shared/plan/editing/timeline-edit'
import { catalogue } from '@shared/plan/faults/catalogue'
import { parsePlan } from '@shared/plan/parse'
import { emptyPlan } from '@shared/plan/templates/new-plan'
import { noDescriptions } from '@shared/descriptions/in-plan'

const add = (text: string, fault: string, how: Omit<NewFault, 'fault'> = {}): string =>
  applyEdits(
    text,
    newFault(text, { fault: catalogue().find((one) => one.fault === fault)!, ...how }, noDescriptions).edits,
  )

const errorsOf = (text: string): string[] =>
  parsePlan(text, noDescriptions)
    .problems.filter(({ severity }) => severity === 'error')
    .map(({ message }) => message)

/** Moves the last fault of a plan, as a drag of its bar does. */
function move(text: string, fromMs: number, toMs: number): string {
  const { bars, phases } = previewOf(parsePlan(text, noDescriptions).plan!)
  const bar = bars.at(-1)!
  return applyEdits(
    text,
    movedFault(
      bar,
      fromMs,
      toMs,
      phases.find(({ phase }) => phase === bar.phase)!,
      noDescriptions,
    ),
  )
}

it('the empty plan of the window has no errors, and any fault can be added to it', () => {
  expect(errorsOf(emptyPlan())).toEqual([])
  expect(emptyPlan()).not.toContain('crash')
  expect(errorsOf(add(emptyPlan(), 'latency'))).toEqual([])
})

it('a fault is added after the last one, and its phase gets longer if there is no room', () => {
  const text = add(add(add(emptyPlan(), 'latency'), 'crash', { target: 'follower' }), 'crash')
  expect(parsePlan(text, noDescriptions).plan!.timeline.map(({ id, atMs, target }) => [id, atMs, target.text])).toEqual(
    [
      ['latency-1', 2_000, 'leader'],
      ['crash-1', 9_000, 'follower'],
      ['crash-2', 16_000, 'leader'],
    ],
  )
  expect(valueAt(text, 'phases.faults')).toBe('21s')
})

it('a fault that is dropped on the timeline begins there, and in the phase for faults at the earliest', () => {
  expect(valueAt(add(emptyPlan(), 'pause', { atMs: 8_300 }), 'timeline[0].at')).toBe('3300ms')
  expect(valueAt(add(emptyPlan(), 'pause', { atMs: 1_000 }), 'timeline[0].at')).toBe('0ms')
})

it('a fault that is moved past the end of its phase keeps its length, and the phase gets longer', () => {
  const text = move(add(emptyPlan(), 'crash'), 14_200, 19_200)
  expect([valueAt(text, 'timeline[0].at'), valueAt(text, 'timeline[0].for'), valueAt(text, 'phases.faults')]).toEqual([
    '9200ms',
    '5s',
    '15s',
  ])
  expect(errorsOf(text)).toEqual([])
})

it('a fault without a duration keeps its length when it is moved, and stays open when its start is dragged', () => {
  const open = add(emptyPlan(), 'crash').replace('for: 5s, ', '')
  expect(valueAt(move(open, 6_000, 14_000), 'timeline[0].for')).toBe('8s')
  expect(valueAt(move(open, 9_000, 15_000), 'timeline[0].for')).toBeNull()
})

it.each([
  ['latency: 200ms, target: leader', 400, 'nodes'],
  ['latency: 200ms, target: "leader->*"', 200, 'nodes'],
  ['latency: 200ms, target: "n1<->n2"', 400, 'nodes'],
  ['latency: 200ms, target: leader, path: client', 400, 'clients'],
  ['latency: 200ms, target: leader, path: client, stream: up', 200, 'clients'],
])('%s adds %i ms to a round trip between %s', (values, addedMs, between) => {
  const text = add(emptyPlan(), 'latency').replace('target: leader, latency: 100ms', values)
  expect(roundTripIn(text, 'latency-1', noDescriptions)).toEqual({ addedMs, between })
})
