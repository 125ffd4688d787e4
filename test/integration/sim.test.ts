// The verb `sim` on the built command line: its output, its exit codes, and how it reports a broken core.
import { execFile, spawn } from 'node:child_process'
import { once } from 'node:events'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import type { Plugin } from 'vite'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { mutate } from '../sim-mutants/build-mutant'
import { type Mutant, mutants } from '../sim-mutants/mutants'
import { buildEntries } from './built'
import { emptySandbox } from './engine/command-line'

const BUILT = fileURLToPath(new URL('../../out/main/cli.js', import.meta.url))

interface Answer {
  seeds: number
  failed: { seed: number; kind: string; invariant: string; step: number }[]
  coverage: Record<string, number>
  hash: string
  [figure: string]: unknown
}

const sandbox = emptySandbox()

const environment = { ...process.env, FAULTLINE_DATA: sandbox.data, XDG_RUNTIME_DIR: sandbox.dir }

/** Runs a command line to its end. */
function sim(cli: string, ...words: string[]): Promise<{ code: number; stdout: string; stderr: string }> {
  return new Promise((resolve) => {
    const child = execFile(process.execPath, [cli, 'sim', ...words], { env: environment }, (_error, stdout, stderr) => {
      resolve({ code: child.exitCode ?? -1, stdout, stderr })
    })
  })
}

const answerOf = ({ stdout }: { stdout: string }): Answer => JSON.parse(stdout) as Answer

describe('sim', () => {
  let answer: Answer
  beforeAll(async () => {
    const first = await sim(BUILT, '--seeds', '3', '--faults', 'all', '--json')
    expect(first.code, first.stderr).toBe(0)
    answer = answerOf(first)
  })

  it('covers in every seed what is required, and gives the same history twice', async () => {
    expect(answer).toMatchObject({
      seeds: 3,
      failed: [],
      broken_promises: [],
      hash: expect.stringMatching(/^[0-9a-f]{16}$/),
    })
    for (const required of [
      '60 s of virtual time',
      '200 client operations',
      'crash that lost unsynced data',
      'two network faults',
    ]) {
      expect(answer.coverage[required], required).toBe(3)
    }
    expect(answer.coverage['snapshot installed or membership change finished']).toBeGreaterThan(0) // how many of three seeds is chance
    const { seconds: _first, ...same } = answer
    const { seconds: _second, ...again } = answerOf(await sim(BUILT, '--seeds', '1..3', '--json'))
    expect(again).toEqual(same)
  })

  it('gives the same totals for a range of seeds and for its parts, and other seeds give another history', async () => {
    const [left, right] = [
      answerOf(await sim(BUILT, '--seeds', '1', '--json')),
      answerOf(await sim(BUILT, '--seeds', '2..3', '--json')),
    ]
    expect([left.seeds, right.seeds]).toEqual([1, 2])
    expect(Number(left.steps) + Number(right.steps)).toBe(answer.steps)
    expect(left.hash).not.toBe(right.hash)
  })

  it('injects no fault with --faults none', async () => {
    const { code, stdout } = await sim(BUILT, '--seeds', '2', '--faults', 'none', '--nodes', '3', '--json')
    expect(code).toBe(0)
    expect(answerOf({ stdout }).coverage).toMatchObject({
      crash: 0,
      partition: 0,
      'link cut': 0,
      '200 client operations': 2,
    })
  })

  it('Ctrl-C ends it with what the finished seeds have shown', async () => {
    const child = spawn(process.execPath, [BUILT, 'sim', '--seeds', '1000000', '--json'], { env: environment })
    const closed = once(child, 'close')
    const stdout = text(child.stdout)
    for await (const line of child.stderr) if (String(line).includes('per second')) child.kill('SIGINT')
    expect(await closed).toEqual([130, null])
    expect((JSON.parse(await stdout) as Answer).seeds).toBeGreaterThan(0)
  })

  it('election returns the figures of the given number of crashes, and the same ones each time', async () => {
    const words = [
      'election',
      '--nodes',
      '5',
      '--timeout',
      '150..300',
      '--broadcast',
      '15',
      '--trials',
      '200',
      '--seed',
      '7',
      '--json',
    ]
    const first = await sim(BUILT, ...words)
    expect(first.code, first.stderr).toBe(0)
    const { seconds, ...figures } = answerOf(first)
    expect(seconds).toEqual(expect.any(Number))
    expect(figures).toMatchObject({ trials: 200, censored: 0 })
    const [p50, p90, p99, max] = ['p50_ms', 'p90_ms', 'p99_ms', 'max_ms'].map((name) => Number(figures[name]))
    expect(p50).toBeGreaterThan(150)
    expect([p50, p90, p99, max]).toEqual([p50, p90, p99, max].sort((a, b) => a! - b!))
    const { seconds: _seconds, ...again } = answerOf(await sim(BUILT, ...words))
    expect(again).toEqual(figures)
  })

  it.each([
    [['--seeds', 'many'], '--seeds many is not an integer'],
    [['--seeds', '9..3'], 'the range is empty'],
    [['--seeds', '1..2..3'], 'a number, or A..B'],
    [['--faults', 'some'], 'all, none'],
    [['--nodes', '0'], 'from 1 to 9'],
    [['--seeds', '5..'], 'a number, or A..B'],
    [['--seeds', '-1'], 'not an integer from 1'],
    [['--keep', '1'], 'one seed'],
    [['--seeds', '3..3', '--keep', '1000'], 'not an integer from 0'],
    [['--timeout', '150..300'], 'takes no --timeout'],
    [['elections'], 'Unknown action "elections"'],
    [['--sedes', '4'], 'sedes'],
    [['election', '--keep', '1'], 'takes no --keep'],
    [['election', '--timeout', '300..150'], 'ends before it starts'],
  ])('%j is a usage error', async (words, said) => {
    const { code, stdout, stderr } = await sandbox.call('sim', ...words)
    expect({ code, stdout }).toEqual({ code: 2, stdout: '' })
    expect(stderr).toContain(said)
  })
})

