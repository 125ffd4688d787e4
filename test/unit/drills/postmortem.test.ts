/** What follows a game day: its updates beside the truth, its postmortem, and its place in a team's report. */
import { join } from 'node:path'
import Database from 'better-sqlite3'
import { describe, expect, it } from 'vitest'
import { describeRun } from '@shared/result/describe'
import { blocksOf, cellText, type Document, plain } from '@shared/result/document'
import { describePostmortem, outlineOf } from '@shared/result/postmortem/postmortem'
import { figuresOf } from '@shared/result/runs'
import { describeTeam } from '@shared/result/team'
import { drillResult } from '@shared/run/drills/drill-result'
import { type GameDayResult, gameDayResultOf } from '@shared/run/drills/game-day-result'
import { type Postmortem, postmortem, unwritten } from '@shared/run/drills/postmortem'
import { teamOf } from '@shared/run/drills/team'
import { trueFaultsOf } from '@shared/run/drills/true-faults'
import { readResults, resultFileOf } from '../../../src-main/drills/results'
import { htmlOf } from '../../../src-main/report/html'
import { markdownOf } from '../../../src-main/report/markdown'
import { postmortemOf, renderPostmortem } from '../../../src-main/report/postmortem'
import { migrations } from '../../../src-main/store/migrations'
import { openStore } from '../../../src-main/store/store'
import { newFolder } from '../../folder'
import { acts, played, type Played, ROLES, RUN, says } from './game-days'
import { TEAM, writeResults } from './results'

function rowsOf(document: Document, id: string): string[][] | undefined {
  const table = blocksOf(document).find((block) => block.kind === 'table' && block.id === id)
  if (table?.kind !== 'table') return undefined
  return table.rows.map((row) => row.map((cell, i) => plain(cellText(cell, table.columns[i]!.quantity))))
}

/** All requests fail from 20 s to 62 s. */
const day = played({
  failing: [[20_000, 62_000]],
  moves: [
    ROLES,
    says(18_000, 'All is well.'),
    [24_000, { what: 'message', from: 'Support', text: 'No orders.' }],
    [26_000, { what: 'declared' }],
    [27_000, { what: 'severity', severity: 1 }],
    says(30_000, 'A few users are affected.'),
    [40_000, { what: 'note', text: 'Nobody looks at the disks.' }],
    acts(50_000, 'transfer', 'n2'),
    [63_000, { what: 'severity', severity: 3 }],
    says(70_000, 'Still working on it.'),
  ],
})

describe('the debrief of a game day', () => {
  it('puts each update and severity beside what was true', () => {
    const fault = 'Active fault: Slow disk on n1.'
    const down = `0 % of the requests were good. Bad: put (500 of 500). ${fault}`
    const up = `100 % of the requests were good. ${fault}`
    expect(rowsOf(describeRun(day), 'updates')).toEqual([
      [
        '18 s',
        '“All is well.”',
        '–',
        'Requests had met the objective so far. 100 % of the requests were good. No fault was active.',
      ],
      ['27 s', 'Severity set to SEV1', '–', `Users had been affected for 7 s. ${down}`],
      ['30 s', '“A few users are affected.”', '12 s', `Users had been affected for 10 s. ${down}`],
      ['63 s', 'Severity set to SEV3', '–', `The service had recovered 1 s before. ${up}`],
      ['70 s', '“Still working on it.”', '40 s', `The service had recovered 8 s before. ${up}`],
    ])
    expect(markdownOf(describeRun(day))).toMatch(
      /3 status updates.*10 s after the first sign.*without one was 32 s.*8 s after the recovery/,
    )
  })

  it('has the same points whatever the team wrote', () => {
    const total = (text: string) => played({ failing: [[20_000, 30_000]], moves: [says(25_000, text)] }).drill.parts
    expect(total('All is well.')).toEqual(total('All orders fail.'))
  })

  it('has no such section if one person played', () => {
    expect(markdownOf(describeRun(played({ isGameDay: false })))).not.toContain('status update')
  })
})

