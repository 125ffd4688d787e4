/** Judges recorded measurements of timeouts anew, and holds them against the known answers. */
import { expect, it } from 'vitest'
import { judgeRecord } from '../../records/judged'
import { compareFigures, compareFlags, type Figure, tabulate } from '../../services/timeouts/truth'

const timeoutsOf = (system: string) => judgeRecord(`timeouts/${system}`).report.timeouts!

const sentencesOf = (system: string): string[] =>
  timeoutsOf(system).flags.map(({ sentence }) => String(sentence).replace(/[\d.]+ m?s\b/g, 'T'))

it.each(['mistakes', 'clean', 'lookalikes'])('finds the known figures and flags of %s', (system) => {
  const result = timeoutsOf(system)
  const tolerance = { longestMs: result.longest_ms, lateMs: 60, earlyConnectMs: 50 }
  const figures = [...compareFigures(system, result.links, tolerance), ...compareFlags(system, result)]
  const wrong = figures.filter(({ isRight }) => !isRight)
  expect(wrong.length, tabulate(wrong)).toBe(0)
  expect(result.not_measured).toEqual([])
})

it('says in each flag what was seen', () => {
  expect(sentencesOf('mistakes')).toEqual([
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

it.each(['grpc', 'deadlines', 'deadlines-go-python', 'amqp', 'mongodb'])(
  'finds the known figures and flags of the real clients in %s',
  (system) => {
    const result = timeoutsOf(system)
    const tolerance = { longestMs: result.longest_ms, lateMs: 200, earlyConnectMs: 150 }
    const figures = [...compareFigures(system, result.links, tolerance), ...compareFlags(system, result)]
    // This client fails on the pooled connection that the lab has closed, so it never tries to connect.
    const isKnownGap = ({ of, name, measured }: Figure) =>
      [of, name, measured].join() === 'java_whole->db,connect,missing'
    const wrong = figures.filter((figure) => !figure.isRight && !isKnownGap(figure))
    expect(wrong.length, tabulate(wrong)).toBe(0)
  },
)

it('flags the twin that drops its deadline, and advises no timeout for a call that is given one', () => {
  expect(sentencesOf('deadlines')).toEqual([
    'dropping was still waiting for GRPC /shop.Items/Drop on store after T.',
    'dropping sends GRPC /shop.Items/Drop on store without a deadline, although web will wait only T longer. This also applies to GRPC /shop.Items/Extend and GRPC /shop.Items/Cancel.',
  ])
  const advised = timeoutsOf('deadlines').advice!.changes.filter(({ link }) => link === 'passing->store')
  expect(advised.map(({ call }) => call)).toEqual(['GRPC /shop.Items/Shorten'])
})

it('names the codes of gRPC in its tables, and claims no repeated write', () => {
  const text = JSON.stringify(judgeRecord('timeouts/grpc').document)
  expect(text).toContain('Each attempt got UNAVAILABLE.')
  expect(text).toContain('No pause was shorter than the pushback of 1')
  expect(text).not.toMatch(/got a 503|a 429|The write is repeated/)
})

it('gives a link on which no call waits no timeout, and says why', () => {
  const { report, document } = judgeRecord('timeouts/amqp')
  const without = report.timeouts!.links.filter((link) => !('timeout_ms' in link)).map(({ link }) => link)
  expect(without.toSorted()).toEqual(
    ['deaf', 'go_plain', 'node_plain', 'python_plain', 'worker'].map((caller) => `${caller}->broker`),
  )
  expect(JSON.stringify(document)).toContain('waits for no answer')
  expect(sentencesOf('amqp')).toContain(
    "After its connection to broker was reset, deaf didn't resume its work within T. It did after a restart.",
  )
})
