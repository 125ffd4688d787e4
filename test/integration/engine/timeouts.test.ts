/** `faultline timeouts` on the example shop: its output, its files, and what it says when it can't finish. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, expect, it } from 'vitest'
import type { Timeouts } from '@shared/timeouts/timeouts'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { Sandbox } from './command-line'

const sandbox = new Sandbox()
afterAll(() => sandbox.close())

it('measures a timeout, proves its setting, and writes the result in each format', { timeout: 180_000 }, async () => {
  const dir = join(sandbox.data, 'timeouts')
  const { code, stdout, stderr } = await sandbox.run(
    ...['timeouts', 'shop', '--only', 'order', '--longest', '2s', '--out', dir, '--format', 'md,csv,junit'],
    ...['--set', 'timeouts.links=[orders->payments]', '--set', 'payTimeout=900ms', '--json', '--verbose', '--wait'],
  )
  expect(code, stderr).toBe(0)
  const { links, not_measured } = JSON.parse(stdout) as Timeouts
  expect(links).toMatchObject([{ link: 'orders->payments', attempts: { reset: 1, error: 1, silence: 1 } }])
  expect(links[0]!.timeout_ms).toBeGreaterThanOrEqual(855)
  expect(links[0]!.calls[0]!.setting).toMatchObject({ name: 'payTimeout', value: '900ms', proof: {} })
  expect(not_measured).toEqual([])
  const files = readdirSync(dir).filter((name) => /\.(?:html|md|csv|xml)$/.test(name))
  expect(files).toHaveLength(4)
  for (const name of files) expect(readFileSync(join(dir, name), 'utf8'), name).toContain('payments')
  expect(sandbox.labFolders()).toEqual([])
})

it('shows which request fails, crashes or lies while a link fails', { timeout: 180_000 }, async () => {
  const { code, stdout, stderr } = await sandbox.run(
    ...[
      'timeouts',
      inRoot('test', 'services', 'failures', 'small.yaml'),
      '--longest',
      '2s',
      '--set',
      'timeouts.ask=failures',
    ],
    ...['--json', '--trust', '--wait'],
  )
  expect(code, stderr).toBe(0)
  const { links, uses, not_measured } = JSON.parse(stdout) as Timeouts
  expect(uses).toMatchObject([
    { request: 'safe', after: { reset: { got: 'error', status: 503 }, silence: { got: 'none' } } },
    { request: 'fatal', after: { reset: { got: 'error' } } },
    { request: 'careless', after: { reset: { status: 503 }, error: { status: 200, is_wrong: true } } },
  ])
  expect(links[0]!.calls).toMatchObject([
    { request: 'safe', after_bad_answer: { cut: { user: { status: 503 } }, garbled: { user: { status: 503 } } } },
    { request: 'fatal', after: { reset: { exited: ['brittle'] } } },
  ])
  expect(not_measured).toEqual([])
})

it('exits with 98 and says so if its budget ends first', { timeout: 120_000 }, async () => {
  const { code, stdout } = await sandbox.run('timeouts', 'shop', '--set', 'timeouts.budget=1s', '--json')
  const { not_measured, flags } = JSON.parse(stdout) as Timeouts
  expect(not_measured.map(({ sentence }) => sentence)).toContain(
    'The budget of 1 s was used up, so some waits and settings are missing.',
  )
  expect([code, flags]).toEqual([98, []])
})

it.each([
  [['shop', '--longest', 'soon'], /"soon" is not a duration/],
  [['shop', '--only', 'ordr'], /there is no request ordr/],
  [['shop', '--set', 'timeouts.links=[orders->paymnts]'], /there is no link orders->paymnts/],
  [['etcd'], /timeouts needs a description with `services` and `requests`/],
])('refuses %j before it starts anything', async (words, problem) => {
  const { code, stderr } = await sandbox.call('timeouts', ...words)
  expect([code, stderr]).toEqual([2, expect.stringMatching(problem)])
})
