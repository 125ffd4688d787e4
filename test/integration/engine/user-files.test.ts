/** The verbs never destroy a file of the user, refuse before their work, and keep what they have recorded. */
import { once } from 'node:events'
import { appendFileSync, cpSync, mkdirSync, readdirSync, readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { until } from '../../until'
import { emptySandbox, type Ended } from './command-line'

const sandbox = emptySandbox()

const plan = (title: string): string => `faultline: 1
title: ${title}
cluster: { nodes: 1 }
load: { rate: 20/s }
phases: { warmup: 0s, baseline: 1s, faults: 1s, recovery: 0s }
expect: [{ metric: lost_writes, is: "== 0" }]
`
const textOf = (...path: string[]): string => readFileSync(join(...path), 'utf8')

it.each([
  ['report.json', ['run', 'PLAN', '--out', 'DIR']],
  ['history.jsonl', ['run', 'PLAN', '--out', 'DIR']],
  ['report.html', ['run', 'PLAN', '--repeat', '2', '--out', 'DIR']],
  ['trials.csv', ['compare', 'timeouts', '--out', 'DIR']],
  ['summary.md', ['gate', 'PLAN', '--out', 'DIR']],
  ['notes.json', ['baseline', 'save', 'PLAN', '--out', 'FILE']],
  ['notes.jsonl', ['load', '--plan', 'PLAN', '--to', '127.0.0.1:PORT', '--out', 'FILE']],
  ['README.md', ['scenarios', 'run', '1', '--out', 'FILE']],
  ['workflow.yaml', ['export', 'leader-crash', '--to', 'chaos-mesh', '--out', 'DIR']],
  ['n1', ['up', '--nodes', '1', '--keep', 'DIR']],
])('%s of the user stays, and nothing is run: %j', async (name, words) => {
  const file = sandbox.file(name, 'mine\n')
  const named: Record<string, string> = {
    PLAN: sandbox.file('plan.yaml', plan('Tiny')),
    DIR: sandbox.dir,
    FILE: file,
    '127.0.0.1:PORT': await server(),
  }
  const { code, stderr } = await sandbox.call(...words.map((word) => named[word] ?? word))
  expect([code, stderr]).toEqual([2, expect.stringContaining(`${file} is not known to be Faultline's output`)])
  expect(textOf(file)).toBe('mine\n')
  expect(JSON.parse((await sandbox.call('runs', '--json')).stdout)).toMatchObject({ runs: [] })
})

it('a run replaces the files of an earlier version and its own, but no edited one', async () => {
  const out = join(sandbox.dir, 'out')
  cpSync(inRoot('test', 'unit', 'files', 'earlier', 'run'), out, { recursive: true })
  const words = ['run', sandbox.file('plan.yaml', plan('Tiny')), '--out', out, '--json']
  for (const format of ['md', 'csv']) {
    const { run } = JSON.parse((await sandbox.run(...words, '--format', format)).stdout) as { run: string }
    expect(textOf(out, 'report.json')).toContain(run)
    expect(readdirSync(out).toSorted()).toEqual([
      '.faultline-files',
      `Tiny-${run}.${format}`,
      'history.jsonl',
      'logs.txt',
      'prometheus-rules.yml',
      'prometheus.yml',
      'report.html',
      'report.json',
    ])
  }
  appendFileSync(join(out, 'report.html'), '<p>Notes for the review</p>')
  expect(await sandbox.call(...words)).toMatchObject({ code: 2, stderr: expect.stringContaining('was changed after') })
})

it('judge leaves the history in its folder as it is, so that it can be judged again', async () => {
  const startNs = BigInt(Date.parse('2026-01-05T10:00:00Z')) * 1_000_000n
  const lines = Array.from({ length: 40 }, (_, i) => {
    const atNs = startNs + BigInt(i) * 50_000_000n
    return `{"client":"c","key":"k${i}","op":"put","value":"v","outcome":"ok","start_ns":${atNs},"end_ns":${atNs + 1_000n}}\n`
  })
  const history = sandbox.file('history.jsonl', lines.join(''))
  const inputs = [
    '--plan',
    sandbox.file('plan.yaml', plan('Tiny')),
    '--journal',
    sandbox.file('j.json', '{"faults":[]}'),
  ]
  for (let time = 0; time < 2; time++) {
    const { stdout } = await sandbox.run('judge', ...inputs, '--history', history, '--out', sandbox.dir, '--json')
    expect(textOf(sandbox.dir, 'report.json')).toContain((JSON.parse(stdout) as { run: string }).run)
    expect(textOf(history)).toBe(lines.join(''))
  }
  const histories = readdirSync(sandbox.dir).filter((name) => name.startsWith('history'))
  expect(histories.toSorted()).toEqual(['history-2.jsonl', 'history.jsonl'])
})

it('load keeps the earlier history and the new requests if its command or its generator fails, or if it is stopped', async () => {
  const out = join(sandbox.dir, 'out')
  mkdirSync(out)
  let requests = 0
  const to = await server(() => requests++)
  const words = ['load', '--plan', sandbox.file('plan.yaml', plan('Tiny')), '--to', to, '--out', join(out, 'h.jsonl')]
  await sandbox.run(...words)
  const earlier = textOf(out, 'h.jsonl')
  const interrupted = async (more: string[], end: (pid: number) => void): Promise<Ended> => {
    requests = 0
    const going = sandbox.start([...words, '--set', 'phases.faults=10m', ...more])
    await until('requests arrive', () => requests > 30)
    end(going.pid)
    return going.ended
  }
  const command = `until [ -e '${sandbox.dir}/fail' ]; do sleep 0.1; done; exit 1`
  const failed = await interrupted(['--with', command], () => sandbox.file('fail', ''))
  expect(failed).toMatchObject({ code: 2, stdout: expect.stringContaining(join(out, 'h-2.jsonl')) })
  expect(await interrupted([], (pid) => process.kill(pid, 'SIGINT'))).toMatchObject({ code: 130 })
  const killGenerator = (): void => void process.kill(sandbox.byEntry('workload.js')[0]!, 'SIGKILL')
  expect(await interrupted([], killGenerator)).toMatchObject({ code: 98 })
  expect(textOf(out, 'h.jsonl')).toBe(earlier)
  for (const name of ['h.jsonl', 'h-2.jsonl', 'h-3.jsonl', 'h-4.jsonl'])
    expect(textOf(out, name)).toContain('"start_ns"')
})

/** Starts a server that refuses every request as a busy node does. @returns its address */
async function server(onRequest: () => void = () => undefined): Promise<string> {
  const listening = createServer((_, response) => {
    onRequest()
    response.writeHead(429).end('{}')
  }).listen(0, '127.0.0.1')
  onTestFinished(() => listening.close().closeAllConnections())
  await once(listening, 'listening')
  return `127.0.0.1:${(listening.address() as AddressInfo).port}`
}
