/** Commands whose reader ends, or whose output can't be written. */
import { spawnSync } from 'node:child_process'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { describe, expect, it } from 'vitest'
import type { Report } from '@shared/run/report'
import { emptySandbox } from './command-line'
import { until } from '../../until'

const CHECKOUT = fileURLToPath(new URL('../../..', import.meta.url))
const LONG_PLAN =
  'faultline: 1\ntitle: Long\ncluster: { nodes: 3 }\nload: { rate: 20/s }\nphases: { warmup: 1s, baseline: 3s, faults: 60s, recovery: 0s }\n'
const SHORT_PLAN = LONG_PLAN.replace('60s', '1s')

const sandbox = emptySandbox()

const reportIn = (folder: string): Report => JSON.parse(readFileSync(join(folder, 'report.json'), 'utf8')) as Report
const readOr = (file: string, without: string): string => (existsSync(file) ? readFileSync(file, 'utf8') : without)

/** Runs a pipeline in its own process group, as a terminal does. `codes` returns the exit codes of its parts. */
function pipeline(command: string) {
  const status = join(sandbox.dir, 'status')
  // the shell ignores the signal, so that it can write the exit codes; the programs that it starts don't
  const going = sandbox.launch('/bin/bash', [
    '-c',
    `trap : INT; cd ${CHECKOUT}; ${command}; echo "\${PIPESTATUS[*]}" > ${status}`,
  ])
  return { going, codes: () => readOr(status, '').trim().split(' ').map(Number) }
}

it('Ctrl-C to a whole pipeline ends `run 2>&1 | tee` with 130 and a report, although tee ends first', async () => {
  const [out, log] = [join(sandbox.dir, 'out'), join(sandbox.dir, 'log')]
  const { going, codes } = pipeline(
    `npm run -s faultline -- run ${sandbox.file('plan.yaml', LONG_PLAN)} --verbose --out ${out} 2>&1 | tee ${log}`,
  )
  await until('the run measures', () => readOr(log, '').includes('Phase baseline begins'))
  process.kill(-going.pid, 'SIGINT')
  await going.ended
  expect(codes()).toEqual([130, 130])
  expect(reportIn(out)).toMatchObject({ end: 'CANCELED', stopped_by: 'person' })
  expect(sandbox.leftovers()).toEqual({ processes: [], labs: [] })
})

describe('a reader that goes away', () => {
  it('does not end the run: its report is written all the same', async () => {
    const out = join(sandbox.dir, 'out')
    const { going, codes } = pipeline(
      `npm run -s faultline -- run ${sandbox.file('plan.yaml', SHORT_PLAN)} --out ${out} 2>&1 | head -1`,
    )
    await going.ended
    expect(codes()[0]).not.toBe(1)
    expect(reportIn(out)).toMatchObject({ end: 'COMPLETED' })
  })

  it.each([
    ['--help', 0],
    ['runs --json', 0],
    ['sim --seeds 2', 0],
    ['nonsense', 2],
  ])('changes nothing about the exit code of `%s`', async (verb, code) => {
    const going = sandbox.start(verb.split(' '))
    going.child.stdout!.destroy()
    going.child.stderr!.destroy()
    expect((await going.ended).code).toBe(code)
  })
})

// Only Linux has /dev/full.
describe.runIf(process.platform === 'linux')('output that can not be written', () => {
  it('is an error, since the answer is lost', () => {
    const { status, stderr } = spawnSync(
      '/bin/sh',
      ['-c', `"${process.execPath}" out/main/cli.js faults latency --json > /dev/full`],
      { cwd: CHECKOUT, encoding: 'utf8' },
    )
    expect(stderr).toContain('the output could not be written: ENOSPC')
    expect(status).toBe(3)
  })
})
