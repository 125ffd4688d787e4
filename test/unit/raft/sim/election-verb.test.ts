import { afterEach, describe, expect, it, vi } from 'vitest'
import { FaultlineError } from '@shared/failure'
import { commandOf } from '../../../../src-main/cli/command'
import { EXIT } from '../../../../src-main/setup/exit-codes.mjs'
import { type ElectionOptions, electionResult, electionTimes } from '../../../../src-main/raft/sim/election'

const resultOf = (options: ElectionOptions) => electionResult(options, electionTimes(options))

/** Returns the output on stdout and the exit code. */
async function run(values: Record<string, string>, json = true): Promise<{ stdout: string; exit: number }> {
  let stdout = ''
  vi.spyOn(process.stdout, 'write').mockImplementation((text) => {
    stdout += String(text)
    return true
  })
  vi.spyOn(process.stderr, 'write').mockReturnValue(true)
  const options = Object.entries(values).flatMap(([name, value]) => [`--${name}`, value])
  const command = await commandOf(['sim', 'election', ...options, ...(json ? ['--json'] : [])])
  const exit = (await command()) ?? EXIT.held
  return { stdout, exit }
}

afterEach(() => vi.restoreAllMocks())

describe('sim election', () => {
  it('prints the figures of these elections as one JSON document', async () => {
    const values = { nodes: '5', timeout: '25..50', broadcast: '7.5', trials: '50', seed: '9', logs: 'equal' }
    const { stdout, exit } = await run(values)
    const figures = resultOf({ nodes: 5, timeoutMs: [25, 50], broadcastMs: 7.5, trials: 50, seed: 9, logs: 'equal' })
    expect(exit).toBe(0)
    expect(JSON.parse(stdout)).toEqual({ ...figures, seconds: expect.any(Number) })
  })

  it('uses the settings of the paper by default, with shorter logs on half of the survivors', async () => {
    const { stdout } = await run({})
    const figures = resultOf({
      nodes: 5,
      timeoutMs: [150, 300],
      broadcastMs: 15,
      trials: 1000,
      seed: 1,
      logs: 'handicapped',
    })
    expect(JSON.parse(stdout)).toMatchObject(figures)
  })

  it('reports how many elections were given up, and draws no curve if none ended', async () => {
    const { stdout } = await run({ timeout: '150..150', trials: '1' }, false)
    expect(stdout).toContain('1 of 1 elections were not over after 600 s of virtual time')
    expect(stdout).not.toContain('share of elections')
  })

  it.each([
    [{ timeout: '300..150' }, 'ends before it starts'],
    [{ timeout: '150' }, 'two times in ms'],
    [{ timeout: '150..' }, 'milliseconds from 1'],
    [{ broadcast: '15ms' }, 'without a unit'],
    [{ nodes: '2' }, 'from 3 to 15'],
    [{ trials: '0' }, 'from 1 to'],
    [{ seed: '-1' }, 'from 0 to'],
    [{ logs: 'long' }, 'handicapped, equal'],
    [{ seeds: '5' }, 'no --seeds'],
    [{ faults: 'all' }, 'no --faults'],
    [{ keep: '3' }, 'no --keep'],
  ])('refuses %j', async (values, message) => {
    const failure = await run(values).catch((error: unknown) => error)
    expect(failure).toBeInstanceOf(FaultlineError)
    const { message: said, remedy } = failure as FaultlineError
    expect(`${said}; ${remedy}`).toContain(message)
  })
})
