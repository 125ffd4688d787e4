/** The way of a log line from its process's file to a record: its time, its text, and the limits. */
import { appendFileSync, statSync, truncateSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { Secrets } from '@shared/descriptions/texts/secrets'
import { logRecordsOf } from '../../../src-main/lab/processes/log-records'
import { hide } from '../../../src-main/lab/processes/logs'
import { LogFollower, setTimedLinesAside } from '../../../src-main/lab/janitor/log-times'
import { newFolder } from '../../folder'

const CLOCK = { originNs: '7000000000', startedWallMs: Date.parse('2026-01-01T00:00:00Z') }
const at = (ms: number) => () => BigInt(CLOCK.originNs) + BigInt(ms * 1e6)

function followed(bytesMax = 1e6) {
  const file = join(newFolder(), 'web.log')
  const follower = new LogFollower(file, bytesMax)
  return {
    file,
    /** Appends a text, which the janitor finds at this time of the run. */
    write(ms: number, text: string, isLast = false): void {
      appendFileSync(file, text)
      follower.look(at(ms), isLast)
    },
    records: () =>
      logRecordsOf('web', file, CLOCK).map(({ atNs, process: _, ...rest }) => ({ ms: atNs / 1e6, ...rest })),
  }
}

it('gives a line the time at which its end arrived', () => {
  const log = followed()
  log.write(50, 'one\r\n\ntw')
  log.write(100, 'o\nthr')
  log.write(150, 'ee', true)
  expect(log.records()).toEqual([
    { ms: 50, text: 'one', isArrival: true },
    { ms: 100, text: 'two', isArrival: true },
    { ms: 150, text: 'three', isArrival: true },
  ])
})

it.each([
  ['2026-01-01T00:00:04.980Z paid', { ms: 4_980, text: 'paid' }],
  ['[2026-01-01T08:00:04.980123+08:00] paid', { ms: 4_980, text: 'paid' }],
  ['{"level":"warn","ts":"2026-01-01T00:00:04.970Z","msg":"slow","took":3}', { ms: 4_970, text: 'warn slow took=3' }],
  ['{"ts":"2026-01-01T01:00:00.000Z","at_ns":4900000000,"msg":"skewed","node":"web"}', { ms: 4_900, text: 'skewed' }],
  ['2026-01-01T00:00:04Z whole seconds', { ms: 5_000, text: 'whole seconds', isArrival: true }],
  ['2026-01-01T00:00:09.000Z ahead', { ms: 5_000, text: 'ahead', isArrival: true }],
  ['2025-01-01T00:00:04.980Z replayed', { ms: 5_000, text: 'replayed', isArrival: true }],
  ['{"broken', { ms: 5_000, text: '{"broken', isArrival: true }],
])('takes the time in a line only if it is exact and fits the arrival: %s', (line, expected) => {
  const log = followed()
  log.write(5_000, `${line}\n`)
  expect(log.records()).toEqual([expected])
})

it('hides secrets, also where a line is cut or decoded, and escapes control characters', () => {
  const log = followed()
  const json = '{"ts":"2026-01-01T00:00:00.000Z","msg":"hunter2\\u002dsecret"}'
  log.write(1, `${'x'.repeat(494)} hunter2-secret\n${json}\n\x1b[31mhunter2\x1b[0m-secret\u202e\n`)
  hide(['LOGGED'], new Secrets({ LOGGED: 'hunter2-secret' }))
  try {
    const texts = log.records().map(({ text }) => text)
    expect(texts).toEqual([`${'x'.repeat(494)} \${env…`, '${env.LOGGED}', '${env.LOGGED}\\u202e'])
  } finally {
    hide(['LOGGED'], new Secrets())
  }
})

it('keeps a late, rare error of a busy log within its limit, and says that lines are missing', () => {
  const log = followed(200_000)
  for (let turn = 1; turn <= 600; turn++) log.write(turn * 50, `GET /orders/${turn} 200\n`.repeat(50))
  log.write(30_050, 'GET /orders/7 503\n')
  expect(statSync(`${log.file}.timed`).size).toBeLessThan(200_000)
  expect(log.records().at(-1)).toMatchObject({ ms: 30_050, text: 'GET /orders/7 503' })
  expect(log.records().filter(({ text }) => text === undefined)).toHaveLength(1)
})

it('records no part of a line after a flood, or after the log was emptied', () => {
  const log = followed()
  log.write(50, `${'x'.repeat(1e6)}\nafter the flood\n`)
  truncateSync(log.file)
  log.write(100, 'of a line\nafter the cut\n')
  expect(log.records().map(({ text }) => text)).toEqual(['after the flood', undefined, 'after the cut'])
})

it('gives no time to lines that arrived while there was no janitor', () => {
  const log = followed()
  log.write(50, 'seen\n')
  appendFileSync(log.file, 'unseen\n')
  const next = new LogFollower(log.file, 1e6)
  appendFileSync(log.file, 'seen again\n')
  next.look(at(900))
  expect(log.records().map(({ text }) => text)).toEqual(['seen', 'seen again', undefined])
})

it('gives the next run on a system only its own lines, and the whole limit', () => {
  const log = followed(50)
  log.write(50, 'a line of the first run\nanother, which is beyond the limit\n')
  const first = logRecordsOf('web', setTimedLinesAside(log.file), CLOCK)
  log.write(100, 'a line of the second run\n')
  expect(first.map(({ text }) => text)).toEqual(['a line of the first run', undefined])
  expect(log.records()).toEqual([{ ms: 100, text: 'a line of the second run', isArrival: true }])
})
