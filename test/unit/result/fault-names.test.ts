/** Sentences name a fault as a person would. Its id stays in tables, and on its details. */
import { expect, it } from 'vitest'
import { faultInSentence, faultInWords, type NamedFault } from '@shared/result/words/fault-name'
import { markdownOf } from '../../../src-main/report/markdown'
import { judgeRecord } from '../../records/judged'

const crash = (id: string, node: string, atMs: number | null): NamedFault => ({
  id,
  fault: 'crash',
  targets: [node],
  effective_ms: atMs,
})
const namesOf = (...all: NamedFault[]): string[] => all.map(({ id }) => String(faultInWords(id, all)))

it('a name has the kind and the place, and only what else tells two faults apart', () => {
  const slow = { id: 'latency-1', fault: 'latency', targets: ['web->db'] }
  expect(namesOf(crash('a', 'n1', 6_010), slow)).toEqual(['the crash of n1', 'the delay on web→db'])
  expect(namesOf(crash('a', 'n1', 6_010), crash('b', 'n1', 9_000), crash('c', 'n1', null))).toEqual([
    'the crash of n1 at 6 s',
    'the crash of n1 at 9 s',
    'the fault “c”',
  ])
  expect(namesOf({ id: 'x', fault: 'of-a-later-version' })).toEqual(['the fault “x”'])
  expect(String(faultInSentence(slow.id, [slow]))).toBe('the fault')
})

it.each(['raft/slow-links', 'raft/stale-reads', 'weaknesses/no-restart'])('no sentence of %s has an id', (name) => {
  const { document, report } = judgeRecord(name)
  const lines = markdownOf(document)
    .replace(/```[^]*?```/g, '')
    .split('\n')
  const naming = lines.filter((line) => !line.startsWith('|') && report.faults.some(({ id }) => line.includes(id)))
  expect(naming.map((line) => /^<summary><b>(.*?)<\/b>/.exec(line)?.[1] ?? line)).toEqual(
    report.faults.map(({ id }) => id),
  )
})
