// How the command line reads options from their declarations, and that those of earlier versions still work.
import { afterEach, describe, expect, it, vi } from 'vitest'
import type { FaultlineError } from '@shared/failure'
import { widthOf } from '@shared/result/words/width'
import { commandOf } from '../../../src-main/cli/command'
import { helpOf, overview } from '../../../src-main/cli/help'
import { aligned, cut, definitionList } from '../../../src-main/cli/layout'
import { flag, oneWord, withDefault } from '../../../src-main/cli/options'
import { choice, integer } from '../../../src-main/cli/values'
import { optionsOf, verb } from '../../../src-main/cli/verb'
import { verbNamed, type VerbName, verbNames } from '../../../src-main/cli/verbs'
import { completions, type CompletionNames } from '../../../src-main/cli/verbs/completion'

afterEach(() => vi.restoreAllMocks())

/**
 * Recorded from the last version that read its options from the help; release 47ed1608 has all but `--workflow` and
 * `--least-difference`. `=` takes a value, and with `=*` each occurrence counts.
 */
const EARLIER = {
  doctor: '--smoke',
  open: '',
  run: '--set=* --variant= --seed= --repeat= --new --out= --format=* --paper= --allow-concurrent --trust',
  plans: '',
  new: '--ci=',
  plan: '--set=* --variant= --seed=',
  faults: '',
  up: '--system= --nodes= --plan= --set=* --direct --keep= --trust',
  system: '--trust --set=*',
  runs: '--search= --tag= --verdict= --plan= --older-than= --set-note= --set-tags=* --delete --keep-results',
  show: '--judge-again',
  report: '--format=* --paper= --out=',
  compare: '--set=* --trials= --trust --new --out= --format=* --paper=',
  gate: '--baseline= --repeat= --worse-by= --least-difference=* --out= --set=* --trust',
  baseline: '--out= --repeat= --set=* --trust',
  check: '--budget=',
  scenarios: '--recorded --out= --update',
  drill: '--set=* --seed= --measure --out= --allow-concurrent',
  export: '--to= --out= --cluster= --set=* --variant= --seed=',
  load: '--plan= --to= --with= --set=* --variant= --seed= --out=',
  judge: '--plan= --history= --journal= --workflow= --set=* --variant= --seed= --out= --format=* --paper=',
  sim: '--seeds= --nodes= --faults= --keep= --timeout= --broadcast= --trials= --seed= --logs=',
  clean: '',
  handbook: '',
  completion: '',
}

/** Returns what the verb would get for a command line, without running it. */
async function callOf(line: string): Promise<{ argument: unknown; options: Record<string, unknown> }> {
  const words = line.split(' ')
  const spies = (await verbNamed(words[0] as VerbName)).forms.map((form) => vi.spyOn(form, 'run').mockResolvedValue())
  await (
    await commandOf(words)
  )()
  return spies.flatMap(({ mock }) => mock.calls).at(-1)![0]
}

describe('the options of earlier versions', () => {
  it.each(Object.entries(EARLIER))('of %s have the same arity', async (name, earlier) => {
    const now = Object.entries(optionsOf((await verbNamed(name as VerbName)).forms)).map(
      ([option, { type, isRepeatable }]) => `--${option}${type ? '=' : ''}${isRepeatable ? '*' : ''}`,
    )
    expect(now).toEqual(expect.arrayContaining(`${earlier} --json --lang= --help`.trim().split(' ')))
    await expect(commandOf([name, '-h'])).resolves.toBeTypeOf('function')
  })

  it.each([
    'plan check quick --set a=1 --variant bad --seed 3',
    'scenarios --recorded --out table.md --update',
    'scenarios drill valkey --recorded',
    'drill 01-carts --out a.json --allow-concurrent',
    'compare a b --trials 3 --new --trust --set a=1',
    'up --system ./mine.yaml',
    'runs --verdict NOT_HELD',
    'plans --lang zh-CN',
    'plan --seed 3 expand -',
    'check -- --odd-name.jsonl',
  ])('are accepted in `%s`', (line) => expect(commandOf(line.split(' '))).resolves.toBeTypeOf('function'))
})

describe('a verb gets', () => {
  it('typed values, and defaults for the options that are not given', async () => {
    expect(
      await callOf('run quick --seed 3 --seed=4 --set a=1,2 --set b=3 --format md --format pdf,csv --trust'),
    ).toMatchObject({
      argument: 'quick',
      options: {
        seed: 4,
        set: ['a=1,2', 'b=3'],
        format: ['md', 'pdf', 'csv'],
        trust: true,
        new: false,
        paper: 'a4',
        repeat: undefined,
      },
    })
    expect((await callOf('check h.jsonl')).options).toMatchObject({ budget: 60_000 })
    expect((await callOf('gate a b')).options).toMatchObject({ repeat: 5, 'worse-by': 0.5 })
  })

  it('an empty list for an empty value, which is not the same as no value', async () => {
    expect((await callOf('runs a --set-tags=')).options['set-tags']).toEqual([])
    expect((await callOf('runs a')).options['set-tags']).toBeUndefined()
  })

  it('the options of its action', async () => {
    expect((await callOf('sim')).options).toMatchObject({ nodes: undefined, seeds: [1, 100] })
    expect((await callOf('sim election')).options).toMatchObject({ nodes: 5, timeout: [150, 300] })
  })
})

