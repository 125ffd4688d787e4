/** How a drill's result and its pager show what happened. */
import { expect, it } from 'vitest'
import { filmOf } from '@shared/film/film'
import { describeRun } from '@shared/result/describe'
import { blocksOf } from '@shared/result/document'
import { figuresOf } from '@shared/result/runs'
import type { RunEvent } from '@shared/run/records/event'
import type { ReportModel } from '@shared/run/report'
import { judge } from '../../../src-main/judge/judge'
import { Alerts } from '../../../src-main/run/live-alerts'
import { atNs, fault, load, records, REFUSED, TOTAL_MS } from '../judge/run'
import { planWith, played } from './played'

it('a trainee’s restart is no fault in the timeline, the film, the tables or the list of runs', () => {
  const written = planWith(['fault: crash, target: cache', 'fault: restart, down: 0s, target: orders'])
  const [crash, restart] = written.timeline
  const plan = { ...written, timeline: [crash!, { ...restart!, id: 'action-restart-1', atMs: 5_000 }] }
  const events = fault(
    'action-restart-1',
    { requested: 25_000, acknowledged: 25_000, observed: 25_000 },
    ['orders'],
    'restart',
  )
  const { model } = played(plan, { hit: [['cache']], events })
  const shown = (one: ReportModel): boolean[] =>
    [
      blocksOf(describeRun(one)).filter(({ kind }) => kind === 'timeline'),
      blocksOf(describeRun(one)).flatMap((block) => (block.kind === 'table' ? block.rows : [])),
      filmOf(one).faults,
      filmOf(one).events,
      figuresOf(one).faults,
    ].map((part) => JSON.stringify(part).includes('restart-1') || JSON.stringify(part).includes('"restart"'))
  const { drill: _, ...ordinary } = model
  expect(shown(model)).toEqual([false, false, false, false, false])
  expect(shown(ordinary)).toEqual([true, true, true, true, true])
})

it.each([
  ['cache', 25_000],
  ['orders', 50_190],
])('a crash of the cache is drawn, after a restart of %s, until %d ms', (node, toMs) => {
  const { model } = played(planWith(['fault: crash, target: cache']), { hit: [['cache']] })
  const [crash] = model.timeline.faults
  model.timeline.faults.push({
    ...crash!,
    id: 'action-1',
    fault: 'restart',
    targets: [node],
    effective: [25_000, 26_000],
  })
  expect(filmOf(model).faults).toMatchObject([{ fromMs: 20_000, toMs }])
})

it('a page that fires again within 10 s is the same page, but only in a drill', () => {
  const plan = planWith(['fault: crash, target: cache'])
  const burstsMs = [20_000, 22_000, 24_000, 26_000, 40_000]
  const operations = load((_, ms) => (burstsMs.some((at) => ms >= at && ms < at + 1_000) ? REFUSED : {}))
  const isShort = ({ rule }: { rule: string }): boolean => rule === '14.4x over 5s'
  const judged = played(plan, { hit: [['cache']], operations }).model.report.alerts!.filter(isShort)
  expect(judged.map(({ fired_ms }) => fired_ms)).toEqual([20_800, 40_800])
  expect(judge(records({ operations }), plan).report.alerts!.filter(isShort)).toHaveLength(5)

  const told: RunEvent[] = []
  const live = new Alerts(plan, TOTAL_MS, (event) => told.push(event), true)
  live.add({ operations, atNs: TOTAL_MS * 1e6 }, atNs(0))
  expect(live.recent.filter(isShort).map(({ firedMs }) => firedMs)).toEqual([20_800, 40_800])
  expect(told.filter((event) => event.kind === 'alert' && isShort(event))).toHaveLength(3)
})
