/** `faultline timeouts --against` and `compare` notice that a timeout of the shop has changed. */
import { afterAll, expect, it } from 'vitest'
import { Sandbox } from './command-line'

const sandbox = new Sandbox()
afterAll(() => sandbox.close())

const ONE_LINK = ['--only', 'order', '--set', 'timeouts.links=[orders->payments]', '--longest', '1s', '--json']
const measure = (payTimeout: string, ...more: string[]) =>
  sandbox.run('timeouts', 'shop', ...ONE_LINK, '--set', `payTimeout=${payTimeout}`, ...more)

it('refuses an earlier result that is none, before it starts anything', async () => {
  for (const earlier of [sandbox.file('other.json', '{}'), 'no-such-run']) {
    const { code, stderr } = await sandbox.call('timeouts', 'shop', '--against', earlier)
    expect(stderr).toContain(`--against: ${earlier} is n`)
    expect(code).toBe(2)
  }
  expect(sandbox.labFolders()).toEqual([])
})

it('exits with 99 and names a changed timeout, and with 0 if nothing has changed', { timeout: 180_000 }, async () => {
  const first = await measure('200ms')
  expect(first.code, first.stderr).toBe(0)
  const { run } = JSON.parse(first.stdout) as { run: string }

  const same = await measure('200ms', '--against', run)
  expect(JSON.parse(same.stdout)).toMatchObject({ changes: [] })
  expect(same.code).toBe(0)

  const changed = await measure('600ms', '--against', sandbox.file('earlier.json', first.stdout))
  const result = JSON.parse(changed.stdout) as { run: string; changes: object[] }
  expect(result.changes).toContainEqual(
    expect.objectContaining({ link: 'orders->payments', kind: 'timeout', of: 'answer' }),
  )
  expect(changed.code).toBe(99)

  const compared = await sandbox.call('compare', run, result.run)
  expect(compared.stdout).toMatch(/orders->payments .* Timeout \(answer\) +\d+ ms +[\d.]+ m?s/)
})
