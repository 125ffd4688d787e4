/** Sentences name a fault as a person would. Its id stays in tables, and on its details. */
import { expect, it } from 'vitest'
import { message } from '@shared/languages/message'
import { mapMessages, type Message } from '@shared/languages/text'
import { entryAt } from '@shared/languages/translated'
import { texts as zh } from '@shared/languages/zh'
import { expectationName } from '@shared/result/outcome'
import { lineOf } from '@shared/result/words/events'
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

function inChinese({ $message: id, values }: Message): string {
  const entry = entryAt(zh, id)
  return (typeof entry === 'function' ? entry(...(mapMessages(values, inChinese) as unknown[])) : entry) as string
}

it.each([
  ['crash', 'leader', 'the crash of the leader', 'leader 的崩溃'],
  ['crash', 'follower#2', 'the crash of follower #2', '第 2 个 follower 的崩溃'],
  ['pause', 'minority', 'the freeze of a minority of the nodes', '少数派节点的冻结'],
  ['crash', '2 of followers', 'the crash of 2 of the followers', '所有 follower 中 2 个节点的崩溃'],
  ['crash', 'leader or n2', 'the crash of the leader and n2', 'leader 和 n2 的崩溃'],
  ['crash', '1 of web', 'the crash of 1 replica of web', '1 个 web 副本的崩溃'],
  ['crash', '2 of all', 'the crash of 2 nodes', '2 个节点的崩溃'],
  ['power-cut', 'zone(a)', 'the power cut of zone a', '可用区 a 的断电'],
  ['crash', '1 of zone(a)', 'the crash of 1 node in zone a', '可用区 a 中 1 个节点的崩溃'],
  ['crash', '1 of (n1 or n2)', 'the crash of the nodes “1 of (n1 or n2)”', '节点“1 of (n1 or n2)”的崩溃'],
  ['crash', 'same as b', 'the crash of the target of the delay', '延迟所针对的节点的崩溃'],
  ['latency', 'web <-> db', 'the delay on web↔db', 'web↔db 上的延迟'],
  ['latency', 'leader->n2', 'the delay on the link from the leader to n2', 'leader 到 n2 的链路上的延迟'],
  ['latency', '*->db', 'the delay on the links to db', '通往 db 的链路上的延迟'],
  ['partition', 'leader<->*', 'the partition on the links of the leader', 'leader 各链路上的网络分区'],
  ['latency', 'client-n1', 'the delay on the clients’ path to n1', '客户端到 n1 的路径上的延迟'],
  ['scale', 'cluster', 'the scaling', '扩缩容'],
  ['spike', 'all', 'the load spike', '流量突增'],
])('a planned %s with the target %s is %s', (fault, target, english, chinese) => {
  const name = faultInWords('a', [
    { id: 'a', fault, target },
    { id: 'b', fault: 'latency', target: 'n5' },
  ])
  expect([String(name), inChinese(name)]).toEqual([english, chinese])
})

it('an expectation names its fault in words, and by its id only as a key', () => {
  const one = { metric: 'recovery', fault: 'crash-1' }
  expect(String(expectationName(one, [crash('crash-1', 'n1', 0)]))).toBe('recovery for the crash of n1')
  expect(String(expectationName(one))).toBe('recovery of crash-1')
})

it('an event lists the targets that are too many for a name, and has the id as its source', () => {
  const event = { kind: 'fault', id: 'a', fault: 'crash', stage: 'acknowledged' } as const
  expect(lineOf({ ...event, targets: ['n1', 'n2', 'n3', 'n4'] })).toEqual({
    source: 'a',
    text: 'The crash took effect on n1, n2, n3, n4.',
  })
})

it('a sentence says once that a fault was not exercised', () => {
  const name = faultInWords('a', [crash('a', 'db', 0)])
  const sentence = message.exercise.ofFault(name, message.exercise.noCallTo(['db']))
  expect([String(sentence), inChinese(sentence)]).toEqual([
    'the crash of db was not exercised: no call to db was seen just before the fault or during it',
    'db 的崩溃未被触发：故障前夕和故障期间都没有看到调用到达 db',
  ])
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