/** Leaves the other verbs out of a build. They are most of the source. */
const withoutOtherVerbs: Plugin = {
  name: 'without-other-verbs',
  enforce: 'pre',
  resolveId: (id, importer) => (importer?.endsWith('/cli/verbs/index.ts') && id !== './sim' ? false : null),
}

describe('sim with a mutant of the core', () => {
  const built: Awaited<ReturnType<typeof buildEntries>>[] = []
  afterAll(() => built.forEach((one) => one.remove()))

  /** Builds the command line with a mutant of the core. */
  const broken = (id: string): Promise<string> => edited(mutants.find((mutant) => mutant.id === id)!)

  async function edited(mistake: Pick<Mutant, 'id' | 'edits'>): Promise<string> {
    const one = await buildEntries({ cli: 'src-main/cli/main.ts', sim: 'src-main/raft/sim/worker.ts' }, [
      mutate(mistake),
      withoutOtherVerbs,
    ])
    built.push(one)
    return join(one.dir, 'cli.js')
  }

  it('ends with 99, names seed, step and invariant, and the shortest replay breaks the same invariant', async () => {
    const cli = await broken('commit-older-terms')
    const { code, stdout, stderr } = await sim(cli, '--seeds', '2..4', '--json')
    expect(code, stderr).toBe(99)
    const { seeds, failed } = answerOf({ stdout })
    expect(seeds).toBe(3)
    const [first] = failed
    expect(first).toMatchObject({ kind: 'safety', invariant: 'a leader counts only entries of its term' })
    expect(first!.step).toBeGreaterThan(0)
    expect(stderr).toContain(`Seed ${first!.seed} violated safety at step ${first!.step}`)

    const [, left, of] = /has (\d+) of (\d+) faults/.exec(stderr)!
    expect(Number(left)).toBeLessThan(Number(of))
    const replay = /faultline sim (--seeds .*)/.exec(stderr)![1]!.split(' ')
    expect(answerOf({ stdout }).replay).toBe(`faultline sim ${replay.join(' ')}`)
    const again = await sim(cli, ...replay, '--json')
    expect(again.code).toBe(99)
    expect(answerOf(again).failed).toMatchObject([{ seed: first!.seed, invariant: first!.invariant }])
    expect((await sim(BUILT, ...replay)).code).toBe(0)
  })

  it('ends with 97 when only convergence failed, and explains a safety failure first if there is one', async () => {
    const cli = await broken('vote-kept-in-new-term')
    const { code, stdout, stderr } = await sim(cli, '--seeds', '1', '--json')
    expect(code, stderr).toBe(97)
    expect(answerOf({ stdout }).failed).toMatchObject([
      { seed: 1, kind: 'liveness', invariant: 'converges after the heal' },
    ])
    const both = await sim(cli, '--seeds', '71..72', '--json')
    expect(both.code).toBe(99)
    const { failed, replay } = answerOf(both)
    expect(failed.map(({ kind }) => kind)).toEqual(['liveness', 'safety'])
    expect(replay).toContain('--seeds 72..72')
  })

  it('ends with 98 and names the coverage goal that was missed when nothing else failed', async () => {
    const edits = [
      { file: 'raft/sim/tally.ts', find: 'SEEDS_MIN = 1000', replace: 'SEEDS_MIN = 1' },
      {
        file: 'raft/sim/observed-core.ts',
        find: "world.coverage.hit('repeat answered from the session')",
        replace: 'void answer',
      },
    ]
    const cli = await edited({ id: 'tame', edits })
    const { code, stdout, stderr } = await sim(cli, '--seeds', '1', '--json')
    expect(code, stderr).toBe(98)
    const said = 'duplicate request answered from the session: occurred in 0 of 1 seeds, but the goal is at least 1'
    expect(answerOf({ stdout })).toMatchObject({ failed: [], broken_promises: expect.arrayContaining([said]) })
    expect(stderr).toContain(`Coverage goal missed: ${said}`)
    const withoutFaults = await sim(cli, '--seeds', '1', '--faults', 'none', '--json')
    expect(withoutFaults.code, 'a run without faults has no coverage goals').toBe(0)
  })
})
