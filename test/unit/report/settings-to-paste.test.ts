/**
 * The settings for other systems can be pasted as they are, and respect the limits of these systems, whatever was
 * measured.
 */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import { inEnglish } from '@shared/languages/text'
import { settingsBlocks } from '@shared/result/studies/configurations'
import { settingsToPaste } from '@shared/result/studies/settings-to-paste'
import { linesOf } from '../../../src-main/cli/summary'
import { csvOf } from '../../../src-main/report/csv'
import { htmlOf } from '../../../src-main/report/html'
import { markdownOf } from '../../../src-main/report/markdown'
import { compared } from './compared'

const settingsFor = (heartbeatMs: number, shortest: number, longest: number) =>
  inEnglish(settingsToPaste({ heartbeatMs, electionTimeoutMs: [shortest, longest] }))

/** Reads a text that has to match line by line, and returns the values by name. */
function read(text: string, lines: Record<string, RegExp>): Record<string, number> {
  const rows = text.split('\n')
  expect(rows).toHaveLength(Object.keys(lines).length)
  return Object.fromEntries(
    Object.entries(lines).map(([name, pattern], i) => {
      expect(rows[i]).toMatch(pattern)
      return [name, Number(pattern.exec(rows[i]!)![1])]
    }),
  )
}

const flags = (text: string): Record<string, number> =>
  Object.fromEntries(
    text
      .split(' ')
      .map((flag) => /^--([a-z-]+)=(\d+)$/.exec(flag)!.slice(1))
      .map(([name, value]) => [name, Number(value)]),
  )
const properties = (text: string): Record<string, number> =>
  Object.fromEntries(
    text
      .split('\n')
      .map((line) => /^([a-z.]+)=(\d+)$/.exec(line)!.slice(1))
      .map(([name, value]) => [name, Number(value)]),
  )

/** Reads a section of a TOML file: its name, then integers and durations. */
function toml(text: string): Record<string, number> {
  const [name, ...lines] = text.split('\n')
  expect(name).toBe('[raftstore]')
  return Object.fromEntries(
    lines
      .map((line) => /^([a-z-]+) = (?:(\d+)|"(\d+)s")$/.exec(line)!.slice(1))
      .map(([key, ticks, seconds]) => [key, Number(ticks ?? seconds)]),
  )
}

it.each([
  [6, 12, 24],
  [50, 150, 300],
  [100, 1_000, 2_000],
  [2_000, 15_000, 20_000],
  [60_000, 600_000, 600_000],
])('for a heartbeat of %d ms and timeouts of %d to %d ms', (heartbeatMs, shortest, longest) => {
  const all = settingsFor(heartbeatMs, shortest, longest)
  const textOf = (name: string): string => all.find(({ system }) => system === name)!.text
  expect(all.every(({ since }) => /^\d+\.\d+$/.test(since!))).toBe(true)

  const etcd = flags(textOf('etcd'))
  expect(etcd['election-timeout'], 'etcd refuses more than 50 s').toBe(Math.min(shortest, 50_000))
  expect(etcd['heartbeat-interval']).toBeGreaterThan(0)
  expect(5 * etcd['heartbeat-interval']!, 'etcd refuses a timeout below five heartbeats').toBeLessThanOrEqual(
    etcd['election-timeout']!,
  )

  const { multiplier } = read(textOf('Consul'), {
    start: /^performance \{$/,
    multiplier: /^ {2}raft_multiplier = (\d+)$/,
    end: /^\}$/,
  })
  expect(multiplier).toBeGreaterThanOrEqual(Math.min(10, shortest / 1_000))
  expect(multiplier).toBeLessThanOrEqual(10)
  expect(
    textOf('Vault (integrated storage)'),
    'its file has a block `storage` already, and a second one is an error',
  ).toBe(`performance_multiplier = ${multiplier}`)

  const line = (name: string): RegExp => new RegExp(`^config\\.${name} = (\\d+) \\* time\\.Millisecond$`)
  const go = read(textOf('hashicorp/raft'), {
    heartbeat: line('HeartbeatTimeout'),
    election: line('ElectionTimeout'),
    lease: line('LeaderLeaseTimeout'),
  })
  expect([go['lease']! <= go['heartbeat']!, go['heartbeat']! <= go['election']!, go['lease']! >= 5]).toEqual([
    true,
    true,
    true,
  ])

  const { ticks: cockroachTicks } = read(textOf('CockroachDB'), {
    ticks: /^COCKROACH_RAFT_ELECTION_TIMEOUT_TICKS=(\d+)$/,
  })
  expect(cockroachTicks, 'a heartbeat takes 2 ticks, and one may be late').toBeGreaterThanOrEqual(4)

  const kafka = properties(textOf('Kafka (KRaft)'))
  expect(
    kafka['controller.quorum.fetch.timeout.ms'],
    'twice the time for which a fetch may wait',
  ).toBeGreaterThanOrEqual(1_000)
  expect(kafka).toHaveProperty(['controller.quorum.election.timeout.ms'])

  const mongo = read(textOf('MongoDB'), {
    get: /^cfg = rs\.conf\(\)$/,
    timeout: /^cfg\.settings\.electionTimeoutMillis = (\d+)$/,
    set: /^rs\.reconfig\(cfg\)$/,
  })
  expect(mongo['timeout'], 'two heartbeats').toBeGreaterThanOrEqual(4_000)
})

