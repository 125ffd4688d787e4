// What the Tab key offers.
import { expect, it } from 'vitest'
import { completions, type CompletionNames } from '../../../src-main/cli/verbs/completion'
import { verbNamed, verbNames } from '../../../src-main/cli/verbs'

const verbs = Object.fromEntries(verbNames.map((name) => [name, () => verbNamed(name)]))
const names: CompletionNames = {
  plan: () => ['quick', 'steady'],
  run: () => ['20261223-1'],
  comparison: () => ['20261224-1'],
  fault: () => ['crash'],
  page: () => ['plans'],
}
const offered = (line: string): Promise<string[]> => completions(line.split(' '), verbs, names)

it.each([
  ['ru', ['run', 'runs']],
  ['run q', ['quick']],
  ['run quick --se', ['--set', '--seed']],
  ['run quick --format p', ['pdf']],
  ['run quick --format md,p', ['md,pdf']],
  ['run quick --paper ', ['a4', 'letter']],
  ['compare timeouts --format j', []],
  ['sim ', ['election']],
  ['sim --t', []],
  ['sim election --t', ['--timeout', '--trials']],
  ['sim election --logs e', ['equal']],
  ['run quick --seed ', []],
  ['runs --verdict not', ['not-held']],
  ['export quick --to ', ['chaos-mesh', 'chaos-toolkit']],
  ['load --to ', []],
  ['plans --lang z', ['zh']],
  ['plan ', ['check', 'expand']],
  ['plan check ', ['quick', 'steady']],
  ['up --plan s', ['steady']],
  ['runs ', ['20261223-1']],
  ['show ', ['20261223-1', '20261224-1']],
  ['clean --', ['--json', '--lang', '--help']],
  ['faults c', ['crash']],
  ['handbook ', ['plans']],
  ['nonsense ', []],
])('%j', async (line, words) => {
  expect((await offered(line)).toSorted()).toEqual(words.toSorted())
})
