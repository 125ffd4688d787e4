/** Result files, and the report that a trainer gets from many of them. */
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { blocksOf, plain, cellText } from '@shared/result/document'
import { describeTeam } from '@shared/result/team'
import type { DrillResult } from '@shared/run/drills/drill-result'
import { RESULTS_MAX, teamOf } from '@shared/run/drills/team'
import { sealed } from '../../../src-main/drills/library'
import { readResults, TeamResults } from '../../../src-main/drills/results'
import { csvOf } from '../../../src-main/report/csv'
import { htmlOf } from '../../../src-main/report/html'
import { markdownOf } from '../../../src-main/report/markdown'
import { newFolder } from '../../folder'
import { attempt, CARTS, TEAM, writeResults } from './results'

const blocks = (results: readonly DrillResult[]) => blocksOf(describeTeam(teamOf(results)))
const sentences = (results: readonly DrillResult[]): string =>
  blocks(results)
    .flatMap((block) => (block.kind === 'text' ? plain(block.text) : []))
    .join('\n')

/** Returns a table with its head as texts; undefined = there is none. */
function tableOf(results: readonly DrillResult[], id: string): string[][] | undefined {
  const table = blocks(results).find((block) => block.kind === 'table' && block.id === id)
  if (table?.kind !== 'table') return undefined
  return [
    table.columns.map(({ name }) => name),
    ...table.rows.map((row) => row.map((cell, i) => plain(cellText(cell, table.columns[i]!.quantity)))),
  ]
}

describe('the report of a team', () => {
  it('has people by drills, from the first attempts', () => {
    expect(tableOf(TEAM, 'team-points')).toEqual([
      ['Person', 'Feature flags', 'Shopping carts', 'Tea shop'],
      ['Ada', '100', '90', '90'],
      ['bo', '–', '25', '–'],
      ['陈静', '80', '10', '–'],
    ])
    expect(tableOf(TEAM, 'team-declaring')!.slice(1)).toEqual([
      ['Ada', 'no incident', '12 s', '20 s'],
      ['bo', '–', '70 s', '–'],
      ['陈静', 'false alarm', 'not declared', '–'],
    ])
    expect(tableOf(TEAM, 'team-damage')!.at(-1)).toEqual(['If nobody acts', '0', '6,000', '6,000'])
    expect(tableOf(TEAM, 'team-people')![1]).toEqual(['Ada', '3', '16 s', '0', '0', '2 of 2', '0'])
  })

  it('says which failures are missed, and leaves out void attempts', () => {
    expect(sentences(TEAM)).toMatch(
      /3 people played 3 drills in 7 attempts\. 1 void attempt is left out\. Missed most often: slow disk \(2 of 3\)/i,
    )
    expect(teamOf(TEAM).failures).toEqual([
      { cause: 'slow-disk', met: 3, undeclared: 1, missedBy: ['bo', '陈静'], takenFor: ['latency'] },
      { cause: 'crash', met: 1, undeclared: 0, missedBy: [], takenFor: [] },
    ])
    expect(sentences([TEAM[0]!])).not.toContain('Missed most')
    expect(sentences([TEAM.at(-1)!])).toBe('No attempt counts yet. 1 void attempt is left out.')
  })

  it('shows progress only between attempts at the same drill', () => {
    expect(tableOf(TEAM, 'team-progress')!.slice(1)).toEqual([
      ['bo', 'Shopping carts', '2', '25 → 90', '70 s → 12 s', '0 → 30', '6,000 → 900'],
    ])
    const ofAda = TEAM.filter(({ trainee }) => trainee === 'Ada')
    expect(tableOf(ofAda, 'team-progress')).toBeUndefined()
    expect(sentences(ofAda)).toContain('these results show no trend')
  })

  it('depends neither on the order of the files nor on their copies', () => {
    expect(teamOf([...TEAM, ...TEAM].toReversed())).toEqual(teamOf(TEAM))
  })

  it('tells two drills of one service apart', () => {
    const results = [attempt('Ada', 1), attempt('Ada', 2, { drill: { ...CARTS, id: 'plan-1' } })]
    expect(tableOf(results, 'team-points')![0]).toEqual([
      'Person',
      'Shopping carts (01-carts)',
      'Shopping carts (plan-1)',
    ])
  })

  it('keeps names and texts as text in every format', () => {
    const suspected = { causes: [], text: '<img src=x> \u001b[2J\u202e' }
    const paths = writeResults(newFolder(), [
      attempt('=1+1', 1, { suspected }),
      attempt('<b>Bo</b>|', 2, { drill: { ...CARTS, id: 'x', service: '@SUM(A1)' } }),
    ])
    const document = describeTeam(teamOf(readResults(paths).results))
    expect(htmlOf(document)).not.toMatch(/<img|<b>Bo|\u202e/)
    expect(htmlOf(document)).toMatch(/&(lt|#60);b&(gt|#62);Bo/)
    expect(markdownOf(document)).not.toMatch(/(?<!\\)<img|<b>Bo/)
    expect(csvOf(document)).toContain("\r\n'=1+1,")
    expect(csvOf(document)).not.toMatch(/(^|,)"?[=@]/m)
    expect(csvOf(document)).not.toContain('\u001b')
  })
})

describe('a result file', () => {
  it('counts once, however often it is opened, and can correct its name', () => {
    const folder = newFolder()
    const team = new TeamResults(join(folder, 'team'))
    const paths = writeResults(folder, TEAM.slice(0, 2))
    expect(team.add([...paths, paths[0]!])).toEqual({ added: 2, known: 1, unreadable: [] })
    expect(team.add(writeResults(folder, [{ ...TEAM[0], trainee: 'Ada L.' }]))).toMatchObject({ added: 0, known: 1 })
    expect(team.list().results.map(({ trainee }) => trainee)).toEqual(['Ada L.', 'Bo'])
    team.remove([TEAM[0]!.run])
    expect(team.list().results).toEqual([TEAM[1]])
  })

  const changed = (more: object): string => JSON.stringify({ ...TEAM[0], ...more })
  it.each([
    ['empty', '', /not the result of a drill/],
    ['cut off', changed({}).slice(0, 99), /not the result of a drill/],
    ['a sealed drill', sealed('faultline: 1'), /a drill to play/],
    ['newer', changed({ faultlineDrillResult: 3 }), /newer version/],
    ['too large', changed({ more: 'x'.repeat(70_000) }), /larger than 64 KiB/],
    ['without a name', changed({ trainee: ' \u200b' }), /“trainee”/],
    ['of a run whose id is a path', changed({ run: '../x' }), /“run”/],
    ['beyond the score', changed({ points: 101 }), /“points”/],
  ])('is refused with a reason if it is %s', (_what, content, reason) => {
    const folder = newFolder()
    writeFileSync(join(folder, 'bad'), content)
    const { results, unreadable } = readResults([join(folder, 'bad'), ...writeResults(folder, [TEAM[0]!])])
    expect(results).toEqual([TEAM[0]])
    expect(unreadable.map(({ file }) => file)).toEqual(['bad'])
    expect(String(unreadable[0]!.reason)).toMatch(reason)
  })

  it('is not read if there are too many', () => {
    expect(() => readResults(Array.from({ length: RESULTS_MAX + 1 }, () => 'absent'))).toThrow(/at most 2,000 results/)
  })
})
