/** A weakness is planted in the code of a service, checked again, fixed, and checked again. */
import { cpSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import type { Checkup } from '@shared/checkup/checkup'
import type { WeaknessList } from '@shared/checkup/history/history'
import { emptySandbox } from './command-line'
import { progressOfCheckup } from './window-engine'

const sandbox = emptySandbox()
const ID = 'retry-storm:web->stock'
const ONE_CALL = "return await call('GET', `${STOCK}/items`, 1_000)"
const withRetries = (count: number): string => `for (let left = ${count}; ; left--) {
  const status = await call('GET', STOCK + '/items', 300)
  if (status !== 503 || left === 0) return status
}`

it('a storm of retries is still there until the code stops it', { timeout: 240_000 }, async () => {
  for (const file of ['kiosk/stock.yaml', 'kiosk/web.mjs', 'post-office/common.mjs'])
    cpSync(join(import.meta.dirname, '../../services', file), join(sandbox.dir, file))
  const [system, web] = ['stock.yaml', 'web.mjs'].map((name) => join(sandbox.dir, 'kiosk', name)) as [string, string]
  const original = readFileSync(web, 'utf8')
  writeFileSync(web, original.replace(ONE_CALL, withRetries(20)))
  const listed = async () =>
    (JSON.parse((await sandbox.call('checkup', system, '--weaknesses', '--json')).stdout) as WeaknessList).weaknesses

  const first = await sandbox.run('checkup', system, '--trust', '--only', 'timeouts')
  expect(first.stdout, first.stderr).toContain('stock.yaml --again')
  expect(await listed()).toMatchObject([{ number: 1, id: ID, state: 'open' }])

  const still = await sandbox.run('checkup', system, '--trust', '--again', '1', '--json')
  expect(still, still.stderr).toMatchObject({ code: 99, stderr: expect.stringContaining('STILL THERE') })
  const { earlier, weaknesses, rows } = JSON.parse(still.stdout) as Checkup
  expect(earlier).toMatchObject([{ id: ID, answer: 'still-there', sentence: weaknesses![0]!.sentence }])
  expect(new Set(rows.flatMap(({ runs }) => runs)).size).toBe(1)

  const sent = await progressOfCheckup(sandbox, 'checkup:again', { system, set: [], weaknesses: [ID] })
  const moments = sent.flatMap((one) => ('now' in one ? one.now : []))
  expect(new Set(moments.flatMap(({ trying }) => trying?.places ?? []))).toEqual(new Set(['web->stock']))
  expect(moments.flatMap(({ early }) => early)).toContainEqual(expect.objectContaining({ id: ID, link: 'web->stock' }))
  // No fault acts before the first run, between its rounds, or after it.
  expect(moments.at(-1)!.trying).toBeUndefined()
  expect(sent.filter((one) => 'result' in one && one.trying)).toEqual([])

  writeFileSync(web, original.replace(ONE_CALL, withRetries(0)))
  const gone = await sandbox.run('checkup', system, '--trust', '--again')
  expect(gone, gone.stdout + gone.stderr).toMatchObject({ code: 0, stdout: expect.stringMatching(/^\nGONE: /) })
  expect(await listed()).toMatchObject([{ number: 1, id: ID, state: 'gone', last_seen: { checkup: sent[0]!.study } }])
  expect(await sandbox.call('checkup', system, '--again')).toMatchObject({
    code: 0,
    stdout: expect.stringContaining('no open weakness'),
  })
  expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
})

it.each([
  [['shop', '--again'], 'no recorded check-up'],
  [['shop', '2'], 'only with --again'],
  [['--weaknesses'], 'needs a system'],
  [['shop', '--again', '--only', 'db'], 'can’t be combined'],
])('checkup %j is refused', async (words, reason) =>
  expect(await sandbox.call('checkup', ...words)).toMatchObject({ code: 2, stderr: expect.stringContaining(reason) }),
)
