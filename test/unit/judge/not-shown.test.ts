import { describe, expect, it } from 'vitest'
import type { RunEvent } from '@shared/run/records/event'
import type { FaultStage } from '@shared/vocabulary/runs'
import { judge } from '../../../src-main/judge/judge'
import { renderHtml } from '../../../src-main/report/html'
import { atNs, crash, expectation, fault, plan, records } from './run'

const size = { what: 'round trip', asked: 100, seen: 101.34, spread: 0.82, n: 40, unit: 'ms' }
const failed = (id: string, atMs: number, detail: string): RunEvent => ({
  kind: 'fault',
  atNs: atNs(atMs),
  id,
  fault: 'crash',
  stage: 'failed',
  targets: ['leader'],
  detail,
})
const stages = (...names: FaultStage[]) =>
  fault('a', Object.fromEntries(names.map((stage, index) => [stage, 16_000 + index])))

function judged(events: RunEvent[]) {
  const held = expectation('availability', '>= 95%', 0.95)
  return judge(records({ events }), plan({ timeline: [crash('a', 0)], expect: [held] }))
}

describe('a fault without an observed effect', () => {
  it.each([
    [
      [failed('a', 16_000, 'blast radius: n1, n2, n3 would be out at once, the plan allows 2')],
      'blast radius: n1, n2, n3 would be out at once, the plan allows 2',
    ],
    [[failed('a', 16_000, 'never started: leader elected')], 'never started: leader elected'],
    [stages('requested', 'acknowledged', 'undo-requested', 'undone'), 'its effect was not observed'],
    [stages('requested'), 'its calls were never acknowledged'],
    [[], 'it never started'],
  ])('makes the verdict INCONCLUSIVE, with the fault and the reason (%#)', (events, why) => {
    const model = judged(events)
    expect(model.report).toMatchObject({ verdict: 'INCONCLUSIVE', faults: [{ id: 'a', not_shown: why }] })
    expect(renderHtml(model)).toMatch(
      /1 of 1 expectation was met, but the crash( of n1| of the leader)? has no confirmed effect/,
    )
    expect(renderHtml(model)).toContain(`has no confirmed effect (${why}).`)
  })

  it.each([
    [{ observed: 86_400_000, undone: 86_401_000 }, 'it took effect after the last recorded request'],
    [{ observed: -900, undone: -400 }, 'it took effect before the load began'],
  ])('is one that acted outside the recorded time (%#)', (times, why) => {
    expect(judged(fault('a', times)).report).toMatchObject({
      verdict: 'INCONCLUSIVE',
      faults: [{ id: 'a', effective_ms: null, restored_ms: null, not_shown: why }],
    })
  })

  it('is distinguished from one with an effect', () => {
    const { report } = judged(stages('requested', 'acknowledged', 'observed', 'undone'))
    expect(report.verdict).toBe('HELD')
    expect(report.faults[0]).not.toHaveProperty('not_shown')
  })
})

describe('a fault that was weaker than configured', () => {
  const weak = {
    what: 'delay one way, median',
    asked: 50,
    seen: 25.1,
    spread: 0.2,
    n: 40,
    unit: 'ms',
    isWeaker: true as const,
  }
  const events = stages('requested', 'acknowledged', 'observed', 'measured', 'undo-requested', 'undone')
  const measured = events.map((event) =>
    event.kind === 'fault' && event.stage === 'measured' ? { ...event, size: weak } : event,
  )
  const verdictOn = (expect: ReturnType<typeof expectation>) =>
    judge(records({ events: measured }), plan({ timeline: [crash('a', 0)], expect: [expect] })).report

  it('never makes a run HELD, and the report gives the reason', () => {
    const report = verdictOn(expectation('availability', '>= 95%', 0.95))
    expect(report).toMatchObject({ verdict: 'INCONCLUSIVE', expectations: [{ held: true }] })
    expect(report.faults[0]!.not_shown).toBe('it was weaker than configured')
  })

  it('gives an expectation about it no value', () => {
    expect(verdictOn({ ...expectation('availability', '>= 95%', 0.95), fault: 'a' }).expectations[0]).toMatchObject({
      observed: null,
      held: null,
    })
  })
})

describe('the size of a fault', () => {
  it('is in report.json, and in the report next to the configured size', () => {
    const events = stages('requested', 'acknowledged', 'observed', 'measured', 'undo-requested', 'undone')
    const model = judged(
      events.map((event) => (event.kind === 'fault' && event.stage === 'measured' ? { ...event, size } : event)),
    )
    expect(model.report.faults[0]!.size).toEqual(size)
    expect(renderHtml(model)).toContain('configured 100 ms, measured 101.3 ± 0.8 ms')
  })
})
