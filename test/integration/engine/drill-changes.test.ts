/** A drill on the bookshop in the terminal: a bad release is found among the recent changes, and rolled back. */
import { readFileSync } from 'node:fs'
import { expect, it } from 'vitest'
import type { Debrief } from '@shared/run/drills/drill'
import { until } from '../../until'
import { emptySandbox, untilLogged } from './command-line'
import { expectNothingLeft } from './mid-run'

const sandbox = emptySandbox()

it('begins when its player is ready; a restart does not fix it, and the rollback does', async () => {
  const file = sandbox.file('drill.yaml', readFileSync('resources/drills/19-bookshop-1.yaml', 'utf8'))
  const going = sandbox.start(['drill', file, '--seed', '5', '--json'])
  const say = async (command: string, answer: RegExp): Promise<string> => {
    const from = going.stderr().length
    going.child.stdin!.write(`${command}\n`)
    await until(`${command}: ${answer}`, () => answer.test(going.stderr().slice(from)))
    return going.stderr().slice(from)
  }
  await untilLogged(going, 'SERVING')
  expect(await say('changes', /mailTemplate=/)).not.toContain('coupons')
  expect(await say('nodes', /Memory|first values/)).not.toContain('catalog4')
  await say('ready', /order 0\.00 %/)
  expect(await say('changes', /mailTemplate=/)).toMatch(/c3 .* orders .* Support coupons {2}ordersVersion 3\.8 → 4\.0/)
  await say('rollback c4', /needs c3, c2,? or c1/)
  await say('suspect bad-change orders', /OK/)
  await say('restart orders', /restart orders: done/)
  await say('status orders', /"version":"4\.0"/)
  await say('rollback c3', /rollback c3 \(orders\): done/)
  await say('status orders', /"version":"3\.8"/)
  expect(await say('nodes', /Memory.*\n/)).not.toContain('no answer from')
  await say('scale catalog', /scale catalog: in effect/)
  await say('status catalog6', /"ok":true/)
  going.child.stdin!.write('done\n')

  const { stdout } = await going.ended
  const { truth, parts, entries, onsetMs } = JSON.parse(stdout) as Debrief
  expect(truth).toMatchObject([{ id: 'release', cause: 'bad-change', nodes: ['orders'], isFelt: true }])
  expect(parts).toContainEqual({ part: 'diagnosis', earned: 30, of: 30 })
  expect(onsetMs).toBeGreaterThanOrEqual(entries.find(({ what }) => what === 'ready')!.atMs + 8_000)
  expect(onsetMs).toBeLessThanOrEqual(truth[0]!.fromMs)
  const { runs } = JSON.parse((await sandbox.call('runs', '--json')).stdout) as { runs: { run: string }[] }
  const { stdout: report } = await sandbox.call('report', runs[0]!.run, '--format', 'md', '--out', sandbox.dir)
  // The orders are read again at the end, and neither restart has lost one.
  expect(readFileSync(report.trim(), 'utf8')).not.toMatch(/not read again|no longer at the end/)
  await expectNothingLeft(sandbox, { ports: [] })
})
