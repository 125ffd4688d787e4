/** Judges recorded measurements of timeouts anew, and holds them against the known answers. */
import { expect, it } from 'vitest'
import { judgeRecord } from '../../records/judged'
import { compareFigures, compareFlags, tabulate } from '../../services/timeouts/truth'

const timeoutsOf = (system: string) => judgeRecord(`timeouts/${system}`).report.timeouts!

it.each(['mistakes', 'clean', 'lookalikes'])('finds the known figures and flags of %s', (system) => {
  const result = timeoutsOf(system)
  const tolerance = { longestMs: result.longest_ms, lateMs: 60, earlyConnectMs: 50 }
  const figures = [...compareFigures(system, result.links, tolerance), ...compareFlags(system, result)]
  const wrong = figures.filter(({ isRight }) => !isRight)
  expect(wrong.length, tabulate(wrong)).toBe(0)
  expect(result.not_measured).toEqual([])
})

it('says in each flag what was seen', () => {
  const sentences = timeoutsOf('mistakes').flags.map(({ sentence }) => String(sentence).replace(/[\d.]+ m?s\b/g, 'T'))
  expect(sentences).toEqual([
    'web was still waiting for GET /item on backup after T.',
    'web sends POST /charges on unkeyed 2 times if no answer comes. If an attempt has arrived, the write may be applied twice.',
    'outlasting waits T for GET /item on store, but web gives up after T. outlasting goes on waiting after that.',
    'canceling waits T for GET /item on store, but web gives up after T.',
    'tight needs T for 3 attempts at GET /item on store, but web gives up after T.',
    'layered and web each retry, so one request sends GET /item on store 4 times if the connection is reset.',
    expect.stringMatching(/^web keeps repeating GET \/item on looping if the connection is reset\./),
    'web repeats GET /item on looping several times without a pause if it gets an error.',
  ])
})

it('holds only for a system without flags', () => {
  expect(['clean', 'mistakes'].map((system) => judgeRecord(`timeouts/${system}`).report.verdict)).toEqual([
    'HELD',
    'NOT_HELD',
  ])
})

it('tells a caller that discards old connections from one that would use them', () => {
  const idle = Object.fromEntries(timeoutsOf('lookalikes').links.map(({ link, idle }) => [link, idle?.is_discarded]))
  expect([idle['web->discarding'], idle['web->replicated']]).toEqual([true, undefined])
})