it.each([
  ['rnu', 'Unknown verb "rnu". Did you mean "run"?'],
  ['run', 'An argument is missing. Usage: faultline run PLAN [OPTIONS]'],
  ['run a b', 'Unexpected argument "b".'],
  ['run a --sed 3', 'Unknown option --sed. Did you mean --seed?'],
  ['run a -seed 3', 'Unknown option -seed. Did you mean --seed?'],
  ['run a --constructor', 'Unknown option --constructor.'],
  ['run a --seed', '--seed needs a value.'],
  ['run a --out --json', '--out needs a value.'],
  ['run a --seed -1', '--seed -1 is not an integer from 0 to 2^53−1.'],
  ['run a --seed=', 'is not an integer'],
  ['run a --trust=no', '--trust does not take a value.'],
  ['run a --new', '--new needs --repeat.'],
  ['run a --paper lettre', 'Unknown value "lettre" for --paper. Did you mean "letter"? Valid values: a4, letter.'],
  ['export a', '--to is missing. Valid values: chaos-mesh, chaos-toolkit.'],
  ['judge --plan a', '--history is missing. Usage: faultline judge --plan PLAN --history FILE --journal FILE'],
  ['plan chek a', 'Unknown action "chek". Did you mean "check"? Valid values: check, expand.'],
  ['plan', 'An argument is missing.'],
  ['clean now', 'Unexpected argument "now".'],
  ['sim --trials 3', '"sim" takes no --trials.'],
])('`%s` is refused: %s', async (line, said) => {
  const { code, message, remedy } = (await commandOf(line.split(' ')).catch(
    (error: unknown) => error,
  )) as FaultlineError
  expect(code).toBe('usage')
  expect(`${message} ${remedy}`).toContain(said)
})

it('help and completion of a new option follow from its declaration', async () => {
  const declared = verb({
    example: 'faultline run quick',
    argument: oneWord('PLAN', 'what to run'),
    options: {
      colour: withDefault(choice('NAME', ['red', 'green']), 'red', 'paint it'),
      coats: withDefault(integer(1, 3), 2, 'how often'),
      dry: { ...flag('wait'), needs: 'coats' },
    },
    run: async () => undefined,
  })
  const help = helpOf('run', declared)
  expect(help).toMatch(/--colour NAME +paint it \(red, green; default: red\)/)
  expect(help).toMatch(/--coats N +how often \(1 to 3; default: 2\)/)
  expect(help).toMatch(/--dry +wait \(only with --coats\)/)
  const offered = (...words: string[]) =>
    completions(['run', ...words], { run: async () => declared }, {} as CompletionNames)
  expect(await offered('--co')).toEqual(['--colour', '--coats'])
  expect(await offered('--colour', 'g')).toEqual(['green'])
})

it.each(verbNames)('the help of %s has each option, whose default is valid', async (name) => {
  const declared = await verbNamed(name)
  const help = helpOf(name, declared)
  for (const form of declared.forms)
    for (const [option, { default: value, read }] of Object.entries(optionsOf([form]))) {
      expect(help).toMatch(new RegExp(`^ {2}(-\\w, )?--${option} `, 'm'))
      if (value !== undefined) expect(read([], option)).toBeDefined()
    }
})

it('the overview lists each verb once, in groups of at most five', () => {
  const groups = overview()
    .split('\n\n')
    .map((paragraph) => [...paragraph.matchAll(/^ {2}([a-z]+) {2}/gm)].map(([, name]) => name))
  expect(groups.flat()).toEqual(verbNames)
  expect(Math.max(...groups.map(({ length }) => length))).toBeLessThanOrEqual(5)
})

describe('Chinese characters take two columns', () => {
  it('in a table, whose cells keep their own blanks', () => {
    expect(
      aligned([
        ['可用率', 'a  b'],
        ['p99', 'c'],
      ]),
    ).toEqual(['可用率  a  b', 'p99     c'])
  })

  it('in a description, which wraps in its column', () => {
    const lines = definitionList([['--out DIR', '输出目录'.repeat(10)]], 50)
    expect(lines.length).toBeGreaterThan(1)
    expect(Math.max(...lines.map(widthOf))).toBeLessThanOrEqual(50)
    expect(lines[1]).toMatch(/^ {13}\S/)
  })

  it('in a status line, which would otherwise wrap and stay on the screen', () => {
    expect([4, 5, 9].map((width) => cut('服务正常', width))).toEqual(['服务', '服务', '服务正常'])
  })
})
