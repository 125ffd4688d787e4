/** For each way to a green result: a system that is broken where that way can't see it, and a result that says so first. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { dataFolderWith, judgeRecord } from '../../records/judged'
import { emptySandbox } from './command-line'

const sandbox = emptySandbox()

const SAID_FIRST = String.raw`\W+Not everything was judged\. `
const DROPPED = 'order requests were confirmed while calls from web to queue failed'

const shop = (name = 'unchecked'): string => inRoot('test', 'services', 'forgetful', `${name}.yaml`)

/** The objective is wide, so that a request that is sent a little late doesn't make the run invalid. */
const plan = (system = shop(), expectation = '{ metric: availability, is: ">= 95%" }'): string =>
  sandbox.file(
    'plan.yaml',
    `faultline: 1
title: The queue refuses
cluster: { system: ${JSON.stringify(system)} }
load: { rate: 20/s }
phases: { warmup: 500ms, baseline: 1s, faults: 2s, recovery: 1s }
slos: [{ name: availability, objective: 99%, good: { within: 4s } }]
timeline: [{ id: away, at: 0s, for: 2s, fault: partition, mode: refuse, target: web->queue }]
expect: [${expectation}]
`,
  )

/** Returns what the terminal shows, without its line breaks, and the JSON file of the result. */
async function resultOf(file: string, ...words: string[]) {
  const out = join(sandbox.dir, 'out')
  const { code, stdout, stderr } = await sandbox.run(...words, '--trust', '--out', out)
  const text = stdout.replace(/\s+/g, ' ')
  expect(text, stderr).not.toMatch(/^$|Nothing needs fixing/)
  return { code, text, json: JSON.parse(readFileSync(join(out, file), 'utf8')) }
}

/** Returns what the terminal shows of a recorded run, without its line breaks. */
async function showRecord(name: string): Promise<string> {
  const { stdout, stderr } = await sandbox.call('show', dataFolderWith(name, sandbox.data).runs[0]!)
  const text = stdout.replace(/\s+/g, ' ')
  expect(text, stderr).not.toMatch(/^$|Nothing needs fixing/)
  return text
}

it('a run that holds says first that its confirmed writes may be lost', async () => {
  const { code, text, json } = await resultOf('report.json', 'run', plan())
  expect(text).toMatch(new RegExp(`HELD${SAID_FIRST}${DROPPED}`))
  expect([code, json.verdict]).toEqual([0, 'HELD'])
  expect(json.blind_spots).toMatchObject([{ kind: 'undelivered-writes', names: ['order'], link: 'web->queue' }])
})

it('a shop that confirms only what its queue has taken leaves no doubt', async () => {
  expect(await showRecord('blind-spots/careful')).not.toContain(DROPPED)
  const { report } = judgeRecord('blind-spots/careful')
  expect([report.verdict, report.blind_spots]).toEqual(['NOT_HELD', undefined])
})

it('a check that holds in the end, and knows nothing of single orders, does not remove the doubt', async () => {
  const text = await showRecord('blind-spots/backlog-checked')
  expect(text).toMatch(new RegExp(`HELD${SAID_FIRST}${DROPPED}`))
})

it('a check of each order replaces the doubt by the loss', async () => {
  const checked = plan(shop('orders-checked'), '{ metric: check, check: arrived, is: ok }')
  const { json } = await resultOf('report.json', 'run', checked)
  expect([json.verdict, json.blind_spots]).toEqual(['NOT_HELD', undefined])
  expect(json.checks[0].violations).toBeGreaterThan(10)
})

it('a run that holds says first that a check has failed which its plan does not expect', async () => {
  const text = await showRecord('blind-spots/unexpected-check')
  expect(text).toMatch(new RegExp(`HELD${SAID_FIRST}arrived failed, but the verdict ignores`))
})

it('a check-up neither says that the system has survived, nor that the queue is optional', async () => {
  const { code, text, json } = await resultOf('checkup.json', 'checkup', shop(), '--only', 'queue-down')
  expect(text).toMatch(new RegExp(`INCONCLUSIVE${SAID_FIRST}${DROPPED}`))
  expect([code, json.rows.at(-1)]).toMatchObject([98, { id: 'queue-down', state: 'unverified' }])
  expect(json.matrix).toMatchObject({ services: ['queue', 'stats'], requests: [{ cells: ['unverified', 'not-seen'] }] })
})

it('call by call says first that it could not break the calls to the queue', async () => {
  const { text, json } = await resultOf('report.json', 'calls', shop())
  expect(text).toMatch(new RegExp(`HELD${SAID_FIRST}The calls on web->queue can’t be read`))
  expect(json.verdict).toBe('HELD')
})

it('a gate that passes says it first', async () => {
  const { code, text, json } = await resultOf('gate.json', 'gate', plan(), '--repeat', '1')
  expect(text).toMatch(new RegExp(`PASSED${SAID_FIRST}${DROPPED}`))
  expect([code, json.plans[0].blind_spots.length]).toEqual([0, 1])
})

it('a history that nobody has read is linearizable, and its check says first why', async () => {
  const put = { client: 'c1', key: 'k1', op: 'put', value: 'a', outcome: 'ok', start_ns: 1, end_ns: 2 }
  const { code, stdout } = await sandbox.run('check', sandbox.file('history.jsonl', `${JSON.stringify(put)}\n`))
  expect(stdout).toMatch(/^Not everything was judged\. No answer shows the value of 1 written key, such as k1.* ok: /)
  expect(code).toBe(0)
})
