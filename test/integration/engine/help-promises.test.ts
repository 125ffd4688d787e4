/**
 * Tries the flags of the help that no test of their own subject passes to the command line.
 * `unit/cli/tested-flags.test.ts` names those that are missing.
 */
import { once } from 'node:events'
import { existsSync, readFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { join } from 'node:path'
import { afterAll, beforeEach, describe, expect, it } from 'vitest'
import { sealed } from '../../../src-main/drills/library'
import { joinQueue, runtimeFolder } from '../../../src-main/lab/janitor/measuring'
import { inRoot } from '../../../src-main/setup/places.mjs'
import { until } from '../../until'
import { emptySandbox, kill, type RunningCommand } from './command-line'

const PLAN = `faultline: 1
title: Quiet
cluster: { nodes: 3 }
load: { rate: 20/s }
phases: { warmup: 0s, baseline: 1s, faults: 9s, recovery: 7s }
timeline: [{ id: crash-1, at: 1s, for: 2s, fault: crash, target: n1 }]
expect: [{ metric: availability, is: ">= 50%" }]
variants:
  long: { "timeline[0].for": 7s }
  short: { "timeline[0].for": 1s }
`

const sandbox = emptySandbox()

/** What `load` is aimed at. */
const server = createServer((_, answer) => answer.writeHead(503).end()).listen(0, '127.0.0.1')
await once(server, 'listening')
afterAll(() => void server.close())
const ADDRESS = `127.0.0.1:${(server.address() as AddressInfo).port}`

beforeEach(() => {
  sandbox.file('plan.yaml', PLAN)
  sandbox.file(
    'ours.yaml',
    'system: 1\nname: Ours\nservices: { web: { run: node web.js } }\nrequests: { home: GET / }\n',
  )
  sandbox.file('on-ours.yaml', 'faultline: 1\ntitle: Ours\ncluster: { system: ./ours.yaml }\n')
})

/** Starts a process in the folder of the sandbox. */
const start = (words: string[]): RunningCommand =>
  sandbox.launch(process.execPath, [inRoot('out', 'main', 'cli.js'), ...words], {}, sandbox.dir)

async function said(...words: string[]): Promise<string> {
  const { code, stdout, stderr } = await sandbox.call(...words)
  expect(code, stderr).toBe(0)
  return stdout
}

const written = (...path: string[]): string => readFileSync(join(sandbox.dir, ...path), 'utf8')

/** Presses Ctrl-C once the command has printed something. @returns all its output */
async function stoppedAt(sign: RegExp, words: string[]): Promise<string> {
  const going = start(words)
  const output = () => going.stdout() + going.stderr()
  await until(`it prints ${sign}`, () => sign.test(output()) || going.child.exitCode !== null)
  if (going.child.exitCode === null) kill(going.pid, 'SIGINT')
  expect((await going.ended).code, output()).toBe(130)
  return output()
}

/** Presses Ctrl-C while the command waits behind another one. */
async function stoppedInQueue(words: string[]): Promise<string> {
  const place = joinQueue('First', runtimeFolder({ XDG_RUNTIME_DIR: sandbox.dir }))
  try {
    place.ask()
    return await stoppedAt(/Waiting for “First”/, words)
  } finally {
    place.release()
  }
}

describe('without a cluster', () => {
  it('plan expand and export use the value, the variant and the seed that are given', async () => {
    const changes = ['--variant', 'long', '--set', 'title=Changed', '--seed', '4711']
    expect(await said('plan', 'expand', 'plan.yaml', ...changes)).toMatch(/Changed.*4711[^]*\b9(?:\.0+)? ?s/)
    await said('export', 'plan.yaml', '--to', 'chaos-toolkit', '--out', 'to', ...changes)
    expect(written('to', 'experiment.yaml')).toMatch(/^(?=[^]*Changed)(?=[^]*before: 7\b)/)
  })

  it('plan check sees a value that --set overrides, and a variant that does not exist', async () => {
    const checked = (...words: string[]) => sandbox.call('plan', 'check', 'plan.yaml', ...words)
    expect(await checked('--variant', 'long')).toMatchObject({ code: 0 })
    expect(await checked('--variant', 'lung')).toMatchObject({ code: 2, stderr: expect.stringContaining('long') })
    expect(await checked('--set', 'cluster.nodes=0')).toMatchObject({ code: 2 })
  })

  it('plan check refuses a --seed with which two faults overlap too much', async () => {
    const faults = [
      '{ id: a, at: 1s, for: 4s, fault: crash, target: n1 }',
      '{ id: b, at: 2s, for: 1s, spread: 6s, fault: crash, target: n2 }',
    ]
    const limited = `${PLAN.replace(/^timeline:[^]*/m, '')}blastRadius: { nodes: 1 }\ntimeline: [${faults}]\n`
    const file = sandbox.file('spread.yaml', `${limited}seed: 3\n`)
    await said('plan', 'check', file)
    expect(await sandbox.call('plan', 'check', file, '--seed', '1')).toMatchObject({
      code: 2,
      stderr: expect.stringContaining('errors with seed 1'),
    })
  })

  it('a plan can come from standard input', async () => {
    const { child, ended } = start(['plan', 'expand', '-'])
    child.stdin!.end(PLAN)
    expect(await ended).toMatchObject({ code: 0, stdout: expect.stringContaining('Quiet') })
  })

  it('check reads standard input, and takes a budget', async () => {
    const { child, ended } = start(['check', '-', '--budget', '30s'])
    child.stdin!.end('{"client":"a","key":"k","op":"put","value":"1","outcome":"ok","start_ns":1,"end_ns":2}\n')
    expect(await ended).toMatchObject({ code: 0 })
  })

  it('schema prints each schema, or the path of its file', async () => {
    for (const words of [
      ['schema', 'plan'],
      ['schema', 'description'],
    ])
      expect(JSON.parse(await said(...words))).toHaveProperty('$schema')
    expect(existsSync((await said('schema', 'plan', '--path')).trim())).toBe(true)
    expect(existsSync((await said('schema', 'description', '--path')).trim())).toBe(true)
  })

  it('plans and faults list what there is, and sim replays a seed with some of its faults', async () => {
    expect(await said('plans')).toContain('leader-crash')
    expect(await said('faults', 'slow', 'network')).toContain('latency')
    const stepsOf = async (...words: string[]): Promise<number> =>
      JSON.parse(await said('sim', '--seeds', '3..3', '--faults', 'all', '--json', ...words)).steps
    expect(await stepsOf('--keep', '0')).not.toBe(await stepsOf())
  })

  it('handbook prints a page, and completion a script for each shell', async () => {
    expect(await said('handbook', 'plans')).toContain('timeline')
    expect(await said('completion', 'zsh')).toContain('compdef')
    expect(await said('completion', 'fish')).toContain('complete ')
    const script = sandbox.file('completion.bash', await said('completion', 'bash'))
    expect(await sandbox.launch('bash', ['-c', `source ${script}; complete -p faultline`]).ended).toMatchObject({
      code: 0,
    })
  })

  it('new writes the pipelines where its help says', async () => {
    for (const kind of ['github', 'gitlab', 'container']) await said('new', '--ci', kind)
    for (const file of ['.github/workflows/faultline.yml', '.gitlab-ci.yml'])
      expect(written(file)).toContain('faultline gate')
    expect(written('Containerfile')).toMatch(/^USER (?!root)/m)
  })

  it('new drafts from a command and a collection with its environment, and writes a plan for that', async () => {
    const item = [{ name: 'View', request: '{{base}}/orders' }]
    const files = [{ info: {}, item }, { values: [{ key: 'base', value: 'https://example.com/v1' }] }]
    const [collection, environment] = files.map((file, index) => sandbox.file(`${index}.json`, JSON.stringify(file)))
    expect(await said('new', '--run', 'web=node web.js', '--from', collection!, '--from', environment!)).toContain(
      'example.com',
    )
    expect(written('system.yaml')).toMatch(/run: node web.js[^]*to: web\n *http: GET \/v1\/orders/)
    await said('new', '--system', 'system.yaml')
    await said('plan', 'check', 'system-plan.yaml')
  })

  it('checkup lists the experiments that --only selects, for the cluster that --set describes', async () => {
    const words = ['checkup', 'faultline', '--list', '--json']
    const idsOf = (stdout: string): string[] => JSON.parse(stdout).experiments.map(({ id }) => id)
    const all = idsOf(await said(...words))
    const some = idsOf(await said('checkup', 'faultline', '--list', '--json', '--only', '*-leader'))
    expect(some).toEqual(expect.arrayContaining(all.filter((id) => id.endsWith('-leader'))))
    expect(some.length).toBeLessThan(all.length)
    expect(idsOf(await said('checkup', 'faultline', '--list', '--json', '--set', 'cluster.nodes=1'))).not.toEqual(all)
  })

  it('checkup expects to stay within --budget', async () => {
    const expectedMs = async (...more: string[]): Promise<number> =>
      JSON.parse(await said('checkup', 'faultline', '--list', '--json', ...more)).expected_ms
    expect(await expectedMs()).toBeGreaterThan(60_000)
    expect(await expectedMs('--budget', '1m')).toBeLessThanOrEqual(60_000)
  })

  it('sim election gives other times if every survivor can win', async () => {
    const election = (...words: string[]) => said('sim', 'election', '--trials', '20', '--json', ...words)
    const [equal, handicapped] = [await election('--logs', 'equal'), await election()]
    expect(equal.replace('equal', '')).not.toBe(handicapped.replace('handicapped', ''))
  })

  it('load starts the command of --with, and draws its requests from --seed', async () => {
    const keysWith = async (seed: string): Promise<string[]> => {
      const short = [
        '--set',
        'timeline=[]',
        '--set',
        'variants={}',
        '--set',
        'phases.faults=1s',
        '--set',
        'phases.recovery=0s',
      ]
      const { code, stderr } = await start([
        'load',
        '--plan',
        'plan.yaml',
        '--to',
        ADDRESS,
        ...short,
        '--seed',
        seed,
        '--with',
        `touch ${seed}`,
        '--out',
        `${seed}.jsonl`,
      ]).ended
      expect(code, stderr).toBe(0)
      expect(written(seed)).toBe('')
      return written(`${seed}.jsonl`).match(/"key":"\w+"/g)!
    }
    expect(await keysWith('1')).not.toEqual(await keysWith('2'))
  })

  it('scenarios runs nothing with --recorded, and says which flags its list ignores', async () => {
    for (const words of [
      ['scenarios', 'run', '1', '--recorded'],
      ['scenarios', 'recovery', '--recorded'],
    ])
      expect(await sandbox.call(...words)).toMatchObject({ code: 2, stderr: expect.stringMatching(/record/) })
    const { code, stderr } = await sandbox.call(
      'scenarios',
      '--recorded',
      '--out',
      'table.md',
      '--update',
      '--verbose',
      '--wait',
    )
    expect([code, stderr]).toEqual([0, expect.stringMatching(/--out.*only/)])
  })

  it.each([
    [['system', 'try', 'shop', '--set', 'nothing=1'], 'nothing'],
    [['record', 'ours.yaml', '--trust', '--set', 'nothing=1'], 'nothing'],
    [['up', '--plan', 'plan.yaml', '--set', 'cluster.nodes=0'], 'cluster.nodes'],
    [['up', '--plan', 'plan.yaml', '--system', 'etcd'], '--system'],
    [['load', '--plan', 'plan.yaml', '--to', ADDRESS, '--variant', 'lung'], 'long'],
    [['load', '--plan', 'plan.yaml', '--to', ADDRESS, '--set', 'load.rate=fast'], 'load.rate'],
    [['drill', 'plan.yaml', '--set', 'cluster.nodes=0'], 'less than 1'],
    [['compare', 'plan.yaml', '--by', 'goodput', '--against', 'beauty'], 'beauty'],
    [['compare', 'plan.yaml', '--find', 'load.rate', '--between', '10/s,10/s'], 'both ends are the same'],
    [['compare', 'plan.yaml', '--find', 'load.rate', '--between', '10/s,90/s', '--difference', 'tiny'], 'difference'],
  ])('faultline %j is refused before anything starts', async (words, cause) => {
    expect(await sandbox.call(...words)).toMatchObject({ code: 2, stderr: expect.stringContaining(cause) })
  })
})

it.each([
  [['checkup', 'faultline', '--wait']],
  [['system', 'try', 'shop', '--wait']],
  [['compare', 'plan.yaml', '--find', 'load.rate', '--between', '10/s,90/s', '--difference', '20/s', '--wait']],
  [['compare', 'on-ours.yaml', '--vary', 'load.rate=10/s,20/s', '--by', 'goodput', '--trust', '--wait']],
  [['record', 'ours.yaml', '--trust', '--wait']],
  [['gate', 'plan.yaml', '--wait']],
  [['baseline', 'save', 'plan.yaml', '--out', 'baseline.json', '--wait']],
  [['drill', '01-carts', '--wait']],
  [['scenarios', 'run', '1', '--wait']],
  [['scenarios', 'recovery', '--wait']],
  [['load', '--plan', 'plan.yaml', '--to', ADDRESS, '--wait']],
])('faultline %j waits for its turn', async (words) => {
  expect(await stoppedInQueue(words)).toContain('Nothing was measured')
})

it('drill asks for the commands of a description, and --trust accepts them', async () => {
  const plan = `faultline: 1
title: Theirs
cluster: { system: ./theirs.yaml }
slos: [{ name: availability, objective: 99%, good: { within: 1s } }]
timeline: [{ id: dead, at: 0s, for: 5s, fault: crash, target: web }]
`
  sandbox.file(
    'theirs.yaml',
    'system: 1\nname: Theirs\nservices: { web: { run: node web.js } }\nrequests: { home: GET / }\n',
  )
  sandbox.file('on-theirs.yaml', plan)
  const refused = await sandbox.call('drill', 'on-theirs.yaml')
  expect(refused).toMatchObject({ code: 2, stderr: expect.stringMatching(/node web\.js[^]*--trust/) })
  await stoppedInQueue(['drill', 'on-theirs.yaml', '--trust', '--wait'])
  await stoppedInQueue(['drill', 'on-theirs.yaml', '--wait'])
})

it('drill says which system a sealed file needs, and takes it from --system', async () => {
  const system = sandbox.file(
    'moved.yaml',
    'system: 1\nname: Ours\nservices: { web: { run: ./web } }\nrequests: { home: GET / }\n',
  )
  const file = sandbox.file('moved.drill', sealed('faultline: 1\ntitle: Calm\ncluster: { system: /gone/ours.yaml }\n'))
  expect(await sandbox.call('drill', file)).toMatchObject({
    code: 2,
    stderr: expect.stringContaining('/gone/ours.yaml'),
  })
  expect((await sandbox.call('drill', file, '--system', system)).stderr).toContain(`accepted the commands of ${system}`)
  expect((await sandbox.call('drill', file, '--finding', '1')).stderr).toContain('needs the id of a check-up')
})

it('compare --add-missing adds something slow to a comparison of timeouts', async () => {
  const vary = 'load.client.readTimeout=200ms,1s'
  const words = ['plan.yaml', '--set', 'variants={}', '--vary', vary, '--by', 'goodput', '--wait']
  expect(await stoppedInQueue(['compare', ...words, '--add-missing'])).toMatch(/Added to the plan.*latency/)
  expect(await stoppedInQueue(['compare', ...words])).not.toContain('Added to the plan')
})

describe('with --verbose', () => {
  const PROCESS = /\(pid \d+\)/

  it.each([
    [['run', 'plan.yaml', '--repeat', '2', '--variant', 'long', '--seed', '4711', '--verbose', '--new']],
    [['checkup', 'faultline', '--set', 'cluster.nodes=1', '--verbose', '--new']],
    [['compare', 'plan.yaml', '--by', 'goodput', '--set', 'load.rate=10/s', '--verbose', '--new']],
    [['gate', 'plan.yaml', '--verbose', '--new']],
    [['baseline', 'save', 'plan.yaml', '--out', 'baseline.json', '--set', 'load.rate=10/s', '--verbose', '--new']],
  ])('faultline %j names its processes, and continues only without its last flag', async (words) => {
    await stoppedAt(PROCESS, words)
    expect(await stoppedAt(PROCESS, words)).not.toContain('Continuing')
    expect(await stoppedAt(/Continuing|\(pid/, words.slice(0, -1))).toContain('Continuing')
  })

  it.each([[['scenarios', 'run', '1', '--verbose']], [['scenarios', 'recovery', '--verbose']]])(
    'faultline %j names its processes',
    async (words) => expect(await stoppedAt(PROCESS, words)).toMatch(PROCESS),
  )
})
