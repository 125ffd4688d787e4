/** Links on which only the server sends: server-sent events, a WebSocket and plain TCP, all opened before the load. */
import { expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { emptySandbox } from './command-line'

const sandbox = emptySandbox()
const PLAN = inRoot('test', 'services', 'feeds', 'plan.yaml')
const LINKS = ['web->events', 'web->socket', 'web->ticker']
/** what `source.mjs raw` sends: the time and a line break, twice a second */
const [TICK_BYTES, TICK_MS] = [14, 500]

it.each([
  [true, 'HELD'],
  [false, 'NOT_HELD'],
])('faults act on each feed, and with reconnects=%s the run is %s', async (reconnects, verdict) => {
  const { stdout } = await sandbox.run(
    'run',
    PLAN,
    '--trust',
    '--json',
    '--set',
    `cluster.settings.reconnects=${reconnects}`,
  )
  const report = JSON.parse(stdout) as Report
  expect(report.links!.filter(({ feed }) => feed).map(({ link }) => link)).toEqual(LINKS)
  expect([report.unused_links, report.faults.flatMap(({ not_shown }) => not_shown ?? [])]).toEqual([[], []])
  const baseline = report.links!.find(({ link }) => link === 'web->ticker')!.periods[0]!
  const ticks = (baseline.to_ms - baseline.from_ms) / TICK_MS
  expect(Math.abs(baseline.received_bytes / TICK_BYTES - ticks)).toBeLessThanOrEqual(2) // one at each edge
  expect(report.verdict).toBe(verdict)
  if (!reconnects) expect(report.expectations[0]!.places).toEqual(LINKS)
})
