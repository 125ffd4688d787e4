/** Comparing values for the timeout of a link, on callers whose behaviour is known. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it, onTestFinished } from 'vitest'
import { normalBelow } from '@shared/stats/ranks'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { openStore } from '../../../src-main/store/store'
import { emptySandbox } from './command-line'

const sandbox = emptySandbox()
const SYSTEM = inRoot('test', 'services', 'timeouts', 'values.yaml')
const RARE_CALLS = inRoot('test', 'services', 'timeouts', 'rare-calls.yaml')
const LIMIT_MS = 180_000

async function compare(link: string, values: string) {
  const flags = ['--link', `web:${link}`, '--only', link, '--latency', '200ms', '--values', values]
  const { code, stdout, stderr } = await sandbox.run(
    'timeouts',
    SYSTEM,
    ...flags,
    '--longest',
    '2s',
    '--trust',
    '--json',
  )
  return { code, text: stderr.replace(/\s+/g, ' '), result: JSON.parse(stdout) }
}

/** The share of log-normal times above this one, with a median of 50 ms and a P99 of 200 ms. */
const shareAbove = (ms: number): number => 1 - normalBelow((2.326 * Math.log(ms / 50)) / Math.log(4))

it(
  'a value below the latency loses the predicted share, although a fallback hides that from users',
  { timeout: LIMIT_MS },
  async () => {
    const { code, text, result } = await compare('backed', '100ms,400ms')
    expect(code, text).toBe(0)
    const [short, padded] = result.configurations
    expect(Math.abs(short.costs.lost - shareAbove(100))).toBeLessThan(0.1)
    expect(short.costs.hidden).toBe(short.costs.lost)
    expect(padded.costs.lost).toBeLessThan(short.costs.lost)
    expect(result.recommendation).toMatchObject({ answer: 'change', name: '400ms' })
    const line =
      readFileSync(SYSTEM, 'utf8')
        .split('\n')
        .findIndex((one) => one.includes('BACKED_TIMEOUT_MS')) + 1
    expect(text).toContain(`values.yaml:${line} - BACKED_TIMEOUT_MS: 550 + BACKED_TIMEOUT_MS: 400`)
    expect((await sandbox.call('show', result.comparison)).stdout).toContain('Set BACKED_TIMEOUT_MS to 400 ms')
  },
)

it.each([
  ['turns', false],
  ['cached', true],
])(
  'measures a call that only some requests of %s make; a restart for each answer: %s',
  { timeout: LIMIT_MS },
  async (request, restarts) => {
    const link = 'web->rare'
    const plan = {
      faultline: 1,
      title: 'Rare calls',
      cluster: { system: RARE_CALLS },
      timeouts: { requests: [request], links: [link], longest: '1s', latency: { [link]: '200ms' }, slow: 'GET /a' },
      expect: [{ metric: 'timeouts.flags', is: '== 0' }],
    }
    const { stdout } = await sandbox.run('run', sandbox.file('plan.yaml', JSON.stringify(plan)), '--trust', '--json')
    const { run, timeouts } = JSON.parse(stdout)
    const { slow } = timeouts.links.find((one) => one.link === link).calls[0]
    expect(Math.abs(slow.lost - shareAbove(100))).toBeLessThan(0.1)
    const store = openStore(join(sandbox.data, 'faultline.db'))
    onTestFinished(() => store.close())
    const starts = store.loadRecords(run).events.filter(({ kind }) => kind === 'node-started')
    expect(starts.length > slow.requests).toBe(restarts)
  },
)

it('says why the second of two links that take turns is not measured', { timeout: LIMIT_MS }, async () => {
  const { stdout } = await sandbox.run(
    'timeouts',
    RARE_CALLS,
    '--only',
    'turns',
    '--longest',
    '1s',
    '--trust',
    '--json',
  )
  const { links, not_measured } = JSON.parse(stdout)
  expect(links.map(({ link }) => link)).toEqual(['web->rare'])
  expect(not_measured).toContainEqual({ link: 'web->spare', sentence: expect.stringContaining('only now and then') })
})

it('a variable that only happens to have the value of the timeout is not compared', { timeout: LIMIT_MS }, async () => {
  const { code, text } = await compare('ignored', '300ms,1s')
  expect(code).not.toBe(0)
  expect(text).toMatch(/No variable of web was found for the timeout of \d+ ms on web->ignored/)
})

it.each([
  [['--link', 'web:plain'], 'needs the latency of web->plain'],
  [['--link', 'web:plane', '--latency', '1s'], 'web:plain'],
  [['--values', '1s,2s'], '--values needs --link'],
  [['--link', 'web:plain', '--latency', '1s', '--values', '0ms,1s'], '--values takes times from'],
  [['--latency', '200ms'], 'names no link'],
])('refuses %j before it starts anything', async (flags, said) => {
  const { code, stderr } = await sandbox.call('timeouts', SYSTEM, ...flags)
  expect([code === 0, stderr]).toEqual([false, expect.stringContaining(said)])
})