describe('a postmortem', () => {
  const document = describePostmortem(day, unwritten())

  it('has the measured impact and detection', () => {
    expect(outlineOf(day).draft.summary).toBe(
      'Users of “Orders” were affected for 42 s. 4,200 of 4,200 requests (100 %) failed or took too long. The team declared an incident 6 s after the first sign. Its highest severity was SEV1. The service recovered 42 s after the first sign.',
    )
    expect(rowsOf(document, 'postmortem-requests')).toEqual([['put', '4,200', '4,200', '100 %', '503']])
    expect(markdownOf(document)).toMatch(
      /First sign for users: 20 s\n.*\n- First message: 24 s \(4 s after.*\n- Declaration: 26 s \(6 s/,
    )
    expect(blocksOf(document).filter(({ kind }) => kind === 'timeline')).toHaveLength(1)
  })

  it('names roles or the team, and neither people nor the reader', () => {
    const told = rowsOf(document, 'chronicle')!.map((row) => row.join(' '))
    expect(told).toContain('26 s Team The commander declared an incident.')
    expect(told).toContain('40 s Game master Nobody looks at the disks.')
    expect(JSON.stringify(document.parts)).not.toMatch(/Ada|\bBo\b|陈静|\byour?\b/i)
    const alone = played({ isGameDay: false, moves: [[26_000, { what: 'declared' }]] })
    expect(markdownOf(describePostmortem(alone, unwritten()))).toContain('The team declared an incident.')
  })

  it('is the same from the result of an earlier version, but for the names of the requests', () => {
    const { drillSeconds: _, ...earlier } = day
    expect(outlineOf(earlier).draft).toEqual(outlineOf(day).draft)
  })

  const restart = acts(30_000, 'restart', 'n1')
  const A = '“Restart n1” (at 30 s)'
  it.each<[string, Played, helped: string, unhelpful: string]>([
    [
      'a recovery',
      { failing: [[20_000, 42_000]], moves: [restart] },
      `- 12 s after ${A}, requests met the objective again.`,
      '',
    ],
    [
      'an action without a change, then one with a recovery',
      { failing: [[20_000, 55_000]], moves: [restart, acts(50_000, 'transfer', 'n2')] },
      '- 5 s after “Make leader n2” (at 50 s), requests met the objective again.',
      `- No clear change 20 s after ${A}: 0 % of the requests were good before, and 0 % then.`,
    ],
    [
      'overlapping actions',
      { failing: [[20_000, 40_000]], moves: [restart, acts(33_000, 'transfer', 'n2')] },
      `- 7 s after the last of ${A} and “Make leader n2” (at 33 s), requests met the objective again. These actions came too close together to tell them apart.`,
      '',
    ],
    [
      'a fault that ended at the same time',
      { failing: [[20_000, 42_000]], faultUntilMs: 42_000, moves: [restart] },
      '- At 42 s, requests met the objective again. Around that time, this fault ended: Slow disk on n1. So the records don’t show that an action of the team helped.',
      `- No clear change 12 s after ${A}: 0 % of the requests were good before, and 0 % then. Around that time, this fault ended: Slow disk on n1.`,
    ],
    [
      'an improvement, and its action still in effect',
      {
        failing: [
          [20_000, 31_000],
          [31_000, 60_000, 0.5],
        ],
        moves: [acts(30_000, 'shed-load'), acts(55_000, 'restart', 'n1')],
      },
      '- Within 25 s after “Shed half the load” (at 30 s), good requests rose from 0 % to 50 %. The objective was still missed.\n- 5 s after “Restart n1” (at 55 s), requests met the objective again. “Shed half the load” was still in effect.',
      '',
    ],
    [
      'a recovery long after the action',
      { failing: [[20_000, 80_000]], moves: [restart] },
      '- At 80 s, requests met the objective again. The team had taken no action in the 30 s before.',
      `- No clear change 30 s after ${A}: 0 % of the requests were good before, and 0 % then.`,
    ],
    [
      'an action after the recovery',
      { failing: [[20_000, 26_000]], moves: [restart] },
      '- At 26 s, requests met the objective again. The team had taken no action in the 30 s before.',
      `- Requests met the objective before ${A}, and for 30 s after it.`,
    ],
    [
      'harm in a calm drill',
      { failing: [[32_000, 100_000]], faultUntilMs: null, moves: [restart] },
      '',
      `- 2 s after ${A}, requests began to miss the objective.`,
    ],
    [
      'an action just before the end',
      { failing: [[20_000, 31_000]], overMs: 33_000, moves: [restart] },
      '',
      `- Only 3 s could be observed after ${A}, too little to tell.`,
    ],
    ['a void drill', { failing: [[20_000, 42_000]], moves: [restart], closing: { end: 'ERRORED' } }, '', ''],
  ])('drafts only what was seen of %s', (_what, how, helped, unhelpful) => {
    expect(outlineOf(played(how)).draft).toMatchObject({ helped, unhelpful })
  })

  it('takes a stray failure for no outage, and says when the lab failed or nothing could happen', () => {
    const text = (how: Played): string => markdownOf(describePostmortem(played(how), unwritten()))
    expect(text({ faultUntilMs: null, failing: [[30_000, 30_020]] })).toMatch(/throughout.*No fault was injected/s)
    expect(text({ closing: { end: 'ERRORED' } })).toContain('its figures may be wrong')
    expect(text({ overMs: 10_000 })).toContain('before anything could happen')
    expect(text({ overMs: 10_000 })).not.toMatch(/slow/i)
  })

  it('has people’s texts instead of the draft, as text in every format', async () => {
    const typed = '<img src=x> **a** | \u001b[2J\u202e'
    const own = describePostmortem(played({ moves: [says(30_000, typed)] }), {
      texts: {
        summary: `${typed}\n---\n1. one\n- item`,
        causes: '',
        helped: '长'.repeat(10_000),
        unhelpful: '长'.repeat(10_000),
      },
      actionItems: [
        { what: typed, owner: '<b>', due: '2026-12-01' },
        { what: ' ', owner: '', due: '' },
      ],
    })
    const markdown = await renderPostmortem(own, 'md', () => Promise.reject(new Error('no PDF')))
    expect(htmlOf(own)).not.toMatch(/<img|<b>|\u202e|Causes|Requests to/)
    expect(markdown).not.toMatch(/(?<!\\)<img|\*\*a|\u202e/)
    expect(markdown).toContain('\n\n\\---\n\n1\\. one\n\n- item\n')
    expect(markdown).toContain('| \\<b\\> | 2026-12-01 |')
    expect(rowsOf(own, 'action-items')).toHaveLength(1)
  })

  it.each([
    ['crash', '', 'restart', '', 'n1', 50_000],
    ['crash', '', 'restart', '', 'n2', 120_000],
    ['fsync-slow', '', 'restart', '', 'n1', 120_000],
    ['deploy', '{ pool: 2 }', 'deploy', '{ pool: 20 }', 'n1', 50_000],
    ['deploy', '{ pool: 2 }', 'deploy', '{ retries: 0 }', 'n1', 120_000],
  ])('knows whether %s %s on n1 is ended by %s %s on %s', (fault, bad, remedy, good, node, toMs) => {
    const applied = (id: string, kind: string, target: string, fromMs: number) => ({
      ...day.timeline.faults[0]!,
      ...{ id, fault: kind, targets: [target], effective: [fromMs, 120_000] as [number, number] },
    })
    const record = (id: string, value: string) => ({
      ...day.faults[0]!,
      id,
      parameters: [{ name: 'settings', value, help: '' }],
    })
    const faults = [applied('slow', fault, 'n1', 20_000), applied('action-1', remedy, node, 50_000)]
    const model = {
      ...day,
      timeline: { ...day.timeline, faults },
      faults: [record('slow', bad), record('action-1', good)],
    }
    expect(trueFaultsOf(day.drill, model)).toMatchObject([{ toMs }])
    expect(rowsOf(describeRun(model), 'updates')!.at(-1)!.at(-1)).toMatch(toMs < 70_000 ? 'No fault' : 'Active fault')
  })

  it('is refused for a run that was no drill, and with a date that is none', () => {
    const { drill: _, ...run } = day
    expect(() => postmortemOf(run, unwritten())).toThrow(/was not a drill/)
    expect(postmortem.safeParse({ texts: {}, actionItems: [{ what: '', owner: '', due: 'soon' }] }).success).toBe(false)
  })

  it('is stored with a run of an earlier database, outlasts its records, and is deleted with it', () => {
    const path = join(newFolder(), 'faultline.db')
    const earlier = new Database(path)
    const version = migrations.findIndex((step) => step.includes('TABLE postmortem'))
    for (const step of migrations.slice(0, version)) earlier.exec(step)
    earlier.pragma(`user_version = ${version}`)
    earlier.exec(
      `INSERT INTO run (run, title, plan_text, plan_sha256, seed, started_wall_ms, host, version, lab) VALUES ('${RUN}', 'T', '', 'ab', 1, 0, '{}', '0', '')`,
    )
    const store = openStore(path)
    const written: Postmortem = { texts: { causes: '' }, actionItems: [{ what: 'Alert', owner: '陈静', due: '' }] }
    expect(store.loadPostmortem(RUN)).toEqual(unwritten())
    store.savePostmortem(RUN, { ...written, texts: { summary: 'First' } })
    store.savePostmortem(RUN, written)
    store.deleteRecords(RUN, 0)
    expect(store.loadPostmortem(RUN)).toEqual(written)
    store.deleteRun(RUN)
    store.close()
    expect(earlier.prepare('SELECT * FROM postmortem').all()).toEqual([])
    earlier.close()
  })
})

describe('the results of a team', () => {
  const first = gameDayResultOf(day)
  const second: GameDayResult = {
    ...first,
    ...{
      run: '20261201-090000-k3f9',
      started: '2026-12-01T09:00:00.000Z',
      recovery: 'not-recovered',
      recovered_ms: null,
    },
    team: [
      { role: 'commander', name: 'BO' },
      { role: 'operator', name: 'Eve' },
    ],
  }

  it('list game days, and who has had which role', () => {
    const { results, unreadable } = readResults(writeResults(newFolder(), [second, first, first, ...TEAM]))
    const report = describeTeam(teamOf(results))
    expect(unreadable).toEqual([])
    expect(rowsOf(report, 'team-game-days')!.map((row) => row.slice(1))).toEqual([
      ['Orders', 'Ada', 'Bo', '陈静', '6 s', '42 s', 'SEV1', '3'],
      ['Orders', 'BO', 'Eve', '–', '6 s', 'not recovered', 'SEV1', '3'],
    ])
    expect(rowsOf(report, 'team-roles')).toEqual([
      ['Ada', '1', '0', '0', 'Commander', 'Operator, Communicator'],
      ['BO', '1', '1', '0', 'Commander', 'Communicator'],
      ['Eve', '0', '1', '0', 'Operator', 'Commander, Communicator'],
      ['陈静', '0', '0', '1', 'Communicator', 'Commander, Operator'],
    ])
  })

  it('count a game day as nobody’s attempt, also in an earlier version', () => {
    expect({ ...teamOf([first, ...TEAM]), gameDays: [] }).toEqual(teamOf(TEAM))
    expect(markdownOf(describeTeam(teamOf([first])))).toContain('The team played 1 game day.')
    expect(teamOf([{ ...first, void: 'early' }])).toMatchObject({ gameDays: [], void: 1 })
    expect(drillResult.safeParse(first).success).toBe(false)
    expect(figuresOf(day).drill).toMatchObject({ game_day: true })
  })

  it('have those who took over a role, but no corrected spelling', () => {
    const named = (ms: number, commander: string): typeof ROLES => [
      ms,
      { what: 'roles', roles: { commander, operator: '', communicator: '' } },
    ]
    const moves = [named(16_000, 'Adda'), named(17_000, 'Ada'), says(25_000, 'Hello'), named(30_000, 'Bo')]
    expect(gameDayResultOf(played({ moves })).team.map(({ name }) => name)).toEqual(['Ada', 'Bo'])
  })

  it('need a name only of somebody who played alone', () => {
    expect(resultFileOf(day).name).toBe(`Game-day-Orders-${RUN}.drill-result`)
    expect(() => resultFileOf(played({ isGameDay: false }))).toThrow(/needs a name/)
  })
})
