/**
 * What was recorded in Chinese opens wholly in either language, and its JSON is English. A text that was stored in the
 * language of the recording shows on the English page, and one that is always stored in English on the Chinese page.
 */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import type { RunSummary } from '@shared/run/run-summary'
import type { Comparison } from '@shared/run/studies/comparison'
import type { Repeat } from '@shared/run/studies/repeat'
import { until } from '../../until'
import { Sandbox } from './command-line'

/** The titles are no words of any language. The plan misses an expectation and an objective, and has three faults. */
const RUN = `
faultline: 1
title: R1
cluster: { nodes: 3, raft: { timers: { adaptive: { floor: 150ms, ceiling: 1s } } } }
load: { rate: 60/s }
phases: { warmup: 1s, baseline: 3s, faults: 5s, recovery: 7s }
timeline:
  - { id: f1, at: 0s, for: 4s, fault: partition, mode: drop, target: leader }
  - { id: f2, at: 0s, for: 4s, fault: latency, latency: 20ms, target: all, path: client }
  - { id: f3, at: 4500ms, for: 500ms, fault: crash, target: n1 }
blastRadius: { nodes: 3, allowQuorumLoss: true }
slos: [{ name: s1, objective: 99.9%, good: { outcome: ok, within: 500ms } }]
expect:
  - { metric: availability, op: write, phase: faults, is: ">= 100%" }
  - { metric: latency.p99, is: "<= 1ms" }
`

const COMPARISON = `
faultline: 1
title: C1
cluster: { nodes: 3 }
compare:
  vary: { cluster.raft.electionTimeout: [[150ms, 300ms], [600ms, 1200ms]] }
  trials: 2
`

/** It has no texts of its own, so that its hints are derived from its fault. */
const DRILL = `
faultline: 1
title: D1
cluster: { nodes: 3 }
load: { rate: 20/s }
phases: { warmup: 0s, baseline: 1s, faults: 60s, recovery: 10s }
timeline: [{ id: f1, at: 0s, fault: crash, target: followers }]
blastRadius: { nodes: 3, allowQuorumLoss: true }
slos: [{ name: s1, objective: 99%, good: { outcome: ok, within: 500ms } }]
drill: { service: D1, brief: B1 }
`

/** Chinese texts use these words as they are: terms of the field, units, and names from plans and other systems. */
const KEPT = new Set(
  `leader follower candidate learner lease store liveness sentinel monitor fsync pid ms min burn rate
   availability latency partition crash drop mode target all followers path client shape around jitter`.split(/\s+/),
)

/** Returns the lines of a Markdown page that have two English words in a row, outside of code. */
function englishIn(page: string): string[] {
  const prose = page.replaceAll(/^(`{3,})[^]*?^\1|`[^`\n]*`|<\/?\w+[^>\n]*>/gm, '')
  const pairs = (line: string) => [...line.matchAll(/(?<![\w./-])([A-Za-z][a-z]+) (?=([a-z]{2,})(?![\w./-]))/g)]
  const isKept = (word = ''): boolean => /^[A-Z]/.test(word) || KEPT.has(word)
  return prose.split('\n').filter((line) => pairs(line).some(([, first, second]) => !isKept(first) || !isKept(second)))
}

const chineseIn = (text: string): string[] => text.split('\n').filter((line) => /\p{Script=Han}/u.test(line))

describe('recorded with --lang zh, and opened in each language', () => {
  const sandbox = new Sandbox()
  afterAll(() => sandbox.close())

  async function record<T>(...words: string[]): Promise<T> {
    const { stdout, stderr } = await sandbox.run(...words, '--json', '--lang', 'zh')
    expect(stdout, stderr).toMatch(/^\{\s+"(?!error)/)
    expect(chineseIn(stdout)).toEqual([])
    return JSON.parse(stdout) as T
  }

  async function expectOpened(id: string): Promise<void> {
    for (const language of ['en', 'zh']) await expectOpenedIn(language, id)
  }

  async function expectOpenedIn(opened: string, id: string): Promise<void> {
    const dir = join(sandbox.dir, `${id}-${opened}`)
    const { code, stderr } = await sandbox.run('report', id, '--format', 'md', '--out', dir, '--lang', opened)
    expect(code, stderr).toBe(0)
    const page = readFileSync(
      join(
        dir,
        readdirSync(dir).find((name) => name.endsWith('.md'))!,
      ),
      'utf8',
    )
    expect(opened === 'zh' ? englishIn(page) : chineseIn(page)).toEqual([])
    expect(opened === 'zh' ? chineseIn(page) : englishIn(page)).not.toEqual([])
  }

  let repeat: Repeat

  it('a repeat is wholly in the reader’s language', async () => {
    repeat = await record<Repeat>('run', sandbox.file('run.yaml', RUN), '--repeat', '1')
    await expectOpened(repeat.repeat)
  })

  it('so is its run', () => expectOpened(repeat.runs[0]!.run))

  it('so is a comparison', async () => {
    const { comparison } = await record<Comparison>('compare', sandbox.file('comparison.yaml', COMPARISON))
    await expectOpened(comparison)
  })

  it('so is a drill', async () => {
    const going = sandbox.start(['drill', sandbox.file('drill.yaml', DRILL), '--json', '--lang', 'zh'], {
      FAULTLINE_TEST_DRILL_HEALTHY_MS: '3000',
    })
    const twoNodes = /n\d(, |、)n\d/
    await until('the outage shows', () => {
      going.child.stdin!.write('nodes\n')
      return twoNodes.test(going.stderr()) || going.child.exitCode !== null
    })
    going.child.stdin!.write('declare\nhint\nhint\nhint\nsuspect crash n1\nremove n1\ndone\n')
    expect(chineseIn((await going.ended).stdout)).toEqual([])
    const { runs } = await record<{ runs: RunSummary[] }>('runs')
    await expectOpened(runs[0]!.run)
  })
})