it.each([150, 5_000, 9_001, 20_000, 600_000])(
  'lets no store of TiKV elect a leader while an old one has a lease, at any time of a rolling restart (%d ms)',
  (shortest) => {
    let before = { 'raft-election-timeout-ticks': 10, 'raft-store-max-leader-lease': 9 } // its defaults
    for (const { text } of settingsFor(50, shortest, 2 * shortest).filter(({ system }) => system.startsWith('TiKV'))) {
      const after = { ...before, ...toml(text) }
      const leases = [before, after].map((store) => store['raft-store-max-leader-lease'])
      const timeouts = [before, after].map((store) => store['raft-election-timeout-ticks'])
      expect(Math.max(...leases)).toBeLessThan(Math.min(...timeouts))
      before = after
    }
    expect(before['raft-election-timeout-ticks']).toBe(Math.min(150, Math.max(5, Math.ceil(shortest / 1_000))))
  },
)

it('says that etcd draws other timeouts if the measured range is not twice as long as its start', () => {
  const [exact, narrow] = [300, 175].map((longest) => settingsFor(50, 150, longest)[0]!)
  expect(exact!.limits).not.toContain('differs')
  expect(narrow!.limits).toContain('150 to 270 ms. This differs from the measured 150 to 175 ms')
})

it('keeps the lines of a text in every format', () => {
  const { comparison } = compared(
    [
      [100, 200],
      [300, 500],
    ],
    { elections: [0, 0] },
  )
  const blocks = settingsBlocks(comparison)
  const document = {
    title: 'T',
    facts: [],
    parts: [{ id: 'p', question: null, sections: [{ id: 's', title: 'Settings', blocks }] }],
  }
  const formats = {
    markdown: markdownOf(document),
    csv: csvOf(document),
    html: htmlOf(document).replaceAll('&quot;', '"'),
    terminal: blocks.flatMap((block) => linesOf(block)).join('\n'),
  }
  const multiline = comparison.recommendation.settings.filter(({ text }) => text.includes('\n'))
  expect(multiline.length).toBeGreaterThanOrEqual(5)
  for (const { text } of multiline) {
    for (const [format, whole] of Object.entries(formats))
      expect(whole, format).toContain(format === 'csv' ? text.replaceAll('"', '""') : text)
  }
})

it('are the same in the handbook', () => {
  const page = readFileSync(new URL('../../../resources/handbook/evidence/which-timeout.md', import.meta.url), 'utf8')
  const [, shortest, longest] = /<!-- begin settings -->\nFor (\d+)–(\d+) ms/.exec(page)!.map(Number)
  for (const { text, limits } of settingsFor(50, shortest!, longest!))
    for (const part of [`\`\`\`\n${text}\n\`\`\``, limits]) expect(page).toContain(part)
})

it('Sentinel gets a command, which a later line in its config file can’t override', () => {
  expect(settingsFor(100, 1_000, 2_000).find(({ system }) => system === 'Redis Sentinel')!.text).toBe(
    'redis-cli -p 26379 SENTINEL SET mymaster down-after-milliseconds 2000',
  )
})
